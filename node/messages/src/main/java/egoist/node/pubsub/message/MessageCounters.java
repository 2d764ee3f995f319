package egoist.node.pubsub.message;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the messages, chunks and bytes that a node publishes, receives, forwards and drops. Applications read a
 * snapshot of these counters as {@code MessageTraffic}. Thread-safe.
 */
public final class MessageCounters {
    private static final int MAX_UNLISTED = 1024;

    public final LongAdder published = new LongAdder();
    public final LongAdder publishedBytes = new LongAdder();
    public final LongAdder publishWaitNanos = new LongAdder();
    public final LongAdder received = new LongAdder();
    public final LongAdder receivedBytes = new LongAdder();
    public final LongAdder missed = new LongAdder();
    public final LongAdder bytesIn = new LongAdder();
    public final LongAdder bytesOut = new LongAdder();
    public final LongAdder chunksIn = new LongAdder();
    public final LongAdder chunksOut = new LongAdder();
    public final LongAdder duplicates = new LongAdder();
    public final LongAdder requestsOut = new LongAdder();

    private final Map<String, LongAdder> dropped = new ConcurrentHashMap<>();
    /**
     * The number of messages that this node has published on each recent topic that its setting {@code topics} does not
     * list.
     */
    private final RecentTopics<String, Long> unlisted = new RecentTopics<>(MAX_UNLISTED, topic -> 1, count -> {});

    public synchronized void publishedUnlisted(String topic) {
        unlisted.put(topic, Objects.requireNonNullElse(unlisted.get(topic), 0L) + 1);
    }

    public synchronized Map<String, Long> unlisted() {
        return unlisted.copy();
    }

    public void dropped(String reason) {
        dropped.computeIfAbsent(reason, key -> new LongAdder()).increment();
    }

    public Map<String, Long> dropped() {
        Map<String, Long> sums = new TreeMap<>();
        dropped.forEach((reason, count) -> sums.put(reason, count.sum()));
        return sums;
    }
}
