package egoist.node.fleet;

import egoist.cli.Terminal;
import egoist.node.files.FileChanges;
import egoist.node.identity.RevocationStore;
import egoist.node.pubsub.store.Database;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Remembers the contents of a node's data directory, so that a failed {@code egoist node join} or {@code invite} can
 * restore them. These commands may start the node with a new key, and the node then discards the data that it stored
 * under the old key. If the command fails, the old key comes back into use and needs that data again.
 */
final class EarlierData {
    /**
     * The files that a node rewrites, apart from its message database. Its stored time is left out, because it must
     * never go back.
     */
    private static final String REWRITTEN =
            "nodes|contacts|reach|names|unconfirmed|renewed\\.crt|renewals-issued\\.crt|revoked-.*\\.crl|"
                    + "messages\\.db-outdated|"
                    + RevocationStore.INDEX;

    private static final String SET_ASIDE = "messages-earlier(-[0-9]+)?\\.db";

    private final Path directory;
    private final List<Path> setAside;

    /**
     * Remembers a directory on which no node is running. The message database is not copied, because it is too large
     * and a node only renames it.
     */
    EarlierData(Path directory, FileChanges changes) throws IOException {
        this.directory = directory;
        this.setAside = files(SET_ASIDE);
        changes.watch(files(REWRITTEN).stream()
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .toArray(Path[]::new));
    }

    /**
     * Restores a message database that the node has renamed, which may be a symbolic link. The node must have stopped.
     */
    void restoreStore(PrintWriter err) throws IOException {
        Path store = directory.resolve(Database.NAME);
        Path earlier = files(SET_ASIDE).stream()
                .filter(file -> !setAside.contains(file))
                .findAny()
                .orElse(null);
        if (earlier == null) {
            return;
        }
        if (Files.exists(store)) { // a service of an earlier version ignores the SetupLock
            Path kept = directory.resolve("messages-failed-" + System.currentTimeMillis() + ".db");
            move(store, kept);
            Terminal.say(err, "note: what the node has stored during the attempt is in " + kept);
        }
        move(earlier, store);
    }

    /**
     * Moves a database with its write-ahead log. After a node was killed, the log holds the last commits, and would
     * damage another database of the same name.
     */
    private static void move(Path from, Path to) throws IOException {
        Files.deleteIfExists(Path.of(from + "-shm"));
        if (Files.exists(Path.of(from + "-wal"))) {
            Files.move(Path.of(from + "-wal"), Path.of(to + "-wal"));
        }
        Files.move(from, to);
    }

    private List<Path> files(String names) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> String.valueOf(file.getFileName()).matches(names))
                    .toList();
        }
    }
}
