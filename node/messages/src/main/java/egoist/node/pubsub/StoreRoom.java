package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.RecentTopics;
import egoist.node.pubsub.store.LogSpace;
import egoist.node.pubsub.store.StoreConsumer;
import egoist.node.pubsub.store.StoreHolder;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node has the disk space to accept a new durable message from a local publisher. The message
 * needs room in the node's log, where it stays until other nodes have received it. It also needs room in the queue of
 * each matching persistent subscription on this node. Thread-safe.
 */
final class StoreRoom {
    /** The time in which receipts arrive and are counted. */
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long WAIT_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_TOPICS = 1024;

    final Recipients recipients;
    private final LogSpace log;
    private final StoredSessions sessions;
    private final PublishQueue queue;
    private final long maxBytes;

    /** The topics whose last message was refused. Guarded by the queue. */
    private final RecentTopics<String, Boolean> refused = new RecentTopics<>(MAX_TOPICS, topic -> 1, unused -> {});

    StoreRoom(Recipients recipients, LogSpace log, StoredSessions sessions, PublishQueue queue, long maxBytes) {
        this.recipients = recipients;
        this.log = log;
        this.sessions = sessions;
        this.queue = queue;
        this.maxBytes = maxBytes;
    }

    /** Makes the log keep what this node's own sessions lack of it. Must precede each write that may delete from the log. */
    void protectOwn(GlobalId self) {
        recipients.followOwn(sessions.claim(self, Long.MAX_VALUE, false));
    }

    List<StoreConsumer> members() {
        return recipients.consumers(maxBytes);
    }

    /**
     * Slows a publisher that is only ahead of the receipts, so that it is not refused. The caller holds the queue's lock.
     * Returns what is left of the timeout.
     */
    long await(Draft draft, long timeoutNanos) throws InterruptedException {
        long began = sessions.clock.steadyNanos();
        long waited = 0;
        while (waited < Math.min(timeoutNanos, WAIT_NANOS)
                && !Boolean.TRUE.equals(refused.get(draft.topic))
                && !hasRoom(draft.topic, draft.bytes() + queue.heldBytes())) {
            TimeUnit.NANOSECONDS.timedWait(queue, WAIT_STEP_NANOS);
            waited = sessions.clock.steadyNanos() - began;
        }
        return timeoutNanos - waited;
    }

    private boolean hasRoom(String topic, long bytes) {
        return log.hasRoom(topic, bytes) && sessions.space.hasRoom(topic, bytes);
    }

    /** Returns why a message cannot be stored, or null if it can. */
    Draft.@Nullable StoreFull refusal(Draft draft) {
        boolean inLog = log.hasRoom(draft.topic, draft.bytes());
        boolean fits = inLog && sessions.space.hasRoom(draft.topic, draft.bytes());
        synchronized (queue) {
            if (!fits || refused.get(draft.topic) != null) {
                refused.put(draft.topic, !fits);
            }
        }
        if (fits) {
            return null;
        }
        return new Draft.StoreFull("the store has no room for a durable message on '" + draft.topic + "'"
                + (inLog ? sessions.space.holders().stream() : memberHolders())
                        .filter(holder -> holder.bytes() > 0)
                        .max(Comparator.comparingLong(StoreHolder::bytes))
                        .map(holder -> ": " + holder.text())
                        .orElse("; see 'egoist node consumers', or raise messages.store-size"));
    }

    private Stream<StoreHolder> memberHolders() {
        return members().stream().map(StoreConsumer::holder);
    }

    /** Returns the members and sessions that each hold back at least half of their part of the store. */
    List<StoreHolder> largeHolders() {
        return Stream.concat(log.isHalfFull() ? memberHolders() : Stream.empty(), sessions.space.holders().stream())
                .filter(holder -> holder.bytes() >= maxBytes / 2)
                .toList();
    }
}
