package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Contents;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.EndedSessions;
import egoist.node.pubsub.store.OutdatedRows;
import egoist.node.pubsub.store.QueueTable;
import egoist.node.pubsub.store.SessionTable;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.StoreHolder;
import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.SavedSession;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Manages all persistent subscriptions ({@link StoredSession}) of a node. It creates them, restores them at startup,
 * and ends those that have expired. It also decides which of their messages must be stored, and collects these for the
 * next write to disk. Callers must hold the lock of {@link Subscriptions}.
 */
final class StoredSessions {
    /** The names of sessions start with one of these. */
    static final String API = "api/";

    static final String MQTT = "mqtt/";

    /** The memory for the first items of all queues. */
    private static final long MAX_CACHED_BYTES = 8 << 20;

    /** Beyond this, the disk is too slow, and sessions fall behind. */
    private static final long MAX_UNWRITTEN_BYTES = 16 << 20;

    final Store store;
    final Subscriptions subscriptions;
    final MessageClock clock;

    final SessionSpace space;
    final Backlogs backlogs = new Backlogs(this);
    final EndedSessions ended;

    /** The ended sessions that a restart would bring back, by name. Needs no lock. */
    final Map<String, StoredSession> ending = new ConcurrentHashMap<>();

    private final TopicContext context;
    private final Map<String, StoredSession> sessions = new LinkedHashMap<>();
    private final AtomicLong cachedBytes = new AtomicLong();
    /** The rows that no checkpoint has taken yet. */
    private List<Row> rows = new ArrayList<>();

    /** Those rows, after the ones whose checkpoints have no outcome yet. */
    private final ArrayDeque<Row> unwritten = new ArrayDeque<>();

    private long lastId;
    private long unwrittenBytes;

    private volatile boolean starved;
    private volatile boolean holds;

    /**
     * An item that is to be written, with the memory for which it counts until then.
     *
     * @param claimed as in {@link Reader#append(Delivery, boolean)}
     */
    record Row(StoredSession session, Delivery item, long bytes, boolean claimed) {}

    StoredSessions(
            Store store, Subscriptions subscriptions, StoreLimits bounds, MessageClock clock, TopicContext context) {
        this.context = context;
        this.store = store;
        this.subscriptions = subscriptions;
        this.clock = clock;
        this.lastId = clock.firstNumber();
        this.space = new SessionSpace(this, bounds);
        this.ended = new EndedSessions(store, clock);
    }

    /** Restores the sessions, which collect messages from then on. */
    void load(Contents contents, Reader.Binder binder) {
        lastId = Math.max(lastId, contents.lastId);
        ended.load(contents);
        // An operator may have ended these, and then their subscribers are owed a gap.
        contents.outdatedSessions.forEach(session -> ended.add(session.saved().getName()));
        for (Contents.Session stored : contents.sessions) {
            Reader reader = subscriptions.openStored(binder);
            for (SavedSession.Filter filter : stored.saved().getFiltersList()) {
                CatchUp catchUp = filter.getWantsRetained() ? CatchUp.RETAINED : CatchUp.NONE;
                subscriptions.bind(reader, List.of(filter.getText()), catchUp, ReplayedItems.NONE);
            }
            StoredSession session = add(stored.id(), stored.saved(), true, reader);
            session.queue.restore(stored.lastId());
            stored.notes().forEach(session::noted);
            session.setAway(true);
            if (!backlogs.load(session, contents)) {
                session.setIncomplete(true);
            }
            if (stored.saved().getName().startsWith(API)) { // nobody has chosen the time that a store may hold for it
                session.keepFor(StoreLimits.FOREVER);
            }
        }
        if (!sessions.isEmpty()) {
            store.write(space::trim, failure -> {});
        }
    }

    /** Sets whether the items of an earlier run must wait, because a run that the store has missed may have delivered them. */
    void hold(boolean yes) {
        if (holds != yes) {
            holds = yes;
            sessions.values().forEach(session -> session.queue.dropCache());
        }
    }

    /** Counts all items so far as those of an earlier run, because some are from this node's own log of that run. */
    void countAsRestored() {
        sessions.values().forEach(session -> session.queue.countAsRestored());
    }

    boolean holds() {
        return holds;
    }

    /** Replaces the items of earlier runs by a gap. */
    void leavePast() {
        for (StoredSession session : sessions.values()) {
            if (session.restored) {
                session.queue.dropRestored();
                session.backlog.sources().forEach(session.backlog::rejoin);
                session.append(unknownGap());
            }
        }
        hold(false);
    }

    /** Queues a gap for each session whose messages the previous run could not all store. */
    List<StoredSession> reportIncomplete() {
        List<StoredSession> incomplete = sessions.values().stream()
                .filter(session -> session.saved().getIncomplete())
                .toList();
        incomplete.forEach(session -> session.append(unknownGap()));
        return incomplete;
    }

    /** Queues a gap for each filter that loses a rule or a source, and returns the names of their sessions. */
    List<String> reportUncovered(Predicate<String> loses) {
        List<String> names = new ArrayList<>();
        sessions.forEach((name, session) -> {
            List<String> filters =
                    session.feed().filters().stream().filter(loses).toList();
            filters.forEach(
                    filter -> session.append(Delivery.ofGap(self(), filter, TopicGap.UNKNOWN, TopicGap.Reason.LOST)));
            if (!filters.isEmpty()) {
                names.add(name);
            }
        });
        return names;
    }

    private Origin self() {
        GlobalId id = context.self();
        return new Origin(id, id.toString(), context.verifiedName(id), 0);
    }

    Delivery unknownGap() {
        return Delivery.ofGap(self(), "#", TopicGap.UNKNOWN, TopicGap.Reason.LOST);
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
            if (!name.startsWith(MQTT)) { // the MQTT server has its own limit
                requireRoom();
            }
            SavedSession saved = SavedSession.newBuilder()
                    .setName(name)
                    .setCreatedMillis(clock.millis())
                    .setKeepMillis(StoreLimits.FOREVER.toMillis())
                    .build();
            session = add(++lastId, saved, false, subscriptions.openStored(binder));
            session.write();
        }
        session.attach();
        return session;
    }

    private void requireRoom() {
        long count = sessions.values().stream().filter(one -> !one.isMqtt()).count();
        if (count >= Subscriptions.MAX_SUBSCRIPTIONS) {
            throw new IllegalStateException("this node already has " + count + " sessions; " + StoreHolder.END_SOME);
        }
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

    /** Returns whether a session is on the disk with exactly these filters. */
    boolean isSavedWith(String name, List<String> filters) {
        StoredSession session = sessions.get(name);
        return session != null
                && !session.needsSync()
                && Set.copyOf(session.feed().filters()).equals(Set.copyOf(filters));
    }

    /** Releases a session's items up to an id. Returns false if there is no such session. */
    boolean release(String name, long storedId) {
        StoredSession session = sessions.get(name);
        if (session != null) {
            session.releaseUpTo(storedId);
        }
        return session != null;
    }

    /** Needs no lock. */
    List<StoredSession> all() {
        return subscriptions.get(() -> List.copyOf(sessions.values()));
    }

    boolean isEmpty() {
        return sessions.isEmpty();
    }

    /** Returns whether any session is from an earlier run. */
    boolean hasRestored() {
        return sessions.values().stream().anyMatch(session -> session.restored);
    }

    /** Returns the earliest of a time and the beginnings of the earlier runs' sessions. */
    long oldestMillis(long millis) {
        return sessions.values().stream()
                .filter(session -> session.restored)
                .mapToLong(session -> clock.earlier(session.saved().getCreatedMillis()))
                .reduce(millis, Math::min);
    }

    void discarded(StoredSession session) {
        String name = session.saved().getName();
        sessions.remove(name);
        ending.put(name, session);
        backlogs.discarded(session);
        Store.Work deletion = store.outdated.change(
                OutdatedRows.Kind.SESSION,
                Long.toString(session.id),
                database -> SessionTable.delete(database, session.id));
        store.promise(deletion, () -> ending.remove(name, session));
    }

    long nextId() {
        return ++lastId;
    }

    /** Queues an item for the next checkpoint, and returns it with its id. */
    @SuppressWarnings("ReferenceEquality") // the sessions of one message share its entry
    Delivery store(StoredSession session, Delivery item, boolean claimed) {
        Delivery stored = item.storedAs(++lastId);
        boolean shares = !rows.isEmpty() && rows.get(rows.size() - 1).item.entry == item.entry;
        Row row = new Row(session, stored, shares ? Delivery.OVERHEAD_BYTES : item.bytes(), claimed);
        rows.add(row);
        unwritten.add(row);
        unwrittenBytes += row.bytes;
        return stored;
    }

    /** Returns {@link Backlogs#claim}. Needs no lock. */
    Backlogs.@Nullable Claim claim(GlobalId source, long upTo, boolean withUnwritten) {
        return subscriptions
                .get(() -> Optional.ofNullable(backlogs.claim(source, upTo, withUnwritten)))
                .orElse(null);
    }

    Collection<Row> unwritten() {
        return unwritten;
    }

    boolean isCrowded() {
        return unwrittenBytes > MAX_UNWRITTEN_BYTES / 4;
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    /** Returns whether the disk is so slow that no further items can wait for it. */
    boolean isStalled() {
        return unwrittenBytes > MAX_UNWRITTEN_BYTES;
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
        long now = clock.stamp();
        IdentityHashMap<ByteString, Long> payloads = new IdentityHashMap<>();
        for (Map.Entry<StoredSession, List<Row>> queue : bySession(taken).entrySet()) {
            if (!queue.getKey().isDiscarded()) {
                List<QueueTable.Stored> items = new ArrayList<>();
                for (Row row : queue.getValue()) {
                    items.add(encode(database, row.item, now, payloads));
                    space.addedTo(queue.getKey(), row.item.bytes());
                }
                space.added(new QueueTable(database, queue.getKey().id).insert(items.iterator()));
            }
        }
        space.trimIfGrown(database);
    }

    private static Map<StoredSession, List<Row>> bySession(List<Row> rows) {
        Map<StoredSession, List<Row>> queues = new LinkedHashMap<>();
        for (Row row : rows) {
            queues.computeIfAbsent(row.session, unused -> new ArrayList<>()).add(row);
        }
        return queues;
    }

    /** Encodes an item, and stores its payload if that is large. The map has the ids of those that the transaction has stored. */
    QueueTable.Stored encode(Database database, Delivery item, long millis, IdentityHashMap<ByteString, Long> payloads)
            throws SQLException {
        Item encoded = Items.of(item);
        if (item.payload().size() <= QueueTable.SHARED_BYTES) {
            return new QueueTable.Stored(item.storedId(), item.gap() == null ? millis : null, encoded.toByteString());
        }
        Long payload = payloads.get(item.payload());
        if (payload == null) {
            payload = QueueTable.share(database, item.payload());
            payloads.put(item.payload(), payload);
            space.added(item.payload().size());
        }
        return new QueueTable.Stored(
                item.storedId(),
                millis,
                encoded.toBuilder().clearPayload().build().toByteString(),
                payload);
    }

    /** Returns a stored item, or a gap in place of a damaged one. */
    Item decode(QueueTable table, QueueTable.Stored stored) throws SQLException {
        try {
            Item item = table.decode(stored);
            var unused = Items.delivery(item, Items.origin(item));
            return item;
        } catch (IOException | IllegalArgumentException e) {
            context.warn("store", "a row of a session's queue in messages.db is damaged; the session gets a gap");
            return Items.of(unknownGap());
        }
    }

    /** Notes that the oldest rows are on the disk. */
    void written(List<Row> taken) {
        taken.forEach(row -> unwritten.remove());
        settle(taken, true);
    }

    /** Gives up writing all rows so far. Later rows must not reach the disk without earlier ones. */
    void failed() {
        List<Row> all = List.copyOf(unwritten);
        unwritten.clear();
        rows = new ArrayList<>();
        settle(all, false);
        backlogs.unsaved();
    }

    private void settle(List<Row> taken, boolean success) {
        taken.forEach(row -> unwrittenBytes -= row.bytes);
        bySession(taken).forEach((session, own) -> {
            if (!session.isDiscarded()) {
                session.queue.written(own, success);
            }
        });
    }

    /** Writes the items that are only in memory and cannot be fetched again, at the end of a run. */
    void saveAll() {
        long freeBytes = space.freeBytes();
        for (StoredSession session : sessions.values()) {
            freeBytes -= session.queue.plain.save(freeBytes);
        }
    }

    /** Ends expired sessions, and enforces the bounds. Must be called once a second. */
    void poll() {
        sessions.values().stream().filter(StoredSession::hasExpired).toList().forEach(StoredSession::discard);
        sessions.values().forEach(session -> session.queue.plain.poll());
        // A reader that has stopped must not keep the memory from the others.
        if (starved) {
            starved = false;
            sessions.values().forEach(session -> session.queue.dropCache());
        }
        if (store.exists()) {
            space.poll();
        }
    }
}
