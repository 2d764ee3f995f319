package egoist.node.pubsub.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.stream.rule.TopicRules;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.SavedSession;
import egoist.node.wire.DurableWire.Testament;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The state that a node loads from its message database at startup, such as retained messages and persistent
 * subscriptions. Everything is read into this object before any of it is applied, so a failed read changes nothing in
 * the node and can be repeated. Damaged rows are left out.
 */
public final class Contents {
    public final Map<String, ByteString> facts = new HashMap<>();
    public final List<Item> ownRetained = new ArrayList<>();
    public final List<Item> retained = new ArrayList<>();
    public final List<Map.Entry<GlobalId, Testament>> wills = new ArrayList<>();
    public final Map<GlobalId, Position> positions = new HashMap<>();
    public final List<Session> sessions = new ArrayList<>();

    /** The deletions that stand for the retained messages of this node which were never stored. They are in {@link #ownRetained} too. */
    public final List<Item> lostOwnRetained = new ArrayList<>();

    // What dropOutdated has taken out of the other lists.
    public final List<Item> outdatedRetained = new ArrayList<>();
    public final List<Map.Entry<GlobalId, Testament>> outdatedWills = new ArrayList<>();
    public final List<Session> outdatedSessions = new ArrayList<>();

    /** The ids of the sessions whose rows are damaged. */
    public final List<Long> damagedSessions = new ArrayList<>();

    /** The tables that have damaged rows. */
    public final Set<String> damaged = new TreeSet<>();

    /** The highest id of a session or an item. */
    public final long lastId;

    /** The last sequence of the log, or 0. */
    public final long tail;

    /** The time of the last row of the log or of the queues, whichever is later. */
    public final long lastMillis;

    public final long fileBytes;

    /** A stored session, with the id of its last item. */
    public record Session(long id, SavedSession saved, long lastId, Map<String, ByteString> notes) {}

    private interface Reader {
        void read(ResultSet row) throws SQLException, IOException;
    }

    Contents(Database database) throws SQLException {
        lastId = database.number(
                "SELECT max(ifnull((SELECT max(id) FROM queue), 0), ifnull((SELECT max(id) FROM session), 0))", 0);
        fileBytes = database.number("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size", 0);
        tail = database.number("SELECT max(sequence) FROM log", 0);
        lastMillis = Math.max(
                database.number("SELECT steady_millis FROM log ORDER BY sequence DESC LIMIT 1", 0),
                database.number("SELECT millis FROM queue WHERE millis IS NOT NULL ORDER BY id DESC LIMIT 1", 0));
        read(database, "key, value", "fact", row -> facts.put(row.getString(1), bytes(row, 2)));
        read(database, "item", "own_retained", row -> ownRetained.add(message(Item.parseFrom(bytes(row, 1)))));
        read(database, "item", "retained", row -> retained.add(message(Item.parseFrom(bytes(row, 1)))));
        read(database, "source, testament", "will", row -> {
            Testament will = Testament.parseFrom(bytes(row, 2));
            message(will.getMessage());
            wills.add(Map.entry(GlobalId.parse(row.getString(1)), will));
        });
        read(
                database,
                "source, sequence, highest, settled, empty",
                "position",
                row -> positions.put(
                        GlobalId.parse(row.getString(1)),
                        new Position(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5))));
        Map<Long, Map<String, ByteString>> notes = new HashMap<>();
        read(
                database,
                "session, key, value",
                "note",
                row -> notes.computeIfAbsent(row.getLong(1), id -> new HashMap<>())
                        .put(row.getString(2), bytes(row, 3)));
        read(database, "id, saved, (SELECT max(id) FROM queue WHERE session = session.id)", "session", row -> {
            long id = row.getLong(1);
            damagedSessions.add(id);
            SavedSession saved = SavedSession.parseFrom(bytes(row, 2));
            saved.getFiltersList().forEach(filter -> TopicRules.checkFilter(filter.getText()));
            sessions.add(new Session(id, saved, row.getLong(3), notes.getOrDefault(id, Map.of())));
            damagedSessions.remove(id);
        });
    }

    /** Sets apart the rows that the node has replaced or deleted while it could not write. */
    public void dropOutdated(OutdatedRows rows) {
        move(retained, outdatedRetained, item -> rows.drops(OutdatedRows.Kind.RETAINED, item.getTopic()));
        List<Item> replaced = new ArrayList<>();
        move(ownRetained, replaced, item -> rows.drops(OutdatedRows.Kind.OWN_RETAINED, item.getTopic()));
        // Each deletion comes right after the replaced message, so that members keep its replacement, and nothing
        // earlier.
        Map<String, Item> deletions = new TreeMap<>();
        for (Item theirs : outdatedRetained) {
            if (rows.isWhole() && rows.drops(OutdatedRows.Kind.OWN_RETAINED, theirs.getTopic())) {
                deletions.put(theirs.getTopic(), deletion(theirs, Math.min(Body.MAX_STAMP, theirs.getStamp() + 1), 0));
            }
        }
        replaced.forEach(own -> deletions.merge(
                own.getTopic(),
                deletion(own, own.getStamp(), own.getIncarnation()),
                (one, other) -> one.getStamp() > other.getStamp() ? one : other));
        lostOwnRetained.addAll(deletions.values());
        ownRetained.addAll(lostOwnRetained);
        move(
                wills,
                outdatedWills,
                will -> rows.drops(OutdatedRows.Kind.WILL, Tables.willKey(will.getKey(), will.getValue())));
        move(sessions, outdatedSessions, session -> rows.drops(OutdatedRows.Kind.SESSION, Long.toString(session.id())));
    }

    private static Item deletion(Item replaced, long stamp, long incarnation) {
        return Item.newBuilder()
                .setTopic(replaced.getTopic())
                .setNumber(replaced.getNumber() + 1)
                .setStamp(stamp)
                .setIncarnation(incarnation)
                .build();
    }

    private static <T> void move(List<T> from, List<T> to, Predicate<T> moves) {
        Map<Boolean, List<T>> parts = from.stream().collect(Collectors.partitioningBy(moves));
        from.clear();
        from.addAll(parts.getOrDefault(false, List.of()));
        to.addAll(parts.getOrDefault(true, List.of()));
    }

    private void read(Database database, String columns, String table, Reader reader) throws SQLException {
        try (ResultSet row = database.query("SELECT " + columns + " FROM " + table)) {
            while (row.next()) {
                try {
                    reader.read(row);
                } catch (IOException | IllegalArgumentException e) {
                    damaged.add(table);
                }
            }
        }
    }

    /** Returns a blob. The driver gives null for an empty one. */
    static ByteString bytes(ResultSet row, int column) throws SQLException {
        byte[] bytes = row.getBytes(column);
        return bytes == null ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(bytes);
    }

    @CanIgnoreReturnValue
    private static Item message(Item item) {
        TopicRules.checkTopic(item.getTopic());
        if (!item.getSource().isEmpty()) {
            var unused = GlobalId.of(item.getSource().toByteArray());
        }
        return item;
    }

    /** Returns the facts whose keys are a prefix and a member's id. */
    public <T> Map<GlobalId, T> factsOfMembers(String prefix, Parser<T> parser, T empty) {
        Map<GlobalId, T> found = new HashMap<>();
        facts.keySet().stream()
                .filter(key -> key.matches(prefix + "[0-9a-f]{32}"))
                .forEach(key -> found.put(GlobalId.parse(key.substring(prefix.length())), fact(key, parser, empty)));
        return found;
    }

    /** Returns the value of a key in the table {@code fact}, or {@code empty} if the value is absent or damaged. */
    public <T> T fact(String key, Parser<T> parser, T empty) {
        try {
            return parser.parseFrom(facts.getOrDefault(key, ByteString.EMPTY));
        } catch (InvalidProtocolBufferException e) {
            damaged.add("fact");
            return empty;
        }
    }
}
