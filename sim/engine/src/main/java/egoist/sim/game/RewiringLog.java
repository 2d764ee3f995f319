package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.MultiSourcePaths;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.OverlayHistory;
import egoist.protocol.overlay.PathBatch;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.measure.OverlayCosts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Logs every change of a simulated peer's links as a {@link Rewiring}, so that users can later see what each change
 * gained. Each entry has the mean cost of the peer's best paths to all other peers, both with the old links and with
 * the new ones.
 *
 * <p>When peers choose their links in turn (the simulator's mode {@code game}), the caller reports each change as it
 * happens. The costs are computed later, because searching the paths of many changes together is much faster. In the
 * other modes, this class finds the changes by comparing successive snapshots of the overlay.
 */
public final class RewiringLog {
    /** Limits the paths of an earlier sample that wait for those of the later one to 32 MB. */
    private static final int MAX_KEPT_PATHS = 1 << 22;

    /** A double holds every whole number up to this one. */
    private static final long MAX_EXACT_SUM = 1L << 53;

    private final PathAlgebra algebra;
    private final int @Nullable [] @Nullable [] weights;
    private final long penalty;
    private final IntPredicate bothWays;
    private final PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();
    private final List<Rewiring> entries = new ArrayList<>();
    private final List<Change> pending = new ArrayList<>();

    /** The overlay since just before the first pending change. */
    private @Nullable OverlayHistory history;

    private boolean withCosts = true;

    /** After a batch has failed, no more are tried, because they would probably fail too. */
    private boolean batchFailed;

    /** The previous batch, whose memory the next one takes over. */
    private @Nullable PathBatch lastBatch;

    // The workspace for one change, indexed by peer id.
    private int[] hopCosts = {};
    private long[] keptPaths = {};
    private long[] paths = {};

    /**
     * Creates an empty log for peers whose links are used in the directions that {@code policy} gives for each.
     *
     * @param weights for each peer its row of preference weights, or null for uniform preferences
     * @param penalty M, the cost of an unreachable target
     */
    public RewiringLog(PathAlgebra algebra, int @Nullable [] @Nullable [] weights, long penalty, WiringPolicy policy) {
        this.algebra = algebra;
        this.weights = weights;
        this.penalty = penalty;
        this.bothWays = peer -> PolicyHooks.forPeer(policy, peer).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /**
     * One peer's links at one moment.
     *
     * @param hops the targets of all its links in the overlay, which include the two-way links that others opened
     */
    record Links(Wiring wiring, int[] linkCosts, int[] backCosts, int[] hops, int[] hopCosts) {}

    /**
     * What a sample saw of all peers.
     *
     * @param paths null if the sample's paths are not known
     */
    public record Sample(
            Wiring[] wirings,
            Overlay overlay,
            BitSet online,
            @Nullable KeptPaths paths) {
        /** Returns whether the paths from a peer need no search, because they are kept, or because it is offline. */
        private boolean knows(int peer) {
            return !online.get(peer) || (paths != null && paths.has(peer));
        }

        private long[] known(int peer, long[] buffer) {
            return paths != null && paths.has(peer) ? paths.copy(peer, buffer) : buffer;
        }
    }

    /** A peer's cost, which is NaN if it has no targets, and the number of targets that it cannot reach. */
    private record Cost(double mean, int unreachable) {}

    /** A change whose costs are not computed yet. */
    private record Change(int peer, Rewiring.Cause cause, Links before, Links after, int[] present) {}

    /** Sets whether the changes up to the next {@link #drain} get the peer's costs, which take two searches each. */
    void includeCosts(boolean wanted) {
        withCosts = wanted;
    }

    /** Returns the links of a peer that is about to change them, for {@link #add}. */
    Links beforeChange(int peer, Wiring wiring, Overlay overlay) {
        if (history == null && withCosts) {
            history = new OverlayHistory(overlay);
        }
        return links(peer, wiring, overlay);
    }

    /** Copies the links that a peer with the given wiring has in an overlay. */
    private Links links(int peer, Wiring wiring, Overlay overlay) {
        int[] linkCosts = new int[wiring.size()];
        Arrays.setAll(linkCosts, i -> overlay.cost(peer, wiring.neighbour(i)));
        int[] backCosts = new int[bothWays.test(peer) ? wiring.size() : 0];
        Arrays.setAll(backCosts, i -> overlay.cost(wiring.neighbour(i), peer));
        int first = overlay.first(peer);
        int end = first + overlay.degree(peer);
        return new Links(
                wiring,
                linkCosts,
                backCosts,
                Arrays.copyOfRange(overlay.targets(), first, end),
                Arrays.copyOfRange(overlay.costs(), first, end));
    }

    /**
     * Records a change of one peer's wiring. Other changes of the overlay, such as new costs for all links, are allowed
     * only between a {@link #drain} and the next {@link #beforeChange}.
     *
     * @param before what {@link #beforeChange} returned
     * @param overlay the overlay after the change, in which only links from and to the peer have changed
     * @param present the ids of the peers that count as targets, which must not be modified later
     */
    void add(int peer, Rewiring.Cause cause, Links before, Wiring wiring, Overlay overlay, int[] present) {
        Links after = links(peer, wiring, overlay);
        if (!withCosts) {
            Cost unknown = new Cost(Double.NaN, Rewiring.UNMEASURED);
            entries.add(entry(peer, cause, before, after, unknown, unknown));
            return;
        }
        OverlayHistory past = Objects.requireNonNull(history);
        past.request(peer);
        for (Links links : List.of(before, after)) {
            for (int hop : links.hops) {
                past.set(peer, hop, overlay.cost(peer, hop));
            }
            // A two-way link also changes the links of its far end.
            for (int neighbour : links.wiring.toArray()) {
                past.set(neighbour, peer, overlay.cost(neighbour, peer));
            }
        }
        past.request(peer);
        pending.add(new Change(peer, cause, before, after, present));
        if (past.isFull()) {
            finishPending(past);
        }
    }

    /** Computes the costs of the pending changes. Change i has the searches 2i, before it, and 2i + 1, after it. */
    private void finishPending(OverlayHistory past) {
        Cost[] costs = new Cost[2 * pending.size()];
        MultiSourcePaths.Reader reader = (search, found) -> {
            Change change = pending.get(search / 2);
            costs[search] = cost(change.peer, found, change.present);
        };
        PathBatch batch = null;
        if (!batchFailed && MultiSourcePaths.suitsBatches(algebra, pending.size(), past.peers())) {
            batch = past.searchTogether(pending.size(), lastBatch);
            lastBatch = batch;
            batchFailed = batch == null;
        }
        if (batch == null) {
            past.replay((overlay, search) -> reader.read(search, searchAlone(search, overlay)));
        } else if (totalsSuffice(past.peers())) {
            PathBatch.Totals totals = batch.totals();
            Arrays.setAll(costs, search -> {
                int unreachable = totals.unreachable()[search];
                double sum = totals.lengths()[search] + unreachable * penalty;
                return new Cost(sum / (past.peers() - 1), unreachable);
            });
        } else {
            batch.read(costs.length, reader);
        }
        for (int i = 0; i < pending.size(); i++) {
            Change change = pending.get(i);
            entries.add(entry(change.peer, change.cause, change.before, change.after, costs[2 * i], costs[2 * i + 1]));
        }
        pending.clear();
        history = null;
    }

    /** Returns whether {@link #cost} would add up all paths alike, and without rounding, so that their order is irrelevant. */
    private boolean totalsSuffice(int peers) {
        return weights == null
                && penalty != OverlayCosts.NO_PENALTY
                && penalty < MAX_EXACT_SUM / peers
                && pending.stream().allMatch(change -> change.present.length == peers);
    }

    /** Returns the paths of a pending search. Both searches of a change share the work, and so must follow each other. */
    private long[] searchAlone(int search, Overlay overlay) {
        Change change = pending.get(search / 2);
        if (search % 2 == 1) {
            return completed(change.peer, change.after, overlay);
        }
        searchKeptLinks(change, overlay);
        return completed(change.peer, change.before, overlay);
    }

    /**
     * Searches the paths over the links that a peer keeps, which are then completed with the old ones and with the new.
     *
     * @param overlay the overlay before the change
     */
    private void searchKeptLinks(Change change, Overlay overlay) {
        if (paths.length != overlay.peers()) {
            paths = new long[overlay.peers()];
            keptPaths = new long[overlay.peers()];
            hopCosts = new int[overlay.peers()];
        }
        Links after = change.after;
        for (int i = 0; i < after.hops.length; i++) {
            boolean kept = overlay.cost(change.peer, after.hops[i]) == after.hopCosts[i];
            hopCosts[after.hops[i]] = kept ? after.hopCosts[i] : PathAlgebra.NO_LINK;
        }
        dijkstra.fromRewired(overlay, algebra, change.peer, Wiring.of(after.hops), hopCosts, keptPaths);
    }

    private long[] completed(int peer, Links links, Overlay overlay) {
        for (int i = 0; i < links.hops.length; i++) {
            hopCosts[links.hops[i]] = links.hopCosts[i];
        }
        System.arraycopy(keptPaths, 0, paths, 0, paths.length);
        dijkstra.addLinks(overlay, algebra, peer, Wiring.of(links.hops), hopCosts, paths);
        return paths;
    }

    private Cost cost(int peer, long[] distances, int[] present) {
        double sum = 0;
        double weightSum = 0;
        int unreachable = 0;
        int[] row = weights == null ? null : weights[peer];
        double missing = OverlayCosts.charged(algebra, penalty);
        for (int target : present) {
            if (target != peer) {
                double weight = row == null ? 1 : row[target];
                boolean reached = distances[target] != algebra.unreachable();
                if (reached || !Double.isNaN(missing)) {
                    sum += weight * (reached ? distances[target] : missing);
                    weightSum += weight;
                }
                unreachable += reached ? 0 : 1;
            }
        }
        return new Cost(weightSum == 0 ? Double.NaN : sum / weightSum, unreachable);
    }

    private static Rewiring entry(
            int peer, Rewiring.Cause cause, Links before, Links after, Cost costBefore, Cost costAfter) {
        return new Rewiring(
                peer,
                cause,
                before.wiring,
                after.wiring,
                before.linkCosts,
                after.linkCosts,
                costBefore.mean,
                costAfter.mean,
                costBefore.unreachable,
                costAfter.unreachable,
                after.backCosts);
    }

    /**
     * Records every wiring that differs between two samples. Both costs of a change cover the same targets: those that
     * are online, and that the peer reaches, in both samples. The penalty for a third peer that has just joined or is
     * cut off would otherwise hide the effect of the change. A peer has no cost in a sample in which it is offline.
     */
    public void compare(Sample before, Sample after) {
        compare(Rewiring.Cause.OBSERVED, before, after);
    }

    /** Records the links that peers have before the first sample, which only a start from a file gives them. */
    public void start(Sample first) {
        Wiring[] none = new Wiring[first.wirings.length];
        Arrays.fill(none, Wiring.EMPTY);
        compare(Rewiring.Cause.START, new Sample(none, new Overlay(none.length, 1), new BitSet(), null), first);
    }

    private void compare(Rewiring.Cause cause, Sample before, Sample after) {
        int[] changed = IntStream.range(0, after.wirings.length)
                .filter(peer -> !after.wirings[peer].equals(before.wirings[peer]))
                .toArray();
        if (Arrays.stream(changed).allMatch(peer -> before.knows(peer) && after.knows(peer))) {
            long[] old = new long[after.wirings.length];
            long[] now = new long[after.wirings.length];
            for (int peer : changed) {
                entries.add(observed(cause, peer, before, before.known(peer, old), after, after.known(peer, now)));
            }
            return;
        }
        int step = Math.max(1, MAX_KEPT_PATHS / after.wirings.length);
        for (int from = 0; from < changed.length; from += step) {
            compare(cause, Arrays.copyOfRange(changed, from, Math.min(changed.length, from + step)), before, after);
        }
    }

    private void compare(Rewiring.Cause cause, int[] peers, Sample before, Sample after) {
        long[][] pathsBefore = new long[peers.length][];
        MultiSourcePaths.search(
                before.overlay, algebra, peers, ShortestPaths.NOBODY, (i, found) -> pathsBefore[i] = found.clone());
        Rewiring[] changes = new Rewiring[peers.length];
        MultiSourcePaths.search(
                after.overlay,
                algebra,
                peers,
                ShortestPaths.NOBODY,
                (i, found) -> changes[i] = observed(cause, peers[i], before, pathsBefore[i], after, found));
        entries.addAll(List.of(changes));
    }

    private Rewiring observed(
            Rewiring.Cause cause, int peer, Sample before, long[] pathsBefore, Sample after, long[] pathsAfter) {
        boolean wasOnline = before.online.get(peer);
        boolean isOnline = after.online.get(peer);
        BitSet targets = (BitSet) (isOnline ? after : before).online.clone();
        targets.and((wasOnline ? before : after).online);
        int[] reached = new int[targets.cardinality()];
        int count = 0;
        int lostBefore = 0;
        int lostAfter = 0;
        for (int target = 0; target < before.wirings.length; target++) {
            if (targets.get(target)) {
                boolean missedBefore = wasOnline && pathsBefore[target] == algebra.unreachable();
                boolean missedAfter = isOnline && pathsAfter[target] == algebra.unreachable();
                lostBefore += missedBefore ? 1 : 0;
                lostAfter += missedAfter ? 1 : 0;
                reached[count] = target;
                count += missedBefore || missedAfter ? 0 : 1;
            }
        }
        reached = Arrays.copyOf(reached, count);
        return entry(
                peer,
                cause,
                links(peer, before.wirings[peer], before.overlay),
                links(peer, after.wirings[peer], after.overlay),
                new Cost(wasOnline ? cost(peer, pathsBefore, reached).mean : Double.NaN, lostBefore),
                new Cost(isOnline ? cost(peer, pathsAfter, reached).mean : Double.NaN, lostAfter));
    }

    /** Returns and removes the rewirings recorded since the last call. */
    public List<Rewiring> drain() {
        if (history != null) {
            finishPending(history);
        }
        List<Rewiring> drained = List.copyOf(entries);
        entries.clear();
        return drained;
    }
}
