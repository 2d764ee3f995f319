package egoist.node.demo;

import egoist.config.GivenSetting;
import egoist.io.Folders;
import egoist.node.Endpoint;
import egoist.node.client.NodePresence;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.config.NodeFormat;
import egoist.node.fleet.KeyFiles;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Identity;
import egoist.protocol.ViewKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The temporary folder of the demonstration overlay that {@code egoist node dev} runs. It holds the overlay's
 * certificate authority, and a data directory for each node.
 *
 * <p>To let other commands find this folder, {@code egoist node dev} writes a marker file into its working directory.
 * The marker is a dot file that is named after the temporary folder, and contains that folder's path. Commands use a
 * marker only while its overlay is running.
 */
public record DevFolder(Path path) {
    /** The node that serves the API and the map. */
    public static final String FIRST_NODE = "n1";

    static final String OVERLAY = "dev";
    private static final String PREFIX = "egoist-dev";
    private static final int ATTEMPTS = 5;

    public static DevFolder create() throws IOException {
        DevFolder created = new DevFolder(Files.createTempDirectory(PREFIX).toAbsolutePath());
        Files.writeString(
                created.processFile(), Long.toString(ProcessHandle.current().pid()));
        return created;
    }

    Path processFile() {
        return path.resolve("pid");
    }

    /** Returns whether the overlay is starting or running. Until its API is open, only its process shows that. */
    public boolean isAlive() {
        if (api().isPresent()) {
            return true;
        }
        try {
            long process = Long.parseLong(Files.readString(processFile()));
            // In a restarted container, this process may have the id of the killed one.
            return process != ProcessHandle.current().pid()
                    && ProcessHandle.of(process).isPresent();
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }

    /** Returns the running overlays that were started in a folder. */
    public static List<DevFolder> runningFrom(Path folder) {
        return markedIn(folder).stream().filter(one -> one.api().isPresent()).toList();
    }

    /** Returns the overlays that have a marker in a folder, including killed ones. */
    public static List<DevFolder> markedIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("\\." + PREFIX + "[0-9]+"))
                    .sorted()
                    .flatMap(marker ->
                            read(marker).filter(one -> one.marker(folder).equals(marker)).stream())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static Optional<DevFolder> read(Path marker) {
        try {
            return Optional.of(new DevFolder(Path.of(Files.readString(marker).strip())));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Path marker(Path folder) {
        return folder.resolve("." + path.getFileName());
    }

    /** Writes the marker of this overlay, and deletes the files that this user's killed overlays have left. */
    public void mark(Path folder) throws IOException {
        Files.writeString(marker(folder), path + "\n", StandardOpenOption.CREATE_NEW);
        for (DevFolder other : markedIn(folder)) {
            try {
                if (!other.equals(this)
                        && !other.isAlive()
                        && Files.getOwner(other.marker(folder)).equals(Files.getOwner(marker(folder)))) {
                    other.delete(folder);
                }
            } catch (IOException e) {
                // The remains do no harm, and another start may just have deleted them.
            }
        }
    }

    /** Returns whether a folder has the marker of another overlay. */
    public boolean hasSiblingIn(Path folder) {
        // Probing its own lock would release it: POSIX ends a process's lock when it closes any channel of the file.
        return markedIn(folder).stream().anyMatch(other -> !other.equals(this) && other.isAlive());
    }

    /** Returns the address of the overlay's API, if it runs. */
    public Optional<Endpoint> api() {
        return NodePresence.apiAddress(data(FIRST_NODE));
    }

    /** Returns the data directory of a node. */
    public Path data(String node) {
        return path.resolve(node);
    }

    /** Returns the file whose creation asks the overlay to crash or revive a node. It is deleted when that is done. */
    public Path request(String node, boolean running) {
        return path.resolve(node + (running ? ".revive" : ".crash"));
    }

    public Path authority() {
        return path.resolve("ca");
    }

    /** Stores the certificate authority and the first node's key, as on the machine that has created a real overlay. */
    void storeKeys(CertificateAuthority authority, Identity first) throws IOException {
        KeyFiles files = new KeyFiles(authority(), "ca");
        char[] password = files.password(null);
        authority.store(files.keyStore(), password);
        authority.writeCertificate(files.certificate());
        first.store(new KeyFiles(path, FIRST_NODE).keyStore(), password);
    }

    /** Returns the configuration of the first node. It leaves the policy and k to deployments, and ignores the environment. */
    public NodeConfig config() {
        return config(ViewKind.FULL);
    }

    NodeConfig config(ViewKind view) {
        KeyFiles files = new KeyFiles(authority(), "ca");
        List<GivenSetting> given = new ArrayList<>();
        Map.of(
                        "name",
                        FIRST_NODE,
                        NodeFormat.VIEW,
                        view.toString(),
                        "overlay.name",
                        OVERLAY,
                        "api.listen",
                        "127.0.0.1:0",
                        "data-dir",
                        data(FIRST_NODE),
                        "security.keystore",
                        new KeyFiles(path, FIRST_NODE).keyStore(),
                        "security.password-file",
                        files.passwordFile(),
                        "security.truststore",
                        files.certificate())
                .forEach((key, value) -> given.add(GivenSetting.flag("node dev", key, value.toString())));
        return ConfigSource.valid(NodeConfigReader.withoutPrograms(Map.of()).read(null, given));
    }

    /** Deletes the temporary folder, and its marker in {@code folder}. */
    public void delete(Path folder) throws IOException {
        if (Files.exists(marker(folder))) {
            Files.deleteIfExists(marker(folder));
        }
        for (int attempt = 1; Files.exists(path); attempt++) {
            try {
                Folders.delete(path);
            } catch (IOException e) {
                if (attempt == ATTEMPTS) { // until then, a node may still be writing
                    throw e;
                }
            }
        }
    }
}
