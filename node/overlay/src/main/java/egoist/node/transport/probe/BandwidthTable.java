package egoist.node.transport.probe;

import egoist.node.runtime.TokenBucket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Holds the measured bandwidth from this node to each member, and decides when to measure it again. It does no I/O, and
 * is thread-safe.
 *
 * <p>Measuring uses bandwidth, so a budget limits the share of time for which probes occupy this node's uplink. Each
 * member gets an equal share of that time. A probe to a member with a slow connection takes longer, so such a member is
 * measured less often, and is not overloaded even if all nodes measure it. A member cannot become a neighbour until it
 * has been measured once, so first measurements have a second budget of the same size, and need not wait for the main
 * one.
 *
 * <p>A surprising result is measured again at once. If the bandwidth to one member has really fallen, two other members
 * are measured too. If their bandwidth has also fallen, this node's own uplink is the likely cause, and the estimates
 * for all remaining members are capped at the new rate.
 */
final class BandwidthTable {
    /** Leaves room within 2 % for pings, reports and overestimated lines. */
    private static final double SHARE = 0.015;
    /**
     * The uplink time that may be spent at once, so that a new node soon has costs to choose from. It covers about 30
     * new members at 5 Mbit/s.
     */
    private static final double BURST_NANOS = 10e9;
    /** Per member, the longest random delay, which keeps all nodes from measuring a newcomer at once. */
    private static final long SPREAD_NANOS = 250_000_000;

    private static final long MAX_SPREAD_NANOS = 10_000_000_000L;
    /** The longest random pause before a confirmation, which separates two nodes whose trains have collided. */
    private static final long PAUSE_NANOS = 1_000_000_000;
    /** A reading and its confirmation may share a disturbance, such as joining, so another follows after this time. */
    private static final long RECHECK_NANOS = 30_000_000_000L;
    /** A member counts as active for at least this long after it has answered a ping. */
    private static final long ACTIVE_NANOS = 60_000_000_000L;
    /** The number of paths that must fall in a row before the others get a ceiling. */
    private static final int FALLS_FOR_CEILING = 3;
    /**
     * The number of measurements by which a round may overdraw the budget. A round is a measurement with the urgent
     * ones that it causes. A round is charged only when it ends, because its time is calculated from the new estimates.
     */
    private static final int MAX_ROUND = 6;

    /** The most that one measurement takes from the second budget, so that a few narrow members cannot use it up. */
    private static final double MAX_NEWCOMER_NANOS = 1e9;

    private final LongSupplier clock;
    private final RandomGenerator random;
    private final TokenBucket budget;
    private final TokenBucket newcomerBudget;
    private final Map<Integer, Path> paths = new HashMap<>();
    private final List<Charge> round = new ArrayList<>();
    /** The paths whose rates have just fallen, one after the other. */
    private final List<Path> fallen = new ArrayList<>();

    /** The bandwidth of the node's own line at the last charge. */
    private int chargedKbps;

    private record Charge(Path path, int packets) {}

    /** The measurement for which a path waits, in the order of priority. */
    private enum Need {
        URGENT,
        FIRST,
        SECOND,
        REGULAR,
        NONE
    }

    /** The state of the path to one member. */
    static final class Path {
        final int member;
        private final BandwidthEstimate estimate = new BandwidthEstimate();
        private Need need = Need.NONE;
        /** The number of measurements in the current series, which is a reading with its confirmations. */
        private int attempts;
        /** The estimate before that series. */
        private int previousKbps;

        private boolean tried;
        private boolean recheck;
        private long startNanos;
        private long answeredNanos;
        private long measuredNanos;
        private long paidNanos;

        private Path(int member, long now) {
            this.member = member;
            this.measuredNanos = now;
            this.paidNanos = now;
        }

        private void schedule(Need next, long nanos) {
            need = next;
            startNanos = nanos;
        }
    }

    BandwidthTable(LongSupplier clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
        this.budget = new TokenBucket(SHARE * 1e9, BURST_NANOS, clock);
        this.newcomerBudget = new TokenBucket(SHARE * 1e9, BURST_NANOS, clock);
    }

    /** Notes that a member has answered a ping, and schedules a measurement if one is due. */
    synchronized void answered(int member) {
        long now = clock.getAsLong();
        Path path = paths.computeIfAbsent(member, id -> new Path(id, now));
        path.answeredNanos = now;
        boolean due = now - path.paidNanos >= 0 || (path.recheck && now - path.measuredNanos >= RECHECK_NANOS);
        if (path.need == Need.NONE && due) {
            long spread = Math.min(SPREAD_NANOS * paths.size(), MAX_SPREAD_NANOS);
            path.schedule(path.tried ? Need.REGULAR : Need.FIRST, now + random.nextLong(spread));
        }
    }

    /** Returns the path to measure now, if any. Others wait for the end of a round, as their trains may be too large. */
    synchronized Optional<Path> next() {
        long now = clock.getAsLong();
        boolean urgent = waiting(Need.URGENT).findAny().isPresent();
        Predicate<Path> allowed = budget.has(0)
                ? path -> !urgent || path.need == Need.URGENT
                : path -> path.estimate.kbps() == 0 && newcomerBudget.has(0);
        return paths.values().stream()
                .filter(path -> path.need != Need.NONE && now - path.startNanos >= 0)
                .filter(allowed)
                .min(Comparator.comparing((Path path) -> path.need).thenComparingLong(path -> path.startNanos - now));
    }

    private Stream<Path> waiting(Need need) {
        return paths.values().stream().filter(path -> path.need == need);
    }

    /**
     * Begins a measurement. If other paths have just fallen, it starts with a small train, in case this path has fallen
     * too.
     */
    synchronized BandwidthSearch search(Path path) {
        return new BandwidthSearch(fallen.stream()
                .mapToInt(other -> other.estimate.lineKbps())
                .reduce(path.estimate.lineKbps(), Math::min));
    }

    /**
     * Records a measurement, even a failed one, and the number of packets that it took.
     *
     * @return the members whose estimates have changed
     */
    synchronized List<Integer> measured(Path path, BandwidthSearch search, int packets) {
        long now = clock.getAsLong();
        long activeNanos = Math.max(now - path.measuredNanos, ACTIVE_NANOS);
        List<Path> active = paths.values().stream()
                .filter(other -> now - other.answeredNanos <= activeNanos)
                .toList();
        Map<Integer, Integer> before = new HashMap<>();
        paths.forEach((member, other) -> before.put(member, other.estimate.kbps()));
        if (path.attempts++ == 0) {
            path.previousKbps = path.estimate.kbps();
        }
        boolean doubtful = path.estimate.add(
                search, fallen.isEmpty() ? 0 : fallen.get(0).estimate.kbps());
        paths.values().forEach(other -> other.estimate.liftCeilingBelow(search.availableKbps()));
        if (before.getOrDefault(path.member, 0) == 0) {
            chargeNewcomer(path, packets, medianKbps(active));
        }
        if (doubtful && path.attempts < BandwidthEstimate.SAMPLES) {
            confirm(path, now);
        } else {
            conclude(path, packets, active.size(), now);
            followChange(path, active, now);
        }
        round.add(new Charge(path, packets));
        if (round.size() >= MAX_ROUND || waiting(Need.URGENT).findAny().isEmpty()) {
            chargeRound(active);
        }
        before.entrySet().removeIf(old -> old.getValue() == kbps(old.getKey()));
        return List.copyOf(before.keySet());
    }

    /**
     * Repeats a measurement. The repetition of a member's first measurement waits until other new members have been
     * measured, because they cannot be chosen before that.
     */
    private void confirm(Path path, long now) {
        long pause = random.nextLong(PAUSE_NANOS);
        path.schedule(Need.URGENT, now + pause);
        if (!path.tried) {
            waiting(Need.FIRST)
                    .mapToLong(other -> other.startNanos - now)
                    .max()
                    .ifPresent(last -> path.schedule(Need.SECOND, now + Math.max(pause, last)));
        }
    }

    /**
     * Ends a series, and sets the time of the next. Extra measurements double the usual wait. Their own packets could
     * delay a narrow path for hours, so only the node's budget pays for those.
     */
    private void conclude(Path path, int packets, int members, long now) {
        boolean early = now - path.paidNanos < 0;
        int kbps = path.estimate.lineKbps();
        int owed = early || path.attempts > 1 ? 2 * BandwidthSearch.usualPackets(kbps) : packets;
        long costNanos = owed * Train.KBPS_NANOS / kbps;
        path.paidNanos = now + (long) (costNanos / SHARE * Math.max(1, members));
        path.recheck = !path.tried || (!early && BandwidthEstimate.farAbove(path.previousKbps, path.estimate.kbps()));
        path.measuredNanos = now;
        path.need = Need.NONE;
        path.attempts = 0;
        path.tried = true;
    }

    /** Finds out whether other paths share a great change of this one. */
    private void followChange(Path path, List<Path> active, long now) {
        int kbps = path.estimate.kbps();
        if (BandwidthEstimate.farAbove(kbps, path.previousKbps)) {
            active.stream()
                    .filter(other -> BandwidthEstimate.agree(other.estimate.kbps(), path.previousKbps))
                    .forEach(other -> other.recheck = true);
        }
        if (!BandwidthEstimate.farAbove(path.previousKbps, kbps)) {
            fallen.clear();
            return;
        }
        fallen.add(path);
        BandwidthEstimate widest =
                Collections.max(fallen, Comparator.comparingInt(one -> one.estimate.kbps())).estimate;
        List<Path> wider = active.stream()
                .filter(other -> BandwidthEstimate.farAbove(other.estimate.kbps(), widest.kbps()))
                .toList();
        if (fallen.size() < FALLS_FOR_CEILING && !wider.isEmpty()) {
            Path witness = wider.get(random.nextInt(wider.size()));
            witness.attempts = 0;
            witness.schedule(Need.URGENT, now + random.nextLong(PAUSE_NANOS));
        } else {
            wider.forEach(other -> other.estimate.limitTo(widest));
            fallen.clear();
        }
    }

    /**
     * Charges the time on the node's own line, which is at least as wide as the median path. A narrow member therefore
     * does not use up the others' budget. The widest path would not do, because it may stay within a LAN.
     */
    private void chargeRound(List<Path> active) {
        chargedKbps = medianKbps(active);
        round.forEach(charge -> budget.takeMillis(nanos(charge.path, charge.packets, chargedKbps)));
        round.clear();
    }

    /** Charges a first reading to the second budget. If it shows the own line to be wider, the debt was overestimated. */
    private void chargeNewcomer(Path path, int packets, int medianKbps) {
        newcomerBudget.takeMillis(Math.min(MAX_NEWCOMER_NANOS, nanos(path, packets, medianKbps)));
        if (chargedKbps > 0 && BandwidthEstimate.farAbove(medianKbps, chargedKbps)) {
            double debtNanos = budget.takeMillis(0) * 1e6 * SHARE;
            budget.takeMillis(-debtNanos * (1 - (double) chargedKbps / medianKbps));
            chargedKbps = medianKbps;
        }
    }

    private static double nanos(Path path, int packets, int ownKbps) {
        return (double) packets * Train.KBPS_NANOS / Math.max(ownKbps, path.estimate.lineKbps());
    }

    private static int medianKbps(List<Path> active) {
        int[] lines = active.stream()
                .filter(path -> path.estimate.kbps() > 0)
                .mapToInt(path -> path.estimate.lineKbps())
                .sorted()
                .toArray();
        return lines.length == 0 ? 0 : lines[lines.length / 2];
    }

    /** Returns the estimate for a member, or 0 if there is none. */
    synchronized int kbps(int member) {
        Path path = paths.get(member);
        return path == null ? 0 : path.estimate.kbps();
    }

    synchronized void forget(int member) {
        paths.remove(member);
    }
}
