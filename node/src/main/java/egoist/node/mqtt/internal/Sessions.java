package egoist.node.mqtt.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.mqtt.internal.Rejection.Reason;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The sessions of a server: which connection owns each, when it expires, and when its will is due. Thread-safe. */
final class Sessions {
    /** How long wills wait for a node whose publishers are being slowed. */
    private static final Duration WILL_TIMEOUT = Duration.ofSeconds(10);

    private final ServerContext context;
    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private final Map<String, Entry> entries = new HashMap<>();

    private static final class Entry {
        private final Session session;
        private @Nullable Owner owner;
        private @Nullable Publication will;
        private long willDelaySeconds;
        private long expirySeconds;
        private long leftNanos;

        private Entry(Session session) {
            this.session = session;
        }
    }

    /** The connection that has a session. */
    interface Owner {
        /** Ends the connection, and waits until it has released the session. */
        void displace() throws InterruptedException;
    }

    record Claim(Session session, boolean resumed) {}

    private record Will(String clientId, Publication message) {}

    Sessions(ServerContext context) {
        this.context = context;
    }

    /** Gives a session to a connection, after an earlier connection with the same client id has ended (MQTT-3.1.4-2). */
    Claim claim(ConnectRequest request, Owner owner) throws Rejection, InterruptedException {
        String id = request.clientId().isEmpty() ? "egoist" + Long.toHexString(random.nextLong()) : request.clientId();
        List<Will> due = new ArrayList<>();
        try {
            while (true) {
                Owner earlier;
                synchronized (this) {
                    Entry entry = entries.get(id);
                    earlier = entry == null ? null : entry.owner;
                    if (earlier == null) {
                        Entry taken = entry == null || request.cleanStart() ? create(id, due) : entry;
                        taken.owner = owner;
                        taken.will =
                                request.will() == null ? null : request.will().from(taken.session.tag());
                        taken.willDelaySeconds = request.willDelaySeconds();
                        taken.expirySeconds = request.expirySeconds();
                        return new Claim(taken.session, taken.equals(entry));
                    }
                }
                earlier.displace();
            }
        } finally {
            publish(due, WILL_TIMEOUT);
        }
    }

    @GuardedBy("this")
    private Entry create(String id, List<Will> due) throws Rejection {
        context.requireOpen();
        int limit = context.settings.clients();
        Entry replaced = entries.get(id);
        if (replaced == null && entries.size() >= limit) {
            long now = context.nanoClock.getAsLong();
            replaced = entries.values().stream()
                    .filter(entry -> entry.owner == null)
                    .max(Comparator.comparingLong(entry -> now - entry.leftNanos))
                    .orElseThrow(() -> new Rejection(Reason.LIMIT, "mqtt.clients allows only " + limit + " clients"));
            context.warn(
                    "session",
                    replaced.session.clientId(),
                    "its session was discarded, because mqtt.clients allows only " + limit);
        }
        if (replaced != null) {
            remove(replaced, due);
        }
        try {
            Entry entry = new Entry(new Session(id, context));
            entries.put(id, entry);
            return entry;
        } catch (IllegalStateException e) {
            throw new Rejection(Reason.LIMIT, e.getMessage());
        }
    }

    /** Applies a client's DISCONNECT. */
    synchronized void disconnected(Session session, boolean keepWill, long expirySeconds) {
        Entry entry = entry(session);
        entry.will = keepWill ? entry.will : null;
        entry.expirySeconds = expirySeconds;
    }

    /** Ends a connection's ownership. The will comes first, so that it precedes all messages of the next connection. */
    void release(Session session) {
        List<Will> due = new ArrayList<>();
        Entry entry;
        synchronized (this) {
            entry = entry(session);
            if (entry.willDelaySeconds == 0 || entry.expirySeconds == 0) {
                takeWill(entry, due);
            }
        }
        publish(due, WILL_TIMEOUT);
        synchronized (this) {
            session.detach();
            entry.owner = null;
            entry.leftNanos = context.nanoClock.getAsLong();
            if (entry.expirySeconds == 0 && !context.leaving) {
                remove(entry, due);
            }
        }
    }

    @GuardedBy("this")
    private Entry entry(Session owned) {
        return Objects.requireNonNull(entries.get(owned.clientId()));
    }

    /** Publishes the delayed wills and ends the sessions whose time has come. */
    void expire() {
        List<Will> due = new ArrayList<>();
        synchronized (this) {
            long now = context.nanoClock.getAsLong();
            for (Entry entry :
                    entries.values().stream().filter(one -> one.owner == null).toList()) {
                long away = TimeUnit.NANOSECONDS.toSeconds(now - entry.leftNanos);
                if (away
                        >= Math.min(
                                entry.expirySeconds,
                                context.settings.sessionExpiry().toSeconds())) {
                    entry.session.abandon();
                    remove(entry, due);
                } else if (away >= entry.willDelaySeconds) {
                    takeWill(entry, due);
                }
            }
        }
        publish(due, WILL_TIMEOUT);
    }

    void publishAllWills(Duration timeout) {
        List<Will> due = new ArrayList<>();
        synchronized (this) {
            entries.values().forEach(entry -> takeWill(entry, due));
        }
        publish(due, timeout);
    }

    @GuardedBy("this")
    private void remove(Entry entry, List<Will> due) {
        entries.remove(entry.session.clientId());
        entry.session.close();
        takeWill(entry, due);
    }

    private static void takeWill(Entry entry, List<Will> due) {
        if (entry.will != null) {
            due.add(new Will(entry.session.clientId(), entry.will));
            entry.will = null;
        }
    }

    private void publish(List<Will> wills, Duration timeout) {
        long began = context.nanoClock.getAsLong();
        for (Will will : wills) {
            try {
                Duration left = timeout.minusNanos(context.nanoClock.getAsLong() - began);
                Rejection.require(
                        will.message.publish(context.topics, left), Reason.LIMIT, "the node is at its rate limit");
            } catch (Rejection e) {
                context.warn("will", will.clientId, "its will was not published: " + e.text());
            } catch (InterruptedException e) {
                context.warn("will", will.clientId, "its will was not published: the listener is closing");
                Thread.currentThread().interrupt();
            }
        }
    }

    synchronized List<Session> all() {
        return entries.values().stream().map(entry -> entry.session).toList();
    }

    synchronized int connected() {
        return (int)
                entries.values().stream().filter(entry -> entry.owner != null).count();
    }
}
