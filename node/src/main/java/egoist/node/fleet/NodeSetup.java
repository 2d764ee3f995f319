package egoist.node.fleet;

import egoist.cli.ExitCodes;
import egoist.cli.Signals;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.GivenSetting;
import egoist.config.Setting;
import egoist.config.YamlEditor;
import egoist.io.FileTrouble;
import egoist.node.client.NodePresence;
import egoist.node.client.NodeStop;
import egoist.node.client.RunningNode;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.files.FileChanges;
import egoist.node.files.FolderLock;
import egoist.node.files.SetupLock;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Identity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a node's configuration file and key files, and starts the node, for {@code egoist node invite} and
 * {@code join}. In an existing configuration, only the settings that the command supplies are changed.
 *
 * <p>The setup works like a transaction. If it is closed before {@link #commit}, or the user presses Ctrl-C, it
 * restores the old files and restarts any node that it has stopped. The user can then run the command again.
 */
public final class NodeSetup implements AutoCloseable {
    /**
     * The settings that name files. A path in a flag is relative to the working directory, and a path in the
     * configuration file is relative to that file.
     */
    static final Set<String> PATHS =
            Set.of("data-dir", "journal", "api.token-file", "http-proxy.credentials-file", SecretSetup.DENY_LIST);

    private static final String DATA = "egoist-data";

    private final ConfigSource options;
    private final PrintWriter err;
    private final PackageLayout layout;
    private final Path file;
    private final FolderLock turn;
    private final NodeConfigReader reader;
    private final boolean existed;
    private final ConfigFile text;
    /** The configuration before this command; null if there was no valid one. */
    private final @Nullable NodeConfig previous;

    private final Optional<String> previousName;
    private final boolean example;
    private final FileChanges changes;
    private final SetupFiles files;
    private final SecretSetup secrets;
    private final Thread onInterrupt = new Thread(this::interrupted, "undo setup");
    private volatile @Nullable NodeRunner runner;
    private volatile @Nullable NodeConfig started;
    private volatile boolean stoppedPrevious;
    /** What the command has changed on other machines, and cannot undo; empty if nothing. */
    private volatile String lastingChange = "";

    private volatile @Nullable Path newData;
    private volatile @Nullable EarlierData earlierData;
    private volatile @Nullable SetupLock lock;
    private @Nullable AuthorityFolder authority;
    private boolean ended;
    private @Nullable Runnable restoreSignal;

    /**
     * Waits for other commands in the same folder. Then begins with the existing configuration, if any, and the settings
     * on the command line.
     *
     * @throws UserError if they are invalid
     */
    public static NodeSetup begin(ConfigSource options, PrintWriter err, PackageLayout layout)
            throws IOException, InterruptedException {
        FolderLock turn = awaitTurn(file(options), err);
        try {
            return new NodeSetup(options, err, layout, turn);
        } catch (RuntimeException e) {
            turn.close();
            throw e;
        }
    }

    /** Takes the lock of a configuration file's folder. */
    public static FolderLock awaitTurn(Path file, PrintWriter err) throws IOException, InterruptedException {
        return new FolderLock(file, () -> {
            err.println("waiting for another 'invite' or 'join' in the same folder");
            err.flush();
        });
    }

    private NodeSetup(ConfigSource options, PrintWriter err, PackageLayout layout, FolderLock turn) {
        this.turn = turn;
        this.reader = options.reader();
        this.options = options;
        this.err = err;
        this.layout = layout;
        this.file = file(options);
        this.existed = Files.exists(file);
        this.text = new ConfigFile(file);
        this.changes = new FileChanges(err::println);
        this.files = new SetupFiles(changes);
        this.secrets = new SecretSetup(file, text, files, existed);
        options.warnings().forEach(warning -> Terminal.say(err, "note: " + warning));
        NodeConfig given = options.config(null);
        String data = implicitDataDirectory();
        List<GivenSetting> fixed =
                data == null ? List.of() : List.of(GivenSetting.flag("--data-dir", "data-dir", data));
        this.previous = existed ? reader.read(file, fixed).value() : null;
        this.example = PackageLayout.isExample(text);
        this.previousName = example
                ? Optional.empty()
                : text.get("name").or(() -> previous().map(NodeConfig::name));
        if (!existed || (example && text.get("name").equals(Optional.of(PackageLayout.EXAMPLE_NAME)))) {
            text.set("name", given.name());
        }
        if (example) {
            text.set("overlay.bootstrap", "");
        }
        applyCommandLine(given);
        if (data != null) {
            text.set("data-dir", data);
        } else if (!existed || example) {
            setIfAbsent("data-dir", DATA);
        }
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    /**
     * Returns the data directory that must be written into the file, or null. That is the fixed directory of the
     * package or container, or an existing default directory beside a file that names none.
     */
    private @Nullable String implicitDataDirectory() {
        if (layout.owns(file)) {
            return layout.dataDirectory().toString();
        }
        // The default depends on the working directory, so a node that was started beside its file would lose its key.
        Path beside = file.resolveSibling(DATA).toAbsolutePath();
        boolean elsewhere = Files.isDirectory(beside) && !Files.isDirectory(Path.of(DATA));
        return existed && elsewhere && !text.has("data-dir") && !isGiven("data-dir") ? beside.toString() : null;
    }

    private void applyCommandLine(NodeConfig given) {
        options.flags()
                .forEach((key, value) -> text.set(key, key.equals("policy") ? YamlEditor.onOneLine(value) : value));
        options.sets().forEach(text::setYaml);
        for (Setting setting : given.settings()) {
            if (PATHS.contains(setting.path()) && isGiven(setting.path())) {
                text.set(
                        setting.path(),
                        setting.value().isEmpty()
                                ? ""
                                : Path.of(setting.value()).toAbsolutePath().toString());
            }
        }
    }

    /** Returns the configuration file that the options name, or else {@code node.yaml} in the working directory. */
    public static Path file(ConfigSource options) {
        return Objects.requireNonNullElse(options.file(), ConfigSource.DEFAULT_FILE);
    }

    /** Returns the configuration file that is written. */
    Path file() {
        return file;
    }

    /** Returns whether a file configures a node, and is neither missing nor the package's example. */
    public static boolean isConfigured(Path file) {
        try {
            return Files.exists(file) && !PackageLayout.isExample(new ConfigFile(file));
        } catch (UserError e) {
            return true; // reading the configuration reports the error in detail
        }
    }

    /** Returns the configuration before this command, if there was a valid one. */
    public Optional<NodeConfig> previous() {
        return Optional.ofNullable(previous);
    }

    /** Returns the node's name before this command, even if its configuration was invalid. */
    public Optional<String> previousName() {
        return previousName;
    }

    /** Returns the data directory of the configuration that will be written. */
    public Path dataDirectory() {
        return text.file("data-dir")
                .filter(path -> !options.environment().containsKey("EGOIST_DATA_DIR"))
                .orElseGet(() -> options.config(null).dataDirectory());
    }

    /** Gives a node of an overlay with a shared key a new identity, and returns whether it had one. */
    public boolean replaceIdentity() throws IOException {
        return secrets.replaceIdentity(dataDirectory());
    }

    /** Returns whether the command line has a setting. */
    public boolean isGiven(String key) {
        return options.flags().containsKey(key) || options.sets().containsKey(key);
    }

    /** Sets a setting, given its value as written on the command line. */
    public void set(String key, String value) {
        text.set(key, value);
    }

    public void setIfAbsent(String key, String value) {
        if (!text.has(key)) {
            text.set(key, value);
        }
    }

    /** Returns the writer of the node's link settings. */
    public LinkSetup links() {
        return new LinkSetup(text, options.config(null), example);
    }

    /** Returns the changes that are undone if the command fails. */
    public FileChanges changes() {
        return changes;
    }

    /**
     * Opens an authority's folder. It stays locked until closing, so that a rollback cannot erase another command's
     * changes.
     */
    public AuthorityFolder open(CertificateAuthority signer, Path directory) throws IOException {
        AuthorityFolder folder = AuthorityFolder.open(signer, directory, InstantSource.system());
        authority = folder;
        changes.watch(folder.files());
        return folder;
    }

    /** Creates a file that only its owner can read, and fails if the file exists. */
    public void create(Path path, SetupFiles.Contents contents) throws IOException {
        files.create(path, contents);
    }

    /** Creates a key store with a new password, and the password's file. */
    public void createKeyStore(KeyFiles names, KeyStoreContents contents) throws IOException {
        create(names.passwordFile(), KeyFiles::writeNewPassword);
        create(names.keyStore(), empty -> contents.store(empty, names.password(names.passwordFile())));
    }

    /** Writes a key store. */
    public interface KeyStoreContents {
        void store(Path file, char[] password) throws IOException;
    }

    /**
     * Prepares to start the node, and stops it if it is running. This must precede {@link #install}, so that the node
     * can announce its departure with the secrets that the other members know.
     *
     * @param returns whether the node's identity stays in use, here or on the machine from which this one was copied
     */
    public void prepareStart(boolean returns) throws IOException, InterruptedException {
        runner = chooseRunner();
        if (previous != null && isRunning()) {
            outlastTerminal();
            err.println("restarting the node that runs here");
            err.flush();
            stoppedPrevious = true;
            NodeStop.stop(previous, returns);
        }
    }

    private NodeRunner chooseRunner() throws IOException, InterruptedException {
        NodeRunner chosen = NodeRunner.of(file, options.environment(), layout);
        if (chosen instanceof NodeRunner.Background
                && running()
                        .filter(node -> node.status().path("role").asString("").equals("bootstrap"))
                        .isPresent()) {
            throw new UserError("a bootstrap node is running here: add --no-start, and restart it yourself");
        }
        return chosen;
    }

    private boolean isRunning() {
        return previous != null && NodePresence.isRunning(previous.dataDirectory());
    }

    /** Returns the node that ran before this command, if it still runs and its API answers. */
    public Optional<RunningNode> running() {
        return previous().filter(config -> isRunning()).map(config -> RunningNode.of(config, RunningNode.TIMEOUT));
    }

    /**
     * Leaves the running node alone if it has the identity and the settings that this command gives it, and returns
     * whether that is so. Call it after {@link #install}, in place of {@link #prepareStart}.
     */
    public boolean keepRunning() {
        if (previous == null
                || !isRunning()
                || !SetupChecks.isUnchanged(previous, planned(), running().orElse(null))) {
            return false;
        }
        runner = new NodeRunner.Unchanged();
        return true;
    }

    /** Returns the configuration that {@link #write} would write now. */
    public NodeConfig planned() {
        return ConfigSource.valid(reader.readPlanned(text.source()));
    }

    /**
     * Checks the settings, the folder and, if the node is to be started, the machine, without changing anything.
     *
     * @return the configuration that {@link #write} would write now
     * @throws UserError if a check fails
     */
    public NodeConfig check(boolean starts) throws IOException, InterruptedException {
        NodeConfig planned = planned();
        SetupChecks.files(file, planned);
        serviceGroup();
        if (starts) {
            // A service is restarted even if its configuration has become invalid, as by the loss of its keys.
            boolean isService =
                    chooseRunner() instanceof NodeRunner.Service && NodePresence.isRunning(planned.dataDirectory());
            SetupChecks.machine(planned, isRunning() ? previous : isService ? planned : null);
        }
        return planned;
    }

    /**
     * Ignores SIGHUP. The user's terminal may be connected through the node that is about to stop, and the command must
     * finish even so.
     */
    private void outlastTerminal() {
        if (restoreSignal == null) {
            restoreSignal = Signals.onHangUp(() -> {});
        }
    }

    /** @param resumes whether an earlier attempt with the same token may have left files */
    void prepareRedemption(String name, boolean resumes) {
        if (resumes) {
            secrets.resume();
        }
        secrets.requireRoom(name);
        if (isRunning()) {
            outlastTerminal();
        }
    }

    /** Records a change on the authority's machine, which is reported if the command fails. */
    void noteLastingChange(String change) {
        lastingChange = change;
    }

    /** Returns the identity in the configured key store, if it can be read. */
    Optional<Identity> identity() {
        return secrets.identity();
    }

    /** Names the files of a secret in the configuration, and returns whether the node had its overlay key or authority. */
    public boolean plan(Invitation.Secret secret) {
        return secrets.plan(secret);
    }

    /** Writes the files of a secret. */
    public void install(Invitation.Secret secret) throws IOException {
        secrets.install(secret);
    }

    /**
     * Writes the configuration file, runs the checks of {@code doctor}, and returns the configuration. The machine is
     * checked only if the node is to be started.
     *
     * @throws UserError if a check fails
     */
    public NodeConfig write() throws IOException {
        if (existed) {
            if (!Arrays.equals(Files.readAllBytes(file), text.bytes())) {
                files.replace(file, path -> SetupFiles.rewrite(path, text.bytes()));
            }
            files.adopt(file);
        } else {
            files.createWhole(file, text.bytes());
        }
        share();
        NodeConfig config = options.written(file);
        if (!layout.owns(file) && Files.notExists(config.dataDirectory(), LinkOption.NOFOLLOW_LINKS)) {
            changes.watch(config.dataDirectory());
            newData = config.dataDirectory();
        }
        SetupChecks.written(config, runner != null && !(runner instanceof NodeRunner.Unchanged), err);
        return config;
    }

    /** Makes the node's files readable for a service that runs as another user. */
    private void share() throws IOException {
        Optional<GroupPrincipal> group = layout.serves(file) ? serviceGroup() : SetupFiles.sharedWith(file);
        if (group.isPresent()) {
            files.share(secrets.paths(), group.get());
            files.share(secrets.authorityPaths(), group.get());
            files.share(List.of(file), group.get());
        }
    }

    /** Returns the group of the package's service; empty if the configuration is another one. */
    private Optional<GroupPrincipal> serviceGroup() throws IOException {
        Optional<GroupPrincipal> group = layout.serves(file) ? layout.group() : Optional.empty();
        if (group.isEmpty() && layout.serves(file)) {
            throw new UserError(
                    ExitCodes.ERROR,
                    "the service reads its secrets through the group egoist, which does not exist: create it with"
                            + " 'systemd-sysusers egoist-node.sysusers'");
        }
        return group;
    }

    /** Starts the node after {@link #prepareStart} and {@link #write}, and returns when its ports are open. */
    public NodeRunner start(NodeConfig config) throws IOException, InterruptedException {
        NodeRunner node = Objects.requireNonNull(runner);
        if (node instanceof NodeRunner.Unchanged) {
            return node;
        }
        earlierData = new EarlierData(config.dataDirectory(), changes);
        if (newData != null) {
            Files.createDirectories(config.dataDirectory());
        }
        if (Files.isDirectory(
                config.dataDirectory())) { // only systemd may create the directory of the package's service
            lock = new SetupLock(config.dataDirectory());
        }
        started = config;
        node.start(config);
        return node;
    }

    /** Reports the files and the running node. */
    public void report() throws InterruptedException {
        NodeRunner node = runner;
        NodeConfig config = node instanceof NodeRunner.Unchanged ? previous : started;
        new SetupReport(file, layout, err).print(files, node, config, this::isRunning);
    }

    /** Keeps the files and the running node. */
    public synchronized void commit() {
        ended = true;
        unlock();
    }

    private void unlock() {
        SetupLock held = lock;
        if (held != null) {
            held.close();
        }
    }

    @Override
    public void close() throws IOException {
        rollBack();
        if (restoreSignal != null) {
            restoreSignal.run();
        }
        try {
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        } catch (IllegalStateException e) {
            // The process is already exiting.
        }
        if (authority != null) {
            authority.close();
        }
        turn.close();
    }

    /** Deletes what the aborted node has stored in a data directory that did not exist before. */
    private void emptyNewData() throws IOException {
        Path data = newData;
        if (data != null && Files.isDirectory(data) && !NodePresence.isRunning(data)) {
            try (Stream<Path> stored = Files.list(data)) {
                for (Path one : stored.filter(Files::isRegularFile).toList()) {
                    Files.delete(one);
                }
            }
        }
    }

    private void interrupted() {
        rollBack();
        turn.close();
    }

    private synchronized void rollBack() {
        if (ended) {
            return;
        }
        ended = true;
        NodeRunner node = runner;
        NodeConfig config = started;
        boolean whole = false;
        try {
            try {
                if (node != null && config != null) {
                    node.abort(config);
                    Objects.requireNonNull(earlierData).restoreStore(err);
                    emptyNewData();
                }
                whole = true;
            } finally {
                unlock();
                if (files.undo() && whole) { // the command may have reported its steps
                    err.println("all changes " + (lastingChange.isEmpty() ? "of this command" : "on this machine")
                            + " were undone");
                }
                if (!lastingChange.isEmpty()) {
                    err.println(lastingChange);
                }
            }
            if (node != null
                    && previous != null
                    && stoppedPrevious
                    && !NodePresence.isRunning(previous.dataDirectory())) {
                node.start(previous);
                err.println("the node runs again with its earlier files");
            }
        } catch (IOException | UserError e) {
            err.println("could not restore the node: "
                    + (e instanceof IOException io ? FileTrouble.text(io) : e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        err.flush();
    }
}
