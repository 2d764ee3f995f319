package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.WiringPolicy;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The main result of measuring an overlay: how costly it is for each peer to reach all others (EGOIST, ToN 2011,
 * section II.B). The cost C_i of peer i is the sum of p_ij d(i,j) over all other peers j. Here d(i,j) is the cost of
 * the best overlay path from i to j, and the weight p_ij says how much i cares about j. If there is no path, d(i,j) is
 * a fixed penalty M, or 0 if paths are rated by bandwidth. With {@link #NO_PENALTY}, such a pair is left out.
 *
 * @param mean the mean of C_i over the members that have one, in thousandths of the metric's unit (microseconds,
 *     thousandths of load, kbit/s); NaN if none has, as when fewer than two are present. Without a
 *     penalty, it is {@code pathMean}
 * @param perMember C_i of each member, in the order of the members; NaN for one without present targets, or for one
 *     that was not sampled
 * @param efficiencyMean the mean over ordered pairs of 1/d in 1/ms (CoNEXT 2008, section 4.4), with 0 for unreachable
 *     pairs; NaN for bandwidth or without pairs
 * @param unreachablePairs the number of ordered pairs of members without a path
 * @param pathMean the mean over the pairs that have a path, weighted as in {@code mean}; NaN if none has one
 * @param penaltyMean the part of {@code mean} that is penalty
 * @param penalty M, in the unit of {@code mean}; 0 for bandwidth, and NaN if there is none
 * @param directedLinks the number of links of the members; a link used both ways counts twice
 */
public record OverlayCosts(
        double mean,
        double[] perMember,
        double efficiencyMean,
        long unreachablePairs,
        double pathMean,
        double penaltyMean,
        double penalty,
        double directedLinks) {

    /** Stands for the costs of an epoch that was not measured. */
    public static final OverlayCosts UNMEASURED =
            new OverlayCosts(Double.NaN, new double[0], Double.NaN, -1, Double.NaN, Double.NaN, Double.NaN, Double.NaN);

    /** Returns false for {@link #UNMEASURED}. */
    public boolean isMeasured() {
        return unreachablePairs >= 0;
    }

    /** In place of a penalty, makes the costs cover only the pairs that have a path. */
    public static final long NO_PENALTY = -1;

    /** Returns what a pair without a path costs; NaN if it is left out. */
    public static double charged(PathAlgebra algebra, long penalty) {
        return penalty == NO_PENALTY ? Double.NaN : algebra == PathAlgebra.ADDITIVE ? (double) penalty : 0;
    }

    /** Returns the share of ordered pairs without a path, 0 to 1; NaN if there are no pairs. */
    public double unreachableShare() {
        int present = perMember.length;
        return present < 2 ? Double.NaN : (double) unreachablePairs / present / (present - 1);
    }

    /**
     * Measures the overlay.
     *
     * @param overlay links with their true costs
     * @param members ids present, ascending
     * @param weights for each peer id its row of preference weights, or null for uniform preferences
     * @param penalty M, the cost of an unreachable target of an additive metric
     */
    public static OverlayCosts of(
            Overlay overlay, PathAlgebra algebra, int[] members, int @Nullable [] @Nullable [] weights, long penalty) {
        return of(overlay, algebra, members, weights, penalty, WiringPolicy.ANY_RELAYS);
    }

    /**
     * Measures the overlay when routes have a limited number of relays.
     *
     * @param mostRelays the maximum number of intermediate peers on a path
     */
    public static OverlayCosts of(
            Overlay overlay,
            PathAlgebra algebra,
            int[] members,
            int @Nullable [] @Nullable [] weights,
            long penalty,
            int mostRelays) {
        return of(overlay, algebra, members, weights, penalty, mostRelays, (source, costs) -> {});
    }

    /** Measures the overlay, and passes the paths of each search to a reader, in any order. A full mesh needs no search. */
    public static OverlayCosts of(
            Overlay overlay,
            PathAlgebra algebra,
            int[] members,
            int @Nullable [] @Nullable [] weights,
            long penalty,
            int mostRelays,
            SampledCosts.Paths reader) {
        Tally tally = new Tally(members, algebra, penalty);
        if (mostRelays == WiringPolicy.ANY_RELAYS && isComplete(overlay, members)) {
            int[][] paths = completePaths(overlay, algebra, members);
            long[] costs = new long[overlay.peers()];
            for (int i = 0; i < members.length; i++) {
                for (int j = 0; j < members.length; j++) {
                    costs[members[j]] = paths[i][j];
                }
                tally.add(tally.sums(i, weights == null ? null : weights[members[i]], costs));
            }
        } else {
            SourceSums[] sums = new SourceSums[members.length];
            DeliveredPaths.search(overlay, algebra, mostRelays, SilentPeers.none(), members, (i, costs) -> {
                sums[i] = tally.sums(i, weights == null ? null : weights[members[i]], costs);
                reader.from(members[i], costs);
            });
            Arrays.stream(sums).forEach(tally::add);
        }
        return tally.result(overlay);
    }

    /**
     * Measures the paths of peers that know their own links and believe the announcements of others.
     *
     * @param believed the links and costs as announced
     * @param truth the links with their true costs
     * @param silent the peers that forward nothing
     */
    public static OverlayCosts routed(
            Overlay believed,
            Overlay truth,
            PathAlgebra algebra,
            int[] members,
            BitSet silent,
            int @Nullable [] @Nullable [] weights,
            long penalty) {
        Overlay view = believed.copy();
        int[] before = {-1};
        IntFunction<Overlay> views = member -> {
            if (before[0] >= 0) {
                copyLinks(believed, view, before[0]);
            }
            before[0] = member;
            copyLinks(truth, view, member);
            return view;
        };
        return routed(views, truth, algebra, members, silent, weights, penalty);
    }

    /**
     * Measures the paths of peers that each route by their own view.
     *
     * @param views returns the overlay as a member sees it, including its own links; called in the order of the
     *     members
     * @param truth the links with their true costs
     * @param silent the peers that forward nothing
     */
    public static OverlayCosts routed(
            IntFunction<Overlay> views,
            Overlay truth,
            PathAlgebra algebra,
            int[] members,
            BitSet silent,
            int @Nullable [] @Nullable [] weights,
            long penalty) {
        Tally tally = new Tally(members, algebra, penalty);
        RoutedPaths paths = new RoutedPaths();
        long[] costs = new long[truth.peers()];
        for (int i = 0; i < members.length; i++) {
            paths.from(views.apply(members[i]), truth, algebra, members[i], silent, costs);
            tally.add(tally.sums(i, weights == null ? null : weights[members[i]], costs));
        }
        return tally.result(truth);
    }

    static void copyLinks(Overlay from, Overlay to, int peer) {
        to.clear(peer);
        int first = from.first(peer);
        for (int link = first; link < first + from.degree(peer); link++) {
            to.add(peer, from.targets()[link], from.costs()[link]);
        }
    }

    private static boolean isComplete(Overlay overlay, int[] members) {
        for (int member : members) {
            if (overlay.degree(member) != members.length - 1) {
                return false;
            }
        }
        return members.length > 2;
    }

    private static int[][] completePaths(Overlay overlay, PathAlgebra algebra, int[] members) {
        int[] rank = new int[overlay.peers()];
        for (int i = 0; i < members.length; i++) {
            rank[members[i]] = i;
        }
        int[][] costs = new int[members.length][members.length];
        for (int i = 0; i < members.length; i++) {
            int first = overlay.first(members[i]);
            for (int link = first; link < first + overlay.degree(members[i]); link++) {
                costs[i][rank[overlay.targets()[link]]] = overlay.costs()[link];
            }
        }
        CompleteGraphPaths.close(costs, algebra);
        return costs;
    }

    /**
     * The sums over the targets of one source.
     *
     * @param source the source's index among the members
     * @param cost the weighted costs, with penalties
     * @param paths the weighted costs of the targets that have a path
     * @param missed the weights of the other targets
     */
    record SourceSums(
            int source, double cost, double weight, double inverse, double paths, double missed, int unreachable) {}

    /**
     * Accumulates the path costs of one source peer after another, in a fixed order, so that the floating-point sums
     * are the same on every machine. If only some members are added as sources, the result is an estimate for all.
     */
    static final class Tally {
        private final int[] members;
        private final PathAlgebra algebra;
        private final double charged;
        private final double[] perMember;
        private int sources;
        private double efficiency;
        private long unreachable;
        /**
         * Sums over all sources of the weighted path costs, and of the weights of reached and unreached targets. Each
         * source's weights add up to 1.
         */
        private double pathCosts;

        private double reachedWeight;
        private double missedWeight;

        Tally(int[] members, PathAlgebra algebra, long penalty) {
            this.members = members;
            this.algebra = algebra;
            this.charged = charged(algebra, penalty);
            this.perMember = new double[members.length];
            Arrays.fill(perMember, Double.NaN);
        }

        /** Sums the path costs of one source, given by peer id, without adding them to the tally. */
        SourceSums sums(int source, int @Nullable [] weights, long[] costs) {
            long noPath = algebra.unreachable();
            int missedTargets = 0;
            double sum = 0;
            double weightSum = 0;
            double inverse = 0;
            double paths = 0;
            double missed = 0;
            for (int j = 0; j < members.length; j++) {
                if (j == source) {
                    continue;
                }
                double weight = weights == null ? 1 : weights[members[j]];
                long cost = costs[members[j]];
                weightSum += weight;
                if (cost == noPath) {
                    missedTargets++;
                    missed += weight;
                    sum += weight * charged;
                } else {
                    sum += weight * cost;
                    paths += weight * cost;
                    inverse += 1000.0 / Math.max(1, cost);
                }
            }
            return new SourceSums(source, sum, weightSum, inverse, paths, missed, missedTargets);
        }

        void add(SourceSums sums) {
            perMember[sums.source] =
                    Double.isNaN(charged) ? sums.paths / (sums.weight - sums.missed) : sums.cost / sums.weight;
            sources++;
            unreachable += sums.unreachable;
            efficiency += sums.inverse / (members.length - 1);
            if (sums.weight > 0) {
                pathCosts += sums.paths / sums.weight;
                reachedWeight += (sums.weight - sums.missed) / sums.weight;
                missedWeight += sums.missed / sums.weight;
            }
        }

        OverlayCosts result(Overlay overlay) {
            double sum = 0;
            int count = 0;
            for (double cost : perMember) {
                if (!Double.isNaN(cost)) {
                    sum += cost;
                    count++;
                }
            }
            boolean pairs = members.length > 1;
            double efficiencyMean = pairs && algebra == PathAlgebra.ADDITIVE ? efficiency / sources : Double.NaN;
            double pathMean = pathCosts / reachedWeight;
            return new OverlayCosts(
                    Double.isNaN(charged) ? pathMean : sum / count,
                    perMember,
                    efficiencyMean,
                    sources == members.length
                            ? unreachable
                            : Math.round((double) unreachable * members.length / sources),
                    pathMean,
                    Double.isNaN(charged) ? 0 : charged * missedWeight / count,
                    charged,
                    Arrays.stream(members).mapToDouble(overlay::degree).sum());
        }
    }
}
