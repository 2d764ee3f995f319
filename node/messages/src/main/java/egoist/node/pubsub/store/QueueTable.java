package egoist.node.pubsub.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.io.Sha256;
import egoist.node.wire.DurableWire;
import egoist.node.wire.DurableWire.Bundle;
import egoist.node.wire.DurableWire.Item;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the database rows that hold the queued messages of one persistent subscription. A row holds either
 * one message or, to save time, a {@linkplain Database#BUNDLE_BYTES bundle} of several small ones. Only the database
 * thread may use this class.
 */
public final class QueueTable {
    /** What a bundle needs for the id and the length of an item. */
    private static final int FRAMING_BYTES = 12;

    /** A larger payload is stored once for all sessions. A smaller one takes less room than its hash and its rows would. */
    public static final int SHARED_BYTES = 512;

    /** Stands for the items of a row that cannot be read. It is no valid encoding. */
    private static final ByteString DAMAGED = ByteString.copyFrom(new byte[1]);

    private final Database database;
    private final long session;

    /**
     * An encoded {@link DurableWire.Item}.
     *
     * @param millis when it was written; null for a gap, which does not age
     * @param payload the id of the item's {@linkplain #share shared} payload, which the encoding then lacks, or 0
     */
    public record Stored(long id, @Nullable Long millis, ByteString item, long payload) {
        public Stored(long id, @Nullable Long millis, ByteString item) {
            this(id, millis, item, 0);
        }
    }

    /** Takes an item, and returns whether it wants the next one. */
    public interface Visitor {
        boolean visit(Stored item) throws SQLException, IOException;
    }

    public QueueTable(Database database, long session) {
        this.database = database;
        this.session = session;
    }

    /** Adds items in the order of their ids, and returns their size. The queue must have no other item between them. */
    public long insert(Iterator<Stored> items) throws SQLException {
        List<Stored> row = new ArrayList<>();
        long rowBytes = 0;
        long bytes = 0;
        while (items.hasNext()) {
            Stored next = items.next();
            int size = FRAMING_BYTES + next.item.size();
            if (!row.isEmpty()
                    && (rowBytes + size > Database.BUNDLE_BYTES
                            || next.payload != 0
                            || row.get(0).payload != 0
                            || !Objects.equals(next.millis, row.get(0).millis))) {
                insertRow(row);
                row.clear();
                rowBytes = 0;
            }
            row.add(next);
            rowBytes += size;
            bytes += size;
        }
        insertRow(row);
        return bytes;
    }

    /** Adds an item whose id may lie between those of a bundle. */
    public void insertAmong(Stored item) throws SQLException, IOException {
        List<List<Stored>> next = database.list("""
                SELECT id, millis, item, items, payload FROM queue
                  WHERE id = (SELECT min(id) FROM queue WHERE session = ? AND id > ?) AND items > 1""", QueueTable::items, session, item.id);
        for (List<Stored> bundle : next) {
            if (bundle.get(0).id < item.id) {
                database.update("DELETE FROM queue WHERE id = ?", bundle.get(bundle.size() - 1).id);
                insertRow(bundle.stream().filter(one -> one.id < item.id).toList());
                insertRow(bundle.stream().filter(one -> one.id > item.id).toList());
            }
        }
        insertRow(List.of(item));
    }

    private void insertRow(List<Stored> items) throws SQLException {
        if (items.isEmpty()) {
            return;
        }
        Stored last = items.get(items.size() - 1);
        byte[] content = items.size() == 1 ? last.item.toByteArray() : bundle(items);
        database.update(
                "INSERT INTO queue VALUES (?, ?, ?, ?, ?, nullif(?, 0))",
                last.id,
                session,
                last.millis,
                content,
                items.size(),
                last.payload);
    }

    private static byte[] bundle(List<Stored> items) {
        Bundle.Builder bundle = Bundle.newBuilder();
        for (Stored one : items) {
            bundle.addIds(one.id).addItems(one.item);
        }
        return bundle.build().toByteArray();
    }

    /** Shows the items after an id to a visitor, in their order. */
    public void scan(long after, Visitor visitor) throws SQLException, IOException {
        try (ResultSet row = database.query(
                "SELECT id, millis, item, items, payload FROM queue WHERE session = ? AND id > ? ORDER BY id",
                session,
                after)) {
            while (row.next()) {
                for (Stored item : items(row)) {
                    if (item.id > after && !visitor.visit(item)) {
                        return;
                    }
                }
            }
        }
    }

    private static List<Stored> items(ResultSet row) throws SQLException {
        Long millis = row.getObject(2) == null ? null : row.getLong(2);
        ByteString content = Contents.bytes(row, 3);
        if (row.getInt(4) == 1) {
            return List.of(new Stored(row.getLong(1), millis, content, row.getLong(5)));
        }
        Bundle bundle = parseBundle(content);
        int count = bundle.getIdsCount();
        if (count == 0
                || count != row.getInt(4)
                || count != bundle.getItemsCount()
                || bundle.getIds(count - 1) != row.getLong(1)) {
            return List.of(new Stored(row.getLong(1), millis, DAMAGED));
        }
        List<Stored> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(new Stored(bundle.getIds(i), millis, bundle.getItems(i)));
        }
        return items;
    }

    /** Returns an empty bundle for a damaged one. */
    static Bundle parseBundle(ByteString content) {
        CodedInputStream input = content.newCodedInput();
        input.enableAliasing(true);
        try {
            return Bundle.parseFrom(input);
        } catch (IOException e) {
            return Bundle.getDefaultInstance();
        }
    }

    /** Stores a payload unless the file has it, and returns its id. An item must refer to it in the same transaction. */
    public static long share(Database database, ByteString payload) throws SQLException {
        byte[] content = payload.toByteArray();
        byte[] hash = Sha256.digest().digest(content);
        String find = "SELECT id FROM payload WHERE hash = ?";
        if (database.number(find, 0, hash) == 0) {
            database.update("INSERT INTO payload (hash, content) VALUES (?, ?)", hash, content);
        }
        return database.number(find, 0, hash);
    }

    /** Returns an item with its payload. */
    public Item decode(Stored stored) throws SQLException, InvalidProtocolBufferException {
        Item item = Item.parseFrom(stored.item);
        if (stored.payload == 0) {
            return item;
        }
        try (ResultSet row = database.query("SELECT content FROM payload WHERE id = ?", stored.payload)) {
            if (!row.next()) {
                throw new InvalidProtocolBufferException("the payload is missing");
            }
            return item.toBuilder().setPayload(Contents.bytes(row, 1)).build();
        }
    }

    /** Returns whether the queue has a message that was written before a time. */
    public boolean hasOlder(long millis) throws SQLException {
        return database.number(
                        "SELECT millis FROM queue WHERE session = ? AND millis IS NOT NULL ORDER BY id LIMIT 1",
                        millis,
                        session)
                < millis;
    }

    /** Deletes the items with some ids, of which there must be at least one. */
    public void delete(List<Long> ids) throws SQLException, IOException {
        long[] sorted = ids.stream().mapToLong(Long::longValue).sorted().toArray();
        delete(sorted[0] - 1, sorted[sorted.length - 1], id -> Arrays.binarySearch(sorted, id) >= 0);
    }

    /** Deletes the items after one id and up to another. */
    public void deleteBetween(long after, long upTo) throws SQLException, IOException {
        // Only the first row after each of the two ids can have items on both sides of it.
        database.update("""
                DELETE FROM queue WHERE session = ?1 AND id <= ?3
                  AND id > (SELECT min(id) FROM queue WHERE session = ?1 AND id > ?2)""", session, after, upTo);
        delete(after, upTo, id -> id > after && id <= upTo);
    }

    /** Deletes the chosen items, all of which are in a range, and writes the rest of their bundles again. */
    private void delete(long after, long upTo, LongPredicate chosen) throws SQLException, IOException {
        List<Long> rows = new ArrayList<>();
        List<List<Stored>> rests = new ArrayList<>();
        try (ResultSet row = database.query("""
                SELECT id, millis, CASE WHEN items > 1 THEN item ELSE 'unread' END, items, payload
                  FROM queue WHERE session = ? AND id > ? ORDER BY id""", session, after)) {
            for (long id = after; id < upTo && row.next(); ) {
                id = row.getLong(1);
                List<Stored> rest = new ArrayList<>(items(row));
                if (rest.removeIf(item -> chosen.test(item.id))) {
                    rows.add(id);
                    // Gaps may later be inserted in place of the deleted items, so no bundle may span their ids.
                    rests.add(rest.stream().filter(item -> item.id <= after).toList());
                    rests.add(rest.stream().filter(item -> item.id > after).toList());
                }
            }
        }
        database.update("DELETE FROM queue WHERE id IN (SELECT value FROM json_each(?))", rows.toString());
        for (List<Stored> rest : rests) {
            insertRow(rest);
        }
    }
}
