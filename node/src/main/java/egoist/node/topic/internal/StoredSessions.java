package egoist.node.topic.internal;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import egoist.node.topic.internal.message.DurableWire.SavedSession;
import egoist.node.topic.internal.store.Database;
import egoist.node.topic.internal.store.QueueTable;
import egoist.node.topic.internal.store.Store;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The persistent sessions of a node, and the bounds on their queues. Guarded by the lock of {@link Subscriptions}. */
final class StoredSessions {
    private static final Duration DEFAULT_KEEP = Duration.ofDays(1);

    /** The memory for the first items of all queues. */
    private static final long MAX_CACHED_BYTES = 8 << 20;

    /** Beyond this, the disk is too slow, and further items wait in the memory of the subscribers. */
    private static final long MAX_UNWRITTEN_BYTES = 16 << 20;

    /** The bounds are checked after one part in this many of the size has been written. */
    private static final int TRIM_STEPS = 32;

    private static final long TRIM_MILLIS = 60_000;

    final Store store;
    final Subscriptions subscriptions;
    final MessageClock clock;

    private final StoreLimits bounds;
    private final Origin self;
    private final Map<String, StoredSession> sessions = new LinkedHashMap<>();
    private final AtomicLong cachedBytes = new AtomicLong();
    private List<Row> rows = new ArrayList<>();
    private long lastId;
    private long unwrittenBytes;
    private long untrimmedBytes;
    private long trimmedMillis;
    private volatile boolean starved;

    /** An item that is to be written, with the memory for which it counts until then. */
    record Row(StoredSession session, Delivery item, long bytes) {}

    StoredSessions(Store store, Subscriptions subscriptions, StoreLimits bounds, MessageClock clock, GlobalId self) {
        this.store = store;
        this.subscriptions = subscriptions;
        this.bounds = bounds;
        this.clock = clock;
        this.self = new Origin(self, self.toString(), self.toString(), 0);
        this.lastId = clock.firstNumber();
        this.trimmedMillis = clock.steadyMillis() - TRIM_MILLIS;
    }

    /** Restores the sessions, which collect messages from then on. */
    void load(Database database, Reader.Binder binder) throws SQLException, IOException {
        lastId = Math.max(lastId, database.number("SELECT max(id) FROM queue", 0));
        for (Map.Entry<Long, SavedSession> row : database.list(
                "SELECT id, saved FROM session",
                row -> Map.entry(row.getLong(1), SavedSession.parseFrom(row.getBytes(2))))) {
            long id = row.getKey();
            lastId = Math.max(lastId, id);
            Reader reader = subscriptions.open(binder, false);
            for (SavedSession.Filter filter : row.getValue().getFiltersList()) {
                CatchUp catchUp = filter.getWantsRetained() ? CatchUp.RETAINED : CatchUp.NONE;
                subscriptions.bind(reader, List.of(filter.getText()), catchUp, Backlog.NONE);
            }
            StoredSession session = add(id, row.getValue(), true, reader);
            session.queue.restore(database.number("SELECT max(id) FROM queue WHERE session = ?", 0, id));
            database.list(
                            "SELECT key, value FROM note WHERE session = ?",
                            note -> Map.entry(
                                    note.getString(1), note.getBytes(2) == null ? new byte[0] : note.getBytes(2)),
                            id)
                    .forEach(note -> session.noted(note.getKey(), ByteString.copyFrom(note.getValue())));
        }
    }

    /** Queues a gap for each session whose messages the previous run could not all store. */
    List<StoredSession> reportIncomplete() {
        List<StoredSession> incomplete = sessions.values().stream()
                .filter(session -> session.saved().getIncomplete())
                .toList();
        incomplete.forEach(session -> session.queue.offer(unknownGap()));
        return incomplete;
    }

    /** Queues a gap for each filter that loses its rule, and returns the names of their sessions. */
    List<String> reportUncovered(Predicate<String> loses) {
        List<String> names = new ArrayList<>();
        sessions.forEach((name, session) -> {
            List<String> filters =
                    session.feed().filters().stream().filter(loses).toList();
            filters.forEach(
                    filter -> session.append(Delivery.ofGap(self, filter, TopicGap.UNKNOWN, TopicGap.Reason.LOST)));
            if (!filters.isEmpty()) {
                names.add(name);
            }
        });
        return names;
    }

    Delivery unknownGap() {
        return Delivery.ofGap(self, "#", TopicGap.UNKNOWN, TopicGap.Reason.LOST);
    }

    private StoredSession add(long id, SavedSession saved, boolean restored, Reader reader) {
        StoredSession session = new StoredSession(this, id, saved, restored, reader);
        reader.session = session;
        sessions.put(saved.getName(), session);
        return session;
    }

    /** Opens or creates a session, and attaches it. */
    StoredSession attach(String name, Reader.Binder binder) {
        subscriptions.requireOpen();
        StoredSession session = sessions.get(name);
        if (session == null) {
            SavedSession saved = SavedSession.newBuilder()
                    .setName(name)
                    .setCreatedMillis(clock.millis())
                    .setKeepMillis(DEFAULT_KEEP.toMillis())
                    .build();
            session = add(++lastId, saved, false, subscriptions.open(binder, false));
            session.write();
        }
        session.attach();
        return session;
    }

    List<String> detached(String prefix) {
        return sessions.entrySet().stream()
                .filter(one ->
                        one.getKey().startsWith(prefix) && !one.getValue().isAttached())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Nullable
    StoredSession find(String name) {
        return sessions.get(name);
    }

    boolean isEmpty() {
        return sessions.isEmpty();
    }

    /** Returns when the oldest session of an earlier run began. */
    long oldestMillis() {
        return sessions.values().stream()
                .filter(session -> session.restored)
                .mapToLong(session -> session.saved().getCreatedMillis())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    void discarded(StoredSession session) {
        sessions.remove(session.saved().getName());
        store.insist(database -> {
            database.update("DELETE FROM session WHERE id = ?", session.id);
            database.update("DELETE FROM queue WHERE session = ?", session.id);
            database.update("DELETE FROM note WHERE session = ?", session.id);
            database.update("DELETE FROM position WHERE NOT EXISTS (SELECT 1 FROM session)");
        });
    }

    /** Returns the id that the stored items so far do not exceed. */
    long lastId() {
        return lastId;
    }

    /** Returns an item with its id if it is to be written for a session, now or {@linkplain Delivery#isUnsaved later}, or else null. */
    @SuppressWarnings("ReferenceEquality") // the sessions of one message share its entry
    @Nullable
    Delivery store(StoredSession session, Delivery item) {
        // After a restart, a session must not end with an older retained message than the node has.
        boolean needed = item.entry.isDurable()
                || item.gap() != null
                || item.entry.mark().getWill() != 0
                || (item.publishedRetained() && !session.isAttached());
        if (!needed) {
            return null;
        }
        if (store.isFailing() || unwrittenBytes > MAX_UNWRITTEN_BYTES) {
            return item.unsavedAs(++lastId);
        }
        Delivery stored = item.storedAs(++lastId);
        boolean shares = !rows.isEmpty() && rows.get(rows.size() - 1).item.entry == item.entry;
        Row row = new Row(session, stored, shares ? Delivery.OVERHEAD_BYTES : item.bytes());
        rows.add(row);
        unwrittenBytes += row.bytes;
        return stored;
    }

    boolean isCrowded() {
        return unwrittenBytes > MAX_UNWRITTEN_BYTES / 4;
    }

    boolean mayCache() {
        boolean room = cachedBytes.get() < MAX_CACHED_BYTES;
        if (!room) {
            starved = true;
        }
        return room;
    }

    void cached(long bytes) {
        cachedBytes.addAndGet(bytes);
    }

    /** Needs only the lock of {@link Deliveries}, under which all rows are added. */
    boolean hasRows() {
        return !rows.isEmpty();
    }

    /** Returns the items that were queued since the last call. The caller must write them, and report the outcome. */
    List<Row> takeRows() {
        List<Row> taken = rows;
        rows = new ArrayList<>();
        return taken;
    }

    /** Runs on the store's thread, without the lock. */
    void write(Database database, List<Row> taken) throws SQLException, IOException {
        long now = clock.steadyMillis();
        for (Map.Entry<StoredSession, List<Delivery>> queue : bySession(taken).entrySet()) {
            if (!queue.getKey().isDiscarded()) {
                Iterator<QueueTable.Stored> items =
                        queue.getValue().stream().map(item -> encode(item, now)).iterator();
                untrimmedBytes += new QueueTable(database, queue.getKey().id).insert(items);
            }
        }
        if (untrimmedBytes > bounds.bytes() / TRIM_STEPS) {
            trim(database);
        }
    }

    private static Map<StoredSession, List<Delivery>> bySession(List<Row> rows) {
        Map<StoredSession, List<Delivery>> queues = new LinkedHashMap<>();
        for (Row row : rows) {
            queues.computeIfAbsent(row.session, unused -> new ArrayList<>()).add(row.item);
        }
        return queues;
    }

    QueueTable.Stored encode(Delivery item, long millis) {
        return new QueueTable.Stored(
                item.storedId(),
                item.gap() == null ? millis : null,
                Items.of(item, clock).toByteString());
    }

    void written(List<Row> taken, boolean success) {
        taken.forEach(row -> unwrittenBytes -= row.bytes);
        bySession(taken).forEach((session, items) -> {
            if (!session.isDiscarded()) {
                session.queue.written(items, success);
            }
        });
    }

    /** Writes the items that are in memory because the disk has failed or was too slow. */
    void saveUnsaved() {
        sessions.values().forEach(session -> session.queue.saveUnsaved());
    }

    /** Discards the messages that are too old, and then the oldest ones of the longest queues. */
    private void trim(Database database) throws SQLException, IOException {
        untrimmedBytes = 0;
        Map<Long, StoredSession> byId = new LinkedHashMap<>();
        subscriptions.run(() -> sessions.values().forEach(session -> byId.put(session.id, session)));
        long oldest = clock.steadyMillis() - bounds.age().toMillis();
        for (StoredSession session : byId.values()) {
            String first = "SELECT millis FROM queue WHERE session = ? AND millis IS NOT NULL ORDER BY id LIMIT 1";
            if (database.number(first, oldest, session.id) < oldest) {
                session.queue.trim(database, 0, oldest);
            }
        }
        while (database.number("SELECT sum(bytes) FROM session", 0) > bounds.bytes()) {
            StoredSession longest = byId.get(database.number("SELECT id FROM session ORDER BY bytes DESC LIMIT 1", 0));
            if (longest == null || !longest.queue.trim(database, bounds.bytes() / TRIM_STEPS, oldest)) {
                return;
            }
        }
    }

    /** Ends expired sessions, and enforces the bounds. Must be called once a second. */
    void poll() {
        sessions.values().stream().filter(StoredSession::hasExpired).toList().forEach(StoredSession::discard);
        if (!store.isFailing() && !isCrowded() && rows.isEmpty()) {
            saveUnsaved();
        }
        // A reader that has stopped must not keep the memory from the others.
        if (starved) {
            starved = false;
            sessions.values().forEach(session -> session.queue.dropCache());
        }
        if (!sessions.isEmpty() && clock.steadyMillis() - trimmedMillis >= TRIM_MILLIS) {
            trimmedMillis = clock.steadyMillis();
            store.write(this::trim, failure -> {}); // writes nothing unless it discards something
        }
    }
}
