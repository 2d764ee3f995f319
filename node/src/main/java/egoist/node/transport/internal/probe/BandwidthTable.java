package egoist.node.transport.internal.probe;

import egoist.node.transport.internal.TokenBucket;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Holds the measured bandwidth to each member, and decides when to measure it again. It does no I/O, and is thread-safe.
 *
 * <p>A measurement costs the time for which its packets occupy their path. No path is wider than the node's own line,
 * so a limit on that time also limits the share of the line. All members get equal parts of it, so that a narrow one
 * neither delays the others nor receives more than that share from all nodes together.
 */
final class BandwidthTable {
    /** Leaves room within 2 % for pings, reports and overestimated lines. */
    private static final double SHARE = 0.015;
    /** The time that may be spent at once, so that a new node soon has costs to choose from. */
    private static final double BURST_NANOS = 10e9;
    /** Per member, the longest random delay, which keeps all nodes from measuring a newcomer at once. */
    private static final long SPREAD_NANOS = 250_000_000;

    private static final long MAX_SPREAD_NANOS = 10_000_000_000L;
    private static final int SAMPLES = 3;

    private final LongSupplier clock;
    private final RandomGenerator random;
    private final TokenBucket budget;
    private final Map<Integer, Path> paths = new HashMap<>();

    /** The state of the path to one member. */
    static final class Path {
        final int member;
        private final Deque<Integer> samples = new ArrayDeque<>();
        private int lineKbps = BandwidthSearch.ASSUMED_KBPS;
        private int attempts;
        private boolean waiting;
        private long startNanos;
        private long answeredNanos;
        private long measuredNanos;
        private long paidNanos;

        private Path(int member, long now) {
            this.member = member;
            this.measuredNanos = now;
            this.paidNanos = now;
        }

        BandwidthSearch search() {
            return new BandwidthSearch(lineKbps);
        }
    }

    BandwidthTable(LongSupplier clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
        this.budget = new TokenBucket(SHARE * 1e9, BURST_NANOS, clock);
    }

    /** Notes that a member has answered a ping, and schedules a measurement if the earlier ones are paid for. */
    synchronized void answered(int member) {
        long now = clock.getAsLong();
        Path path = paths.computeIfAbsent(member, id -> new Path(id, now));
        path.answeredNanos = now;
        // The first measurement competes with the traffic of joining, so the second one is paid for later.
        if (!path.waiting && (path.attempts == 1 || now - path.paidNanos >= 0)) {
            path.waiting = true;
            path.startNanos = now + random.nextLong(Math.min(SPREAD_NANOS * paths.size(), MAX_SPREAD_NANOS));
        }
    }

    /** Returns the path to measure now, if any. New members come first. */
    synchronized Optional<Path> next() {
        long now = clock.getAsLong();
        return !budget.has(0)
                ? Optional.empty()
                : paths.values().stream()
                        .filter(path -> path.waiting && now - path.startNanos >= 0)
                        .min(Comparator.comparing((Path path) -> path.attempts > 0)
                                .thenComparingLong(path -> path.startNanos - now));
    }

    /** Records a measurement, even a failed one, and the number of packets that it took. */
    synchronized void measured(Path path, BandwidthSearch search, int packets) {
        if (search.availableKbps() > 0) {
            path.lineKbps = search.lineKbps();
            path.samples.addLast(search.availableKbps());
            if (path.samples.size() > SAMPLES) {
                path.samples.removeFirst();
            }
        } else {
            path.lineKbps = Math.min(path.lineKbps, BandwidthSearch.ASSUMED_KBPS);
        }
        long now = clock.getAsLong();
        long costNanos = packets * Train.KBPS_NANOS / path.lineKbps;
        long members = paths.values().stream()
                .filter(other -> other.answeredNanos - path.measuredNanos >= 0)
                .count();
        budget.takeMillis((double) costNanos);
        path.paidNanos = now + Math.max(0, path.paidNanos - now) + (long) (costNanos / SHARE * members);
        path.measuredNanos = now;
        path.waiting = false;
        path.attempts++;
    }

    /** Returns the median of the latest measurements, the higher one of two, or 0 if there is none. */
    synchronized int kbps(int member) {
        Path path = paths.get(member);
        return path == null || path.samples.isEmpty()
                ? 0
                : path.samples.stream().sorted().toList().get(path.samples.size() / 2);
    }

    synchronized void forget(int member) {
        paths.remove(member);
    }
}
