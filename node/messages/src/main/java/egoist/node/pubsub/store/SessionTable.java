package egoist.node.pubsub.store;

import com.google.protobuf.ByteString;
import egoist.node.wire.DurableWire.SavedSession;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The SQL statements for a node's persistent subscriptions, called sessions. They save and delete a session and the
 * key-value pairs attached to it, and measure the disk space of its queued messages. Only the database thread may use
 * this class.
 */
public final class SessionTable {
    /** The start of the key of the fact that says where a session is behind. The session's id follows. */
    public static final String BACKLOG = "backlog/";

    private SessionTable() {}

    public static void put(Database database, long id, SavedSession saved) throws SQLException {
        database.update(
                "INSERT INTO session (id, saved) VALUES (?1, ?2) ON CONFLICT DO UPDATE SET saved = ?2",
                id,
                saved.toByteArray());
    }

    /** Deletes a session with all that it holds. Positions serve only sessions, and end with the last one. */
    public static void delete(Database database, long id) throws SQLException {
        database.update("DELETE FROM session WHERE id = ?", id);
        database.update("DELETE FROM queue WHERE session = ?", id);
        database.update("DELETE FROM note WHERE session = ?", id);
        database.update("DELETE FROM position WHERE NOT EXISTS (SELECT 1 FROM session)");
        putBacklog(database, id, ByteString.EMPTY);
    }

    /** Stores where a session is behind. An empty value means that it is not. */
    public static void putBacklog(Database database, long id, ByteString backlog) throws SQLException {
        Tables.putFact(database, BACKLOG + id, backlog);
        database.markBacklogs(database.number("SELECT 1 FROM fact WHERE key GLOB '" + BACKLOG + "*'", 0) != 0);
    }

    public static void putNote(Database database, long id, String key, ByteString value) throws SQLException {
        database.update("REPLACE INTO note VALUES (?, ?, ?)", id, key, value.toByteArray());
    }

    public static void deleteNote(Database database, long id, String key) throws SQLException {
        database.update("DELETE FROM note WHERE session = ? AND key = ?", id, key);
    }

    /** Returns the size of all queues, in which a shared payload counts once. */
    public static long bytes(Database database) throws SQLException {
        return database.number(
                "SELECT (SELECT sum(bytes) FROM session) + value FROM fact WHERE key = 'payload-bytes'", 0);
    }

    /** Returns the size of each session's queue, by its id. */
    public static Map<Long, Long> bytesOfEach(Database database) throws SQLException, IOException {
        return byId(database, "SELECT id, bytes + shared_bytes FROM session");
    }

    /** Returns the number of items in each queue that has any, by its session's id. */
    public static Map<Long, Long> itemsOfEach(Database database) throws SQLException, IOException {
        return byId(database, "SELECT session, sum(items) FROM queue GROUP BY session");
    }

    private static Map<Long, Long> byId(Database database, String sql) throws SQLException, IOException {
        return database.list(sql, row -> Map.entry(row.getLong(1), row.getLong(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
