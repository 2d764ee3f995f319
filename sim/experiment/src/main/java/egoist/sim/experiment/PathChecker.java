package egoist.sim.experiment;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.group.Membership;
import egoist.sim.measure.MissingPaths;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.SampledCosts;
import egoist.sim.measure.TargetWeights;
import egoist.sim.measure.UnreachablePairs;
import egoist.sim.scenario.PathChecks;
import egoist.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pairs of peers that have no path through the overlay. This check runs often during a simulation
 * ({@link PathChecks}), because most outages last only seconds. Path costs are measured much less often, so those
 * measurements would miss such an outage or overstate its length.
 *
 * <p>Usually a check finds the pairs from the strongly connected components of the overlay. However, a path in the
 * graph may be unusable if routes have a hop limit, or if cheating peers mislead the routing. In those cases, a check
 * instead computes the routes that start at a subset of the peers. Successive checks use different subsets.
 */
final class PathChecker {
    /** A check gives up on the components of a large overlay after the time of this many searches. */
    private static final int MAX_SEARCHES = 16;

    /** If peers take turns, this many checks search from at least as many of them as a sample does. */
    private static final int CHECKS_PER_SAMPLE = 60;

    /** A check searches from about this many peers even in a small overlay, where that is cheap. */
    private static final int MIN_SOURCES = 8;

    /** The share of a single check needs more precision than a mean, so it may take the time of this many searches. */
    private static final int SERIES_SEARCHES = 64;

    private final PathChecks times;
    private final PathAlgebra algebra;
    private final int @Nullable [] @Nullable [] weights;
    private final long penalty;
    private final int groups;
    private final TargetWeights targets;
    private final int searches;
    private final long sources;
    private final long joinOverMicros;
    private final long joinMicros;
    private final long newcomerMicros;
    private final List<Fault> faults;
    private BlockedLinks blocked = new BlockedLinks(List.of());
    private Overlay links = new Overlay(0, 1);
    private int[] present = {};

    /** The usable links with their costs at {@link #usableMicros}; null if they have not been needed since they changed. */
    private @Nullable Overlay usable;

    private long usableMicros;

    /** The result of the last check, if it came from the components. It holds until the overlay changes. */
    private @Nullable MissingPaths exact;

    /** The last result of {@link #share} if it came from searches and the overlay has not changed since; otherwise NaN. */
    private double searchedShare = Double.NaN;

    private BitSet searchedPeers = new BitSet();

    /** The last count of each source's failed routes, if the overlay has not changed since. */
    private final Map<Integer, Misrouted> misrouted = new HashMap<>();

    private record Misrouted(long viewDigest, long targets) {}

    PathChecker(
            Scenario scenario,
            Simulation simulation,
            NetworkCache.Shared shared,
            int @Nullable [] @Nullable [] weights,
            long penalty) {
        Membership membership = shared.groups;
        int peers = simulation.peers();
        int[] groupOf = new int[peers];
        Arrays.setAll(groupOf, peer -> membership.isEmpty() ? 0 : membership.of(peer));
        boolean large = scenario.sampled(peers);
        this.times = PathChecks.of(scenario);
        this.joinOverMicros = scenario.timing().joinOverMicros();
        this.joinMicros = PathChecks.joinMicros(scenario);
        this.newcomerMicros = PathChecks.newcomerMicros(scenario);
        this.algebra = scenario.metric(simulation.metric()).made().algebra();
        this.faults = SimulationSettings.faults(scenario, shared);
        this.weights = weights;
        this.penalty = penalty;
        this.groups = Math.max(1, membership.groups().size());
        this.targets = new TargetWeights(weights, groupOf, groups);
        this.searches = large ? MAX_SEARCHES : peers;
        long perCheck = 1 + (large ? scenario.game().sources() : peers) / Math.min(CHECKS_PER_SAMPLE, times.count());
        this.sources = large ? perCheck : Math.max(MIN_SOURCES, perCheck);
    }

    PathChecks times() {
        return times;
    }

    int groups() {
        return groups;
    }

    /**
     * Reads the peers for a check, and returns those that are online.
     *
     * @param anyPath whether every path over the links counts
     */
    int[] read(ObservedPeers running, boolean anyPath) {
        Overlay changed = running.linksIfChanged();
        BlockedLinks now = BlockedLinks.at(running.nowMicros(), faults);
        if (changed != null || !now.equals(blocked)) {
            links = changed == null ? links : changed;
            blocked = now;
            usable = null;
            misrouted.clear();
            searchedShare = Double.NaN;
            present = running.presentIds();
            targets.setPresent(present);
            exact = anyPath && present.length > 1 ? targets.missingIn(blocked.removedFrom(links), searches) : null;
        }
        return present;
    }

    /** Returns the positions of the faults, other than crashes, that have just started without affecting any peer that was read. */
    IntStream idleFaults(long nowMicros) {
        return IntStream.range(0, faults.size()).filter(position -> {
            Fault fault = faults.get(position);
            return fault.fromMicros() > 0
                    && fault.fromMicros() + 1 == nowMicros
                    && !fault.isCrash()
                    && FaultModels.sparesAll(fault, present);
        });
    }

    /** Returns the peers that were read and are no newcomers, given for how long each has been online. */
    BitSet established(long nowMicros, IntToLongFunction uptimeMicros) {
        BitSet established = new BitSet();
        for (int peer : present) {
            long uptime = uptimeMicros.applyAsLong(peer);
            // A real node reports its join a little late.
            boolean isInitial = nowMicros - uptime <= joinOverMicros + joinMicros;
            established.set(peer, uptime > (isInitial ? joinMicros : newcomerMicros));
        }
        return established;
    }

    /**
     * Returns the share of pairs without a path among some of the peers that were read, or 1 if no pair is online. If it needs
     * searches, their sources do not take turns, which would make a constant share fluctuate.
     *
     * @param anyPath whether every path over the links counts
     * @param routed whether the paths depend on the peers' views, and so may change although the links do not
     */
    double share(BitSet counted, Supplier<SampledCosts.Paths> search, boolean anyPath, boolean routed) {
        int count = counted.cardinality();
        if (count < 2) {
            return present.length < 2 ? 1 : 0;
        }
        if (exact != null && (count == present.length || exact.share() == 0)) {
            return exact.share();
        }
        searchedShare = counted.equals(searchedPeers) ? searchedShare : Double.NaN;
        searchedPeers = counted;
        if (anyPath && Double.isNaN(searchedShare)) {
            UnreachablePairs.count(
                            blocked.removedFrom(links), present, counted::get, Math.max(searches, SERIES_SEARCHES))
                    .ifPresent(pairs -> searchedShare = (double) pairs / count / (count - 1));
        }
        if (routed || Double.isNaN(searchedShare)) {
            SampledCosts.Paths paths = search.get();
            int[] peers = counted.stream().toArray();
            int[] from = Turn.of(peers, SERIES_SEARCHES, 0).sources();
            long[] costs = new long[links.peers()];
            long missing = 0;
            for (int source : from) {
                paths.from(source, costs);
                missing += Arrays.stream(peers)
                        .filter(target -> target != source && costs[target] == algebra.unreachable())
                        .count();
            }
            searchedShare = (double) missing / from.length / (count - 1);
        }
        return searchedShare;
    }

    /** Returns the usable links of the peers that were read, with their costs. */
    Overlay overlay(ObservedPeers running) {
        if (usable == null || usableMicros != running.nowMicros()) {
            usable = blocked.removedFrom(running.overlay());
            usableMicros = running.nowMicros();
        }
        return usable;
    }

    /** Returns the usable links of the peers that were read. Their costs may be outdated if they decide about no path. */
    Overlay usableLinks(ObservedPeers running) {
        return usable == null || costsMatter() ? overlay(running) : usable;
    }

    /** Returns whether the true costs can decide if a path exists. A link without bandwidth carries nothing. */
    private boolean costsMatter() {
        return exact == null || algebra.extend(algebra.empty(), 0) == algebra.unreachable();
    }

    /**
     * Returns to how many peers a source has a path but no working route.
     *
     * @param count counts them; it is not called while the overlay and the source's view stay the same
     */
    long misrouted(ObservedPeers running, int source, LongSupplier count) {
        OptionalLong digest = costsMatter() ? OptionalLong.empty() : running.viewDigest(source);
        if (digest.isEmpty()) {
            return count.getAsLong();
        }
        Misrouted last = misrouted.get(source);
        if (last == null || last.viewDigest != digest.getAsLong()) {
            last = new Misrouted(digest.getAsLong(), count.getAsLong());
            misrouted.put(source, last);
        }
        return last.targets;
    }

    /**
     * Returns true only if a peer that routes by a view reaches all peers to which it has a path. That is certain without a search
     * if the view has exactly the usable links, as it does in a quiet overlay.
     */
    boolean findsEveryPath(Overlay view, ObservedPeers running) {
        if (exact == null) {
            return false;
        }
        int leastCost = costsMatter() ? 1 : 0;
        Overlay truth = usableLinks(running);
        // For each peer, the last one so far that has a usable link to it.
        int[] linkedFrom = new int[truth.peers()];
        Arrays.fill(linkedFrom, -1);
        for (int from : present) {
            if (view.degree(from) != truth.degree(from)) {
                return false;
            }
            for (int link = truth.first(from), end = link + truth.degree(from); link < end; link++) {
                linkedFrom[truth.targets()[link]] = truth.costs()[link] < leastCost ? -1 : from;
            }
            for (int link = view.first(from), end = link + view.degree(from); link < end; link++) {
                if (linkedFrom[view.targets()[link]] != from || view.costs()[link] < leastCost) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Adds the missing paths of all peers that were read, or returns false if the components have not given them. */
    boolean addAll(MissingPaths sums) {
        if (exact != null) {
            sums.add(exact, 1.0 / present.length);
        }
        return exact != null;
    }

    /** Adds the missing paths of the peers whose turn it is at a check, and returns their costs. */
    OverlayCosts addSome(MissingPaths sums, long check, Overlay now, SampledCosts.Paths paths) {
        Turn turn = Turn.of(present, sources, check);
        MissingPaths found = new MissingPaths(groups);
        SampledCosts.Paths reader =
                (source, costs) -> targets.addTo(found, source, target -> costs[target] != algebra.unreachable());
        OverlayCosts costs = new SampledCosts(present, algebra, weights, penalty, () -> 1, () -> false)
                .of(now, () -> paths, turn.sources(), reader);
        sums.add(found, turn.weight());
        return Objects.requireNonNull(costs);
    }

    /**
     * The peers from which one check searches.
     *
     * @param weight the share of the online peers that each of them represents
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Turn(int[] sources, double weight) {
        /** Returns at most {@code count} evenly spaced peers. Successive checks cover all peers equally often. */
        static Turn of(int[] present, long count, long check) {
            int stride = (int) ((present.length + count - 1) / count);
            int[] sources = IntStream.iterate((int) (check % stride), at -> at < present.length, at -> at + stride)
                    .map(at -> present[at])
                    .toArray();
            return new Turn(sources, (double) stride / present.length);
        }
    }
}
