package egoist.node.topic.internal;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The counters behind {@link egoist.node.topic.MessageTraffic}. Thread-safe. */
final class MessageCounters {
    final LongAdder published = new LongAdder();
    final LongAdder publishedBytes = new LongAdder();
    final LongAdder publishWaitNanos = new LongAdder();
    final LongAdder received = new LongAdder();
    final LongAdder receivedBytes = new LongAdder();
    final LongAdder missed = new LongAdder();
    final LongAdder bytesIn = new LongAdder();
    final LongAdder bytesOut = new LongAdder();
    final LongAdder chunksIn = new LongAdder();
    final LongAdder chunksOut = new LongAdder();
    final LongAdder duplicates = new LongAdder();
    final LongAdder requestsOut = new LongAdder();

    private final Map<String, LongAdder> dropped = new ConcurrentHashMap<>();
    private final Map<String, OfTopic> topics = new ConcurrentHashMap<>();

    record OfTopic(LongAdder published, LongAdder delivered, LongAdder refused) {}

    /** Returns the counters of a topic. Only this node's rules and publishers may name it, which bounds their number. */
    OfTopic topic(String name) {
        return topics.computeIfAbsent(name, key -> new OfTopic(new LongAdder(), new LongAdder(), new LongAdder()));
    }

    Set<String> topics() {
        return Set.copyOf(topics.keySet());
    }

    void dropped(String reason) {
        dropped.computeIfAbsent(reason, key -> new LongAdder()).increment();
    }

    Map<String, Long> dropped() {
        Map<String, Long> sums = new TreeMap<>();
        dropped.forEach((reason, count) -> sums.put(reason, count.sum()));
        return sums;
    }
}
