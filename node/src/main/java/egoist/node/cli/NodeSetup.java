package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.config.Setting;
import egoist.node.FileTrouble;
import egoist.node.cli.internal.Invitation;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeFormat;
import egoist.node.identity.IssuedIdentity;
import egoist.node.identity.PrivateFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Writes the files of a new node and starts it, for {@code invite} and {@code join}. No file is overwritten. Unless
 * {@link #commit} is called, closing or Ctrl-C stops the node and removes the files, so that the command can be repeated.
 */
final class NodeSetup implements AutoCloseable {
    private static final String DENY_LIST = "security.deny-list";
    /** The settings that name files. In a flag they are relative to the working directory, in a file to that file. */
    private static final Set<String> PATHS =
            Set.of("data-dir", "journal", "api.token-file", "http-proxy.credentials-file", DENY_LIST);

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9/](?!.*: )[A-Za-z0-9/._=>,: -]*(?<![ :])");
    /** Matches the plain values that YAML might read as a number, a truth value or null. */
    private static final Pattern NOT_TEXT = Pattern.compile("(?i)[0-9][^ :]*|true|false|null");

    private final ConfigOptions options;
    private final PrintWriter err;
    private final Path file;
    /** The settings of the new file, with their values in YAML. */
    private final Map<String, String> settings = new LinkedHashMap<>();

    private final List<Path> created = new CopyOnWriteArrayList<>();
    private final Thread onInterrupt = new Thread(this::rollBack, "undo setup");
    private volatile @Nullable BackgroundNode node;
    private volatile boolean committed;

    /**
     * Begins a configuration with the settings on the command line.
     *
     * @throws UserError if they are invalid
     */
    NodeSetup(ConfigOptions options, PrintWriter err) {
        this.options = options;
        this.err = err;
        this.file = file(options);
        options.warnings().forEach(warning -> err.println("note: " + warning));
        NodeConfig given = options.config(null);
        set("name", given.name());
        options.flags().forEach(this::set);
        settings.putAll(options.sets());
        for (Setting setting : given.settings()) {
            if (PATHS.contains(setting.path()) && settings.containsKey(setting.path())) {
                set(
                        setting.path(),
                        setting.value().isEmpty()
                                ? ""
                                : Path.of(setting.value()).toAbsolutePath().toString());
            }
        }
        setIfAbsent("data-dir", "egoist-data");
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    /** Returns the configuration file that the options name, or else {@code node.yaml} in the working directory. */
    static Path file(ConfigOptions options) {
        return Objects.requireNonNullElse(options.file(), Path.of("node.yaml"));
    }

    /** Sets a setting to the value that its flag would take. Text is quoted unless YAML would read it unchanged. */
    void set(String key, String value) {
        boolean text = NodeFormat.settings().stream()
                .anyMatch(setting ->
                        setting.path().equals(key) && setting.expects().matches(".*(text|file).*"));
        boolean plain = !text
                || (PLAIN.matcher(value).matches() && !NOT_TEXT.matcher(value).matches());
        settings.put(
                key, plain ? value : JsonNodeFactory.instance.stringNode(value).toString());
    }

    void setIfAbsent(String key, String value) {
        if (!settings.containsKey(key)) {
            set(key, value);
        }
    }

    /** Writes the contents of a file that has been created empty. */
    interface Contents {
        void writeTo(Path file) throws IOException;
    }

    /** Creates a file that only its owner can read, and fails if the file exists. */
    void create(Path path, Contents contents) throws IOException {
        Files.createDirectories(Objects.requireNonNull(path.toAbsolutePath().getParent()));
        try {
            Files.createFile(path);
        } catch (FileAlreadyExistsException e) {
            throw new UserError(
                    ExitCodes.ERROR,
                    path + " exists already and is not overwritten: use another folder, or move that file away");
        }
        created.add(path);
        restrict(path); // the contents replace the empty file, and may inherit its permissions
        contents.writeTo(path);
        restrict(path); // certificates are written readable by all
    }

    private static void restrict(Path path) throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        }
    }

    private void create(Path path, String text) throws IOException {
        create(path, empty -> PrivateFiles.write(empty, text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Creates a key store with a new password, and the password's file. */
    void createKeyStore(KeyFiles files, KeyStoreContents contents) throws IOException {
        create(files.passwordFile(), empty -> files.password(null));
        create(files.keyStore(), empty -> contents.store(empty, files.password(files.passwordFile())));
    }

    /** Writes a key store. */
    interface KeyStoreContents {
        void store(Path file, char[] password) throws IOException;
    }

    /** Writes the files of a secret beside the configuration, and adds the settings that name them. */
    void install(Invitation.Secret secret) throws IOException {
        if (secret instanceof Invitation.SharedKey shared) {
            create(beside("security.overlay-key-file", "overlay.key"), shared.key() + "\n");
        } else if (secret instanceof Invitation.Certified certified) {
            IssuedIdentity issued = certified.issued();
            String name = issued.identity().name();
            beside("security.keystore", name + ".p12");
            beside("security.password-file", name + ".password");
            createKeyStore(new KeyFiles(file.resolveSibling(""), name), issued.identity()::store);
            create(beside("security.truststore", "ca.crt"), issued::writeAuthorities);
            // A running node notices changes to a deny list, but needs a restart to learn of a new one.
            if (!settings.containsKey(DENY_LIST)) {
                create(beside(DENY_LIST, "deny-list"), "# The ids of revoked members, one on each line.\n");
            }
        }
    }

    private Path beside(String key, String name) {
        set(key, name);
        return file.resolveSibling(name);
    }

    /**
     * Writes the configuration file, runs the checks of {@code doctor}, and returns the configuration.
     *
     * @param examine whether to check the machine too, and not only the files
     * @throws UserError if a check fails
     */
    NodeConfig write(boolean examine) throws IOException {
        StringBuilder text = new StringBuilder(
                "# 'egoist node config keys' lists all settings; 'egoist node reload' applies changed rules.\n");
        settings.forEach((key, value) -> text.append(key + ": " + value + "\n"));
        create(file, text.toString());
        NodeConfig config = options.written(file);
        StartChecks.pass(config);
        for (Examination.Finding finding :
                examine ? new Examination(config, RunningNode.TIMEOUT).findings() : List.<Examination.Finding>of()) {
            if (finding.verdict() == Examination.Verdict.FAILED) {
                String hint = finding.what().equals("TCP port")
                        ? ". If a node runs here already, name its configuration with -c, or choose another --listen"
                        : "";
                throw new UserError(ExitCodes.ERROR, finding.what() + ": " + finding.text() + hint);
            }
            boolean expected =
                    finding.what().equals("bootstrap") && config.bootstraps().isEmpty();
            if (finding.verdict() == Examination.Verdict.NOTE && !expected) {
                err.println("note: " + finding.what() + ": " + finding.text());
            }
        }
        StreamNotes.of(config).forEach(note -> err.println("note: " + note));
        return config;
    }

    /** Starts the node in the background, and returns when its ports are open. */
    BackgroundNode start() throws IOException, InterruptedException {
        // The log is kept after a failure, and is continued by the next attempt.
        if (Files.notExists(log())) {
            restrict(Files.createFile(log()));
        }
        BackgroundNode started = BackgroundNode.start(file, log());
        node = started;
        started.awaitStart();
        return started;
    }

    private Path log() {
        return NodeLog.beside(file);
    }

    /** Keeps the files and the running node, and reports them. */
    void commit() {
        committed = true;
        err.println("wrote "
                + String.join(", ", created.stream().map(Path::toString).toList()));
        String option = RunOptions.configOption(file);
        if (node == null) {
            err.println("start the node with 'egoist node start" + option
                    + "', or as a service with 'egoist node service install" + option + "'");
        } else {
            err.println("the node runs in the background (process " + node.pid() + ") and logs to " + log());
            err.println("'egoist node leave" + option + "' stops it, and 'egoist node service install" + option
                    + "' starts it at every boot");
        }
    }

    @Override
    public void close() {
        rollBack();
        try {
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        } catch (IllegalStateException e) {
            // The process is already exiting.
        }
    }

    private void rollBack() {
        if (committed) {
            return;
        }
        BackgroundNode started = node;
        if (started != null) {
            started.kill();
        }
        for (Path path : created) {
            try {
                Files.deleteIfExists(path);
            } catch (IOException e) {
                err.println("could not remove " + FileTrouble.text(e));
            }
        }
    }
}
