package egoist.node.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.mqtt.Rejection.Reason;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.message.Will;
import egoist.node.pubsub.store.NotStored;
import egoist.node.pubsub.store.StoreHolder;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages all client sessions of a node's MQTT server, by client id. It gives each session to one connection at a time,
 * and disconnects the earlier connection when a client connects again. It also ends expired sessions, and publishes a
 * client's last will when that is due. This class is thread-safe.
 *
 * <p>A persistent session takes one of the <em>places</em> that {@code mqtt.sessions} allows when it first subscribes. A
 * client that only publishes needs none, so other clients cannot lock it out.
 */
final class Sessions {
    private final ServerContext context;
    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private final Map<String, Entry> entries = new HashMap<>();

    @GuardedBy("this")
    private boolean restored;

    private static final class Entry {
        private final MqttSession session;
        private @Nullable Owner owner;
        private @Nullable Will will;
        private boolean hasPlace;
        private long willDelaySeconds;
        private long leftNanos;

        /** When the client closed its connection or fell silent. */
        private long heardNanos;

        private Entry(MqttSession session, long nowNanos) {
            this.session = session;
            this.leftNanos = nowNanos;
        }
    }

    /** The connection that has a session. */
    interface Owner {
        /** Ends the connection, and waits until it has released the session. */
        void displace() throws InterruptedException;
    }

    record Claim(MqttSession session, boolean resumed) {}

    Sessions(ServerContext context) {
        this.context = context;
    }

    /** Takes over the stored sessions. Their expiry starts again, because their clients could not connect meanwhile. */
    synchronized void restore() {
        if (restored || context.topics.awaitsStore()) {
            return;
        }
        restored = true;
        for (String id : SessionStore.clientIds(context.topics)) {
            try {
                if (entries.containsKey(id)) { // it has had a clean start while the store was not readable
                    new SessionStore(context.topics, id, true).discard();
                } else {
                    Entry entry = open(id, true);
                    entry.hasPlace = entry.session.needsPlace();
                }
            } catch (Rejection e) {
                context.warn("session", id, "its session was not restored: " + e.text());
            }
        }
    }

    String newClientId() {
        return "egoist" + Long.toHexString(random.nextLong());
    }

    /**
     * Gives a session to a connection, after an earlier connection with the same client id has ended (MQTT-3.1.4-2).
     */
    Claim claim(String id, ConnectRequest request, Owner owner) throws Rejection, InterruptedException {
        try {
            context.topics.requireSetUp();
        } catch (IllegalStateException e) {
            throw new Rejection(Reason.STOPPING, e.getMessage());
        }
        while (true) {
            Owner earlier;
            synchronized (this) {
                context.requireOpen();
                restore();
                Entry entry = entries.get(id);
                earlier = entry == null ? null : entry.owner;
                if (earlier == null) {
                    Rejection.require(hasConnectionRoom(), Reason.LIMIT, connectionLimit());
                    Entry taken = entry == null || request.cleanStart() || entry.session.store.hasEnded()
                            ? create(id, request.expirySeconds() > 0)
                            : resume(entry, request.expirySeconds());
                    replaceWill(taken, request);
                    taken.owner = owner;
                    taken.session.expireAfter(request.expirySeconds());
                    return new Claim(taken.session, taken.equals(entry));
                }
            }
            earlier.displace();
        }
    }

    @GuardedBy("this")
    private boolean hasConnectionRoom() {
        int limit = context.settings.clients();
        return entries.size() < limit || connected() < limit;
    }

    private String connectionLimit() {
        return "mqtt.clients allows only " + context.settings.clients() + " connected clients; raise it";
    }

    private Entry resume(Entry entry, long expirySeconds) throws Rejection {
        if (entry.session.store.needsSync() || entry.session.expirySeconds() != expirySeconds) {
            requireWritable();
        }
        return entry;
    }

    @GuardedBy("this")
    private Entry create(String id, boolean persistent) throws Rejection {
        Entry replaced = entries.get(id);
        if (persistent || replaced != null || context.topics.isEnding(NodeTopics.MQTT_SESSIONS + id)) {
            requireWritable();
        }
        boolean hadPlace = replaced != null && holdsPlace(replaced);
        if (replaced != null) {
            remove(replaced);
        }
        if (persistent) {
            limitSessionsWithoutPlace();
        }
        Entry created = open(id, persistent);
        created.hasPlace = persistent && hadPlace;
        return created;
    }

    private void requireWritable() throws Rejection {
        try {
            context.topics.store().requireWritable();
        } catch (NotStored e) {
            throw new Rejection(Reason.NOT_STORED, e.getMessage());
        }
    }

    /**
     * Bounds the memory that clients with random ids take. Sessions with a delayed will or an unfinished QoS 2 exchange
     * go last, because the others lose nothing.
     */
    @GuardedBy("this")
    private void limitSessionsWithoutPlace() {
        List<Entry> placeless =
                absent().stream().filter(entry -> !holdsPlace(entry)).toList();
        if (placeless.size() >= context.settings.sessions()) {
            remove(Collections.min(
                    placeless,
                    Comparator.comparing((Entry entry) -> entry.will != null || !entry.session.published.isEmpty())
                            .thenComparingLong(entry -> entry.leftNanos)));
        }
    }

    /** Gives a persistent session its place, before it subscribes. */
    synchronized void requirePlace(MqttSession session) throws Rejection {
        Entry entry = entry(session);
        if (!entry.hasPlace && session.expirySeconds() > 0) {
            Rejection.require(hasFreePlace(), Reason.LIMIT, sessionLimit());
            entry.hasPlace = true;
        }
    }

    private static boolean holdsPlace(Entry entry) {
        return entry.hasPlace && !entry.session.store.hasEnded();
    }

    @GuardedBy("this")
    private boolean hasFreePlace() {
        return entries.values().stream().filter(Sessions::holdsPlace).count() < context.settings.sessions();
    }

    private String sessionLimit() {
        return "mqtt.sessions allows only " + context.settings.sessions()
                + " persistent sessions with subscriptions; raise it, or " + StoreHolder.END_SOME;
    }

    /** Returns a text for each limit that would refuse a further client. */
    synchronized List<String> reachedLimits() {
        return Stream.of(hasConnectionRoom() ? "" : connectionLimit(), hasFreePlace() ? "" : sessionLimit())
                .filter(text -> !text.isEmpty())
                .toList();
    }

    @GuardedBy("this")
    private Entry open(String id, boolean persistent) throws Rejection {
        SessionStore store = null;
        try {
            store = new SessionStore(context.topics, id, persistent);
            Entry entry = new Entry(new MqttSession(id, store, context), context.nanoClock.getAsLong());
            entries.put(id, entry);
            return entry;
        } catch (IllegalStateException e) {
            if (store != null) {
                store.discard();
            }
            throw new Rejection(Reason.LIMIT, e.getMessage());
        }
    }

    /** Registers the client's will with the node, so that the other members deliver it if this machine fails. */
    private void replaceWill(Entry entry, ConnectRequest request) throws Rejection {
        cancelWill(entry); // MQTT 5, statement 3.1.3-9
        MqttPublication will = request.will();
        if (will != null) {
            entry.willDelaySeconds = request.willDelaySeconds();
            Duration delay = Duration.ofSeconds(Math.min(entry.willDelaySeconds, limit(request.expirySeconds())));
            try {
                entry.will = context.topics.will(
                        entry.session.clientId(), will.from(entry.session.tag()).draft(context.topics), delay);
            } catch (IllegalArgumentException | IllegalStateException e) {
                throw new Rejection(Reason.LIMIT, e.getMessage());
            }
        }
    }

    /** Applies a client's DISCONNECT. */
    synchronized void disconnected(MqttSession session, boolean keepWill, long expirySeconds) {
        if (!keepWill) {
            cancelWill(entry(session));
        }
        session.expireAfter(expirySeconds);
    }

    /**
     * Ends a connection's ownership. The will precedes all messages of the next connection.
     *
     * @param silentNanos the silence for which the connection was ended, or 0
     */
    synchronized void release(MqttSession session, long silentNanos) {
        Entry entry = entry(session);
        session.detach();
        entry.owner = null;
        entry.hasPlace &= session.needsPlace();
        entry.leftNanos = context.nanoClock.getAsLong();
        entry.heardNanos = entry.leftNanos - silentNanos;
        if (session.expirySeconds() == 0) {
            remove(entry);
        } else if (entry.willDelaySeconds == 0) {
            publishWill(entry);
        }
    }

    @GuardedBy("this")
    private Entry entry(MqttSession owned) {
        return Objects.requireNonNull(entries.get(owned.clientId()));
    }

    /** Publishes the delayed wills and ends the sessions whose time has come. */
    synchronized void expire() {
        restore();
        long now = context.nanoClock.getAsLong();
        for (Entry entry : absent()) {
            long away = TimeUnit.NANOSECONDS.toSeconds(now - entry.leftNanos);
            if (entry.session.store.hasEnded()) {
                remove(entry);
            } else if (away >= limit(entry.session.expirySeconds())) {
                abandon(entry);
            } else if (away >= entry.willDelaySeconds) {
                publishWill(entry);
            }
        }
    }

    @GuardedBy("this")
    private List<Entry> absent() {
        return entries.values().stream().filter(entry -> entry.owner == null).toList();
    }

    private long limit(long expirySeconds) {
        return Math.min(expirySeconds, context.settings.sessionExpiry().toSeconds());
    }

    synchronized void publishAllWills() {
        entries.values().forEach(this::publishWill);
    }

    /** Leaves the stored sessions to the node, and ends the others. Their connections must have ended. */
    synchronized void close() {
        for (Entry entry : absent()) {
            if (entry.session.store.isStored()) {
                entries.remove(entry.session.clientId());
                entry.session.store.keep(Duration.ofSeconds(limit(entry.session.expirySeconds())));
            } else {
                abandon(entry);
            }
        }
    }

    /** Ends a session that its client has not given up. */
    @GuardedBy("this")
    private void abandon(Entry entry) {
        if (entry.session.holdsMessages()) {
            context.warn("session", entry.session.clientId(), "its session has ended with undelivered messages");
        }
        remove(entry);
    }

    @GuardedBy("this")
    private void remove(Entry entry) {
        entries.remove(entry.session.clientId());
        entry.session.store.discard();
        publishWill(entry);
    }

    private void publishWill(Entry entry) {
        if (entry.will != null) {
            entry.will.publish(
                    Duration.ofNanos(entry.owner != null ? 0 : context.nanoClock.getAsLong() - entry.heardNanos));
            entry.will = null;
        }
    }

    private static void cancelWill(Entry entry) {
        if (entry.will != null) {
            entry.will.cancel();
            entry.will = null;
        }
    }

    synchronized List<MqttSession> all() {
        return entries.values().stream().map(entry -> entry.session).toList();
    }

    synchronized int connected() {
        return entries.size() - absent().size();
    }
}
