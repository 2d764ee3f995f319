package egoist.node.transport.link;

import egoist.node.identity.GlobalId;
import egoist.node.view.NodeProblem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Warns the operator if the publish/subscribe connections to a neighbour repeatedly open and then time out. The usual
 * cause is a network that drops only large packets, because of a wrong MTU. The small keep-alives still pass on such a
 * network, so the link itself looks healthy. Thread-safe.
 */
public final class MessageStalls {
    /** A crash or a short outage stalls all connections at once, so the stalls must be both several and spread out. */
    private static final int MIN_STALLS = 3;

    private static final long MIN_SPAN_NANOS = 30_000_000_000L;

    /** Two minutes can pass between two attempts to fetch a durable message. */
    private static final long FORGET_NANOS = 150_000_000_000L;

    private final LongSupplier nanoClock;
    private final Map<GlobalId, Series> byNeighbour = new TreeMap<>();

    private record Series(Instant since, long firstNanos, long lastNanos, int stalls) {}

    public MessageStalls(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    public synchronized void stalled(GlobalId neighbour, Instant time) {
        long now = nanoClock.getAsLong();
        byNeighbour.merge(
                neighbour,
                new Series(time.truncatedTo(ChronoUnit.SECONDS), now, now, 1),
                (old, unused) -> new Series(old.since, old.firstNanos, now, old.stalls + 1));
    }

    /** Ends a neighbour's series of stalls, because a connection with it works. */
    public synchronized void works(GlobalId neighbour) {
        byNeighbour.remove(neighbour);
    }

    /** Returns the current warnings. Forgets the neighbours that links do not reach, which are reported as lost. */
    public synchronized List<NodeProblem> poll(Predicate<GlobalId> reached, Function<GlobalId, String> names) {
        long now = nanoClock.getAsLong();
        byNeighbour.keySet().removeIf(reached.negate());
        byNeighbour.values().removeIf(series -> now - series.lastNanos > FORGET_NANOS);
        List<NodeProblem> problems = new ArrayList<>();
        byNeighbour.forEach((neighbour, series) -> {
            if (series.stalls >= MIN_STALLS && series.lastNanos - series.firstNanos >= MIN_SPAN_NANOS) {
                problems.add(
                        NodeProblem.warning(
                                NodeProblem.Cause.NETWORK,
                                "connections for messages with " + names.apply(neighbour)
                                        + " have kept timing out since "
                                        + series.since
                                        + ", although links reach it; the network probably drops large packets, so check its MTU"));
            }
        });
        return problems;
    }
}
