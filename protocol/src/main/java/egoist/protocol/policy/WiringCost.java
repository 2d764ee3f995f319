package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;

/**
 * The cost that one peer has with a given set of links, which the policy {@link BestResponse} minimises (EGOIST, CoNEXT
 * 2008, section 2). Use it to compare two choices of links. The cost has two parts: the total weight of the
 * destinations that the peer cannot reach, and the weighted sum of its path costs to the other destinations. By
 * default, each destination has the weight 1.
 *
 * <p>The second part is compared only if the first part is equal, so no penalty value is needed for unreachable
 * destinations.
 *
 * @param unreachable total weight of the unreachable destinations; less is better
 * @param sum sum of weight times path cost over the reachable destinations; less is better for
 *     {@link PathAlgebra#ADDITIVE}, more for {@link PathAlgebra#BOTTLENECK}
 */
public record WiringCost(long unreachable, long sum) {
    /**
     * The cap on a path cost, 71 minutes in microseconds. It keeps sums from overflowing with a total weight of up to
     * 2^30.
     */
    public static final long LONGEST = 1L << 32;

    /**
     * Returns the cost of {@code wiring} for {@code problem.self()}. Neighbours without a link cost are ignored.
     *
     * @param wiring all links over which the peer sends; with two-way links, these include its in-links
     */
    public static WiringCost of(WiringProblem problem, Wiring wiring) {
        long[] paths = new long[problem.overlay().peers()];
        try {
            new PrimitiveDijkstra()
                    .fromRewired(
                            problem.overlay(), problem.algebra(), problem.self(), wiring, problem.linkCosts(), paths);
            return of(problem, paths);
        } catch (ArrayIndexOutOfBoundsException e) {
            throw problem.explain(e);
        }
    }

    /**
     * Returns the cost of the given paths.
     *
     * @param paths for each peer id, the cost of the path from self
     */
    public static WiringCost of(WiringProblem problem, long[] paths) {
        long unreachable = 0;
        long sum = 0;
        int[] weights = problem.weights();
        for (int target : problem.members()) {
            if (target == problem.self()) {
                continue;
            }
            long weight = weights == null ? 1 : weights[target];
            if (paths[target] == problem.algebra().unreachable()) {
                unreachable += weight;
            } else {
                sum += weight * Math.min(paths[target], LONGEST);
            }
        }
        return new WiringCost(unreachable, sum);
    }

    /** Returns whether this cost is strictly better than {@code other}. */
    public boolean betterThan(WiringCost other, PathAlgebra algebra) {
        return unreachable != other.unreachable
                ? unreachable < other.unreachable
                : algebra == PathAlgebra.ADDITIVE ? sum < other.sum : sum > other.sum;
    }

    /**
     * Returns whether this cost beats {@code other} by more than the fraction {@code threshold} (BR(epsilon), section
     * 4.3). A difference in the weight of unreachable targets decides regardless of the threshold.
     */
    public boolean betterThan(WiringCost other, PathAlgebra algebra, double threshold) {
        if (unreachable != other.unreachable) {
            return unreachable < other.unreachable;
        }
        long gain = algebra == PathAlgebra.ADDITIVE ? other.sum - sum : sum - other.sum;
        return gain > 0 && (double) gain > threshold * (double) other.sum;
    }
}
