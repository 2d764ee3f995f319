package egoist.node.pubsub.store;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Testament;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * The SQL statements that write the simple key-value tables of a node's message database, such as the table with the
 * retained message of each topic. {@link Contents} reads these tables at startup. Only the database thread may use this
 * class.
 */
public final class Tables {
    private Tables() {}

    /**
     * Stores a value in the table {@code fact}. If the key refers to a member and the value is empty, the row is
     * deleted.
     */
    public static void putFact(Database database, String key, ByteString value) throws SQLException {
        if (value.isEmpty() && key.contains("/")) {
            database.update("DELETE FROM fact WHERE key = ?", key);
        } else {
            database.update("REPLACE INTO fact VALUES (?, ?)", key, value.toByteArray());
        }
    }

    public static void putPosition(Database database, GlobalId source, Position position) throws SQLException {
        database.update(
                "REPLACE INTO position VALUES (?, ?, ?, ?, ?)",
                source.toString(),
                position.sequence(),
                position.settled(),
                position.empty(),
                position.highest());
    }

    /** Stores another member's retained message. */
    public static void putRetained(Database database, Item item) throws SQLException {
        database.update("REPLACE INTO retained VALUES (?, ?)", item.getTopic(), item.toByteArray());
    }

    public static void deleteRetained(Database database, String topic) throws SQLException {
        database.update("DELETE FROM retained WHERE topic = ?", topic);
    }

    /**
     * Stores a retained message of this node. Comparing the timestamps keeps a late write from replacing a durable
     * message that is stored, but not yet sent.
     */
    public static void putOwnRetained(Database database, Body.Entry entry, long incarnation) throws SQLException {
        byte[] item = entry.item().setIncarnation(incarnation).build().toByteArray();
        database.update("""
    INSERT INTO own_retained VALUES (?1, ?2, ?3)
      ON CONFLICT DO UPDATE SET stamp = ?2, item = ?3 WHERE stamp <= ?2""", entry.topic(), entry.stamp(), item);
    }

    public static void deleteOwnRetained(Database database, Body.Entry entry) throws SQLException {
        database.update("DELETE FROM own_retained WHERE topic = ? AND stamp <= ?", entry.topic(), entry.stamp());
    }

    /** Returns the key of a will among the {@link OutdatedRows}. */
    public static String willKey(GlobalId source, Testament will) {
        return source + "/" + will.getKey();
    }

    public static void putWill(Database database, GlobalId source, Testament will) throws SQLException {
        database.update("REPLACE INTO will VALUES (?, ?, ?)", source.toString(), will.getKey(), will.toByteArray());
    }

    /** Deletes a will, but not a later one with its key. */
    public static void deleteWill(Database database, GlobalId source, Testament will) throws SQLException, IOException {
        String where = " FROM will WHERE source = ? AND key = ?";
        List<Long> stored = database.list(
                "SELECT testament" + where,
                row -> Testament.parseFrom(row.getBytes(1)).getSince(),
                source.toString(),
                will.getKey());
        if (stored.contains(will.getSince())) {
            database.update("DELETE" + where, source.toString(), will.getKey());
        }
    }
}
