package egoist.sim.experiment;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.measure.RoutedPaths;
import egoist.sim.measure.SampledCosts;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Function;

/**
 * Measures how well routing works under churn, when each peer computes its routes from its own, possibly outdated,
 * link-state database. A route fails if it passes through a peer that has left or a link that has closed.
 *
 * <p>The results are the fraction of failed routes and the <em>efficiency</em>, as defined in section 4.4 of the EGOIST
 * paper (CoNEXT 2008). Efficiency is the mean of 1 / (route cost) over all pairs of peers, where a failed route counts
 * as 0. In a large overlay, only the routes from a sample of the peers are computed.
 */
final class RoutingViews {
    private static final int SOURCES = 64;
    private static final int CHECKED_SOURCES = 2;
    private static final BitSet NOBODY = new BitSet();

    private final RoutedPaths paths = new RoutedPaths();
    private long[] costs = new long[0];
    private double efficiencySum;
    private double undeliveredSum;
    private int samples;

    /** Sums over the checked sources: the share of their targets that have a path but no working route, and their weights. */
    private double misroutedSum;

    private double checkedWeight;

    /**
     * Adds a sample.
     *
     * @param present the ids of the peers present, ascending
     */
    void sample(ObservedPeers peers, Overlay truth, int[] present, PathAlgebra algebra) {
        if (present.length < 2) {
            return;
        }
        costs = costs.length < truth.peers() ? new long[truth.peers()] : costs;
        int sources = Math.min(SOURCES, present.length);
        double efficiency = 0;
        long undelivered = 0;
        for (int i = 0; i < sources; i++) {
            int source = present[(int) ((long) i * present.length / sources)];
            Overlay view = peers.view(source);
            paths.from(view, truth, algebra, source, NOBODY, costs);
            for (int target : present) {
                boolean arrives = costs[target] != algebra.unreachable();
                efficiency += target == source || !arrives ? 0 : 1000.0 / Math.max(1, costs[target]);
                undelivered += arrives ? 0 : 1;
            }
        }
        double pairs = (double) sources * (present.length - 1);
        efficiencySum += efficiency / pairs;
        undeliveredSum += undelivered / pairs;
        samples++;
    }

    /**
     * Adds a check. It estimates only by how much the failed routes exceed the missing paths, which are known more precisely.
     *
     * @param search creates the search for the paths that count for the cost, in a given overlay
     */
    void check(
            ObservedPeers peers,
            PathChecker checker,
            int[] present,
            PathAlgebra algebra,
            long check,
            Function<Overlay, SampledCosts.Paths> search) {
        costs = costs.length < peers.peers() ? new long[peers.peers()] : costs;
        PathChecker.Turn turn = PathChecker.Turn.of(present, CHECKED_SOURCES, check);
        for (int source : turn.sources()) {
            long misrouted = checker.misrouted(peers, source, () -> {
                Overlay view = peers.view(source);
                if (checker.findsEveryPath(view, peers)) {
                    return 0;
                }
                Overlay truth = checker.usableLinks(peers);
                paths.from(view, truth, algebra, source, NOBODY, costs);
                long failed = unreached(present, algebra);
                search.apply(truth).from(source, costs);
                return failed - unreached(present, algebra);
            });
            misroutedSum += turn.weight() * misrouted / (present.length - 1);
            checkedWeight += turn.weight();
        }
    }

    private long unreached(int[] present, PathAlgebra algebra) {
        return Arrays.stream(present)
                .filter(target -> costs[target] == algebra.unreachable())
                .count();
    }

    /** Returns the mean efficiency in 1/ms, given the share of pairs without a path; NaN before the first sample. */
    double efficiency(double unreachable) {
        return TimeMeans.efficiency(efficiencySum / samples, undeliveredSum / samples, undelivered(unreachable));
    }

    /** Returns the mean share of ordered pairs without a working route, given that without a path; NaN before the first check. */
    double undelivered(double unreachable) {
        return Math.max(0, Math.min(1, unreachable + misroutedSum / checkedWeight));
    }
}
