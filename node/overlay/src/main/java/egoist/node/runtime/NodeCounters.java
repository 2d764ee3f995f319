package egoist.node.runtime;

import egoist.node.view.Traffic;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts a node's network activity for its status and its Prometheus metrics: the bytes sent and received for each type
 * of message, the TLS handshakes by their result, and the rejected inputs by their reason. The names of the types,
 * results and reasons come from small fixed sets, so they are safe to use as metric labels. This class is thread-safe.
 */
public final class NodeCounters {
    private final ConcurrentHashMap<String, LongAdder> rejected = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, LongAdder> sent = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, LongAdder> received = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, LongAdder> handshakes = new ConcurrentHashMap<>();

    /** Counts an input that was rejected for that reason. */
    public void rejected(String reason) {
        add(rejected, reason, 1);
    }

    /** Counts the bytes of a sent message of that kind, excluding TCP and UDP headers. */
    public void sent(String kind, long bytes) {
        add(sent, kind, bytes);
    }

    public void received(String kind, long bytes) {
        add(received, kind, bytes);
    }

    /** Counts a TLS handshake with that result. */
    public void handshake(String result) {
        add(handshakes, result, 1);
    }

    /** Returns the current totals. The counters are not read atomically. */
    public Traffic traffic(int connections) {
        return new Traffic(sums(rejected), sums(received), sums(sent), sums(handshakes), connections);
    }

    private static void add(ConcurrentHashMap<String, LongAdder> counts, String name, long amount) {
        counts.computeIfAbsent(name, key -> new LongAdder()).add(amount);
    }

    private static Map<String, Long> sums(Map<String, LongAdder> counts) {
        Map<String, Long> sums = new TreeMap<>();
        counts.forEach((name, adder) -> sums.put(name, adder.sum()));
        return sums;
    }
}
