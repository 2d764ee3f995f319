package egoist.node.transport.probe;

import egoist.node.identity.GlobalId;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Measures the rate at which this node sends application data to each member over TCP. Measurements of available
 * bandwidth use it to account for the node's own traffic. Thread-safe.
 */
public final class SentRates {
    /** Long enough to even out the bursts in which a socket's buffer takes data. */
    private static final int SECONDS = 3;

    private final LongSupplier clock;
    private final NavigableMap<Long, Map<GlobalId, Long>> bytesBySecond = new TreeMap<>();
    private volatile boolean enabled;

    public SentRates(LongSupplier clock) {
        this.clock = clock;
    }

    /** Counts the connections that open from now on. Only the metric bandwidth needs this. */
    void enable() {
        enabled = true;
    }

    /** Returns the stream to use for the output of a connection to a member. */
    public OutputStream counted(OutputStream connection, GlobalId member) {
        if (!enabled) {
            return connection;
        }
        return new FilterOutputStream(connection) {
            @Override
            public void write(byte[] data, int offset, int length) throws IOException {
                out.write(data, offset, length);
                add(member, length);
            }
        };
    }

    private synchronized void add(GlobalId member, long bytes) {
        long now = second();
        bytesBySecond.computeIfAbsent(now, key -> new HashMap<>()).merge(member, bytes, Long::sum);
        bytesBySecond.headMap(now - SECONDS).clear();
    }

    /** Returns the mean rate of the last whole seconds. */
    synchronized long kbps(GlobalId member) {
        long now = second();
        long bytes = bytesBySecond.subMap(now - SECONDS, now).values().stream()
                .mapToLong(sent -> sent.getOrDefault(member, 0L))
                .sum();
        return bytes * Byte.SIZE / SECONDS / 1000;
    }

    private long second() {
        return Math.floorDiv(clock.getAsLong(), 1_000_000_000L);
    }
}
