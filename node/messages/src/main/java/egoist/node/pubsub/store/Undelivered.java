package egoist.node.pubsub.store;

import egoist.node.wire.DurableWire.SavedRecipient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts the messages that would be lost if a node's message database were set aside. These are the messages that wait
 * for the node's sessions, and the node's own durable messages whose receipt another member has not confirmed.
 */
public final class Undelivered {
    private Undelivered() {}

    /**
     * Returns the number of such messages in a data directory. It reads a copy of the database, because a running node
     * locks the file, and because opening may upgrade its format.
     */
    public static long in(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve(Database.NAME);
        if (Files.notExists(file) || Files.size(file) == 0) {
            return 0;
        }
        Path copy = Files.createTempDirectory("egoist-store");
        try {
            for (String suffix : List.of("", "-wal")) {
                Path part = Path.of(file.toRealPath() + suffix);
                if (Files.exists(part)) {
                    Files.copy(part, copy.resolve(Database.NAME + suffix));
                }
            }
            try (Database database = Database.open(copy, false)) {
                return count(database);
            }
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            try (Stream<Path> files = Files.list(copy)) {
                files.forEach(one -> one.toFile().delete());
            }
            copy.toFile().delete();
        }
    }

    private static long count(Database database) throws SQLException, IOException {
        long confirmed = database
                .list(
                        "SELECT value FROM fact WHERE key LIKE 'recipients/%'",
                        row -> SavedRecipient.parseFrom(Contents.bytes(row, 1)))
                .stream()
                .filter(member -> !member.getIndifferent())
                .mapToLong(SavedRecipient::getAfter)
                .min()
                .orElse(Long.MAX_VALUE);
        return database.number("SELECT sum(items) FROM queue WHERE millis IS NOT NULL", 0)
                + database.number(
                        "SELECT sum(min(items, sequence - ?1)) FROM log JOIN content USING (sequence) WHERE sequence > ?1",
                        0,
                        confirmed);
    }
}
