package egoist.node.pubsub;

import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.LogSpace;
import egoist.node.pubsub.store.QueueTable;
import egoist.node.pubsub.store.SessionTable;
import egoist.node.pubsub.store.StoreHolder;
import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Enforces the limit on disk space that the queues of a node's persistent subscriptions share. A session that has no room
 * {@linkplain SessionBacklog falls behind}, and a local publisher of its topics is refused. Queued messages are discarded
 * only if they exceed the age limit. Thread-safe.
 */
final class SessionSpace {
    /** The queues are measured whenever {@code 1 / STEPS} of the space has been written. */
    private static final int STEPS = 32;

    private static final long TRIM_MILLIS = 60_000;

    private final StoredSessions owner;
    private final Subscriptions subscriptions;
    private final StoreLimits bounds;

    // Only the store's thread changes these three.
    private volatile Map<Long, Long> bySession = new ConcurrentHashMap<>();
    private volatile long usedBytes;
    private long unmeasuredBytes;

    private boolean hasLacked;

    private long trimmedMillis;

    SessionSpace(StoredSessions owner, StoreLimits bounds) {
        this.owner = owner;
        this.subscriptions = owner.subscriptions;
        this.bounds = bounds;
        this.trimmedMillis = owner.clock.steadyMillis() - TRIM_MILLIS;
    }

    /** Returns whether all the sessions that must not lose a durable message have room for it. */
    boolean hasRoom(String topic, long bytes) {
        return subscriptions.get(() -> {
            List<StoredSession> matching = owner.isEmpty() ? List.of() : subscriptions.sessions(topic);
            long cost = bytes + (matching.size() - 1) * Math.min(bytes, QueueTable.SHARED_BYTES);
            return matching.stream().allMatch(session -> admits(session, cost));
        });
    }

    /**
     * Returns whether a session has room for some more bytes. Needs the lock of the subscriptions.
     *
     * <p>A connected subscriber that keeps up has room even if others have filled the space. Such subscribers together
     * may exceed the limit by half.
     */
    boolean admits(StoredSession session, long bytes) {
        long own = bytesOf(session);
        boolean fits = LogSpace.fits(bytes, own, freeBytes())
                || (!session.isAway() && own < stepBytes() && LogSpace.fits(0, own, freeBytes() + bounds.bytes() / 2));
        hasLacked |= !fits;
        return fits;
    }

    long stepBytes() {
        return bounds.bytes() / STEPS;
    }

    /** Returns the part of the free space that messages with QoS 0 may take. They leave half of the store to the others. */
    long spareBytes(long freeBytes) {
        return freeBytes - bounds.bytes() / 2;
    }

    /** Needs the lock of the subscriptions. */
    long freeBytes() {
        return bounds.bytes() - usedBytes - owner.unwrittenBytes();
    }

    private long bytesOf(StoredSession session) {
        return bySession.getOrDefault(session.id, 0L) + session.queue.unwrittenBytes();
    }

    List<StoreHolder> holders() {
        return owner.all().stream().map(this::holder).toList();
    }

    StoreHolder holder(StoredSession session) {
        return new StoreHolder(
                session.isMqtt() ? StoreHolder.Kind.MQTT_CLIENT : StoreHolder.Kind.SESSION,
                session.shortName(),
                session.shortName(),
                bySession.getOrDefault(session.id, 0L),
                bounds.bytes());
    }

    /** Counts the bytes that were written for a session, on the store's thread. Other sessions may share them. */
    void addedTo(StoredSession session, long bytes) {
        bySession.merge(session.id, bytes, Long::sum);
    }

    /** Counts written bytes, on the store's thread. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // no other thread writes the field
    void added(long bytes) {
        usedBytes += bytes;
        unmeasuredBytes += bytes;
    }

    void trimIfGrown(Database database) throws SQLException, IOException {
        if (unmeasuredBytes > stepBytes()) {
            trim(database);
        }
    }

    /** Discards the messages that are too old, and measures the rest. */
    void trim(Database database) throws SQLException, IOException {
        long oldest = owner.clock.olderThan(bounds.age().toMillis());
        List<StoredSession> sessions = owner.all();
        for (StoredSession session : oldest == Long.MIN_VALUE ? List.<StoredSession>of() : sessions) {
            if (new QueueTable(database, session.id).hasOlder(oldest)) {
                session.queue.trim(database, oldest);
            }
        }
        measure(database);
    }

    void measure(Database database) throws SQLException, IOException {
        bySession = new ConcurrentHashMap<>(SessionTable.bytesOfEach(database));
        usedBytes = SessionTable.bytes(database);
        unmeasuredBytes = 0;
    }

    /** Must be called once a second, with the lock of the subscriptions. */
    void poll() {
        long now = owner.clock.steadyMillis();
        if (hasLacked || usedBytes >= bounds.bytes() / 2 || (now - trimmedMillis >= TRIM_MILLIS && usedBytes > 0)) {
            trimmedMillis = now;
            hasLacked = false;
            owner.store.write(this::trim, failure -> {}); // writes nothing unless it discards something
        }
    }
}
