package egoist.sim.changes;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.MultiSourcePaths;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.ShortestPaths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The best paths between all pairs of peers in one overlay. From them, this class computes exactly what all peers
 * together would gain by a further link, without searching again.
 *
 * <p>Paths are stored as <em>lengths</em>, for which smaller is better: a delay or load itself, or minus a bandwidth.
 */
final class PairPaths {
    /** The length of a missing path if costs add up. It exceeds every real path, and a sum of three cannot overflow. */
    private static final long FAR = 1L << 60;

    /** The number of links that are evaluated together, so that a source's paths are fetched from memory once for all of them. */
    private static final int BATCH = 64;

    record Link(int start, int end, int cost) {}

    /**
     * How much better one overlay is than another. Connected pairs count first.
     *
     * @param pairs the further ordered pairs of peers that have a path
     * @param saving the fall in the sum of the peers' costs, or the rise for bandwidths
     */
    record Gain(long pairs, double saving) {
        static final Gain NONE = new Gain(0, 0);

        static final Comparator<Gain> BEST_FIRST = Comparator.comparingLong(Gain::pairs)
                .thenComparingDouble(Gain::saving)
                .reversed();

        /** A smaller difference is taken for a rounding error. Costs are whole numbers, so it is far below their unit. */
        private static final double ROUNDING = 1e-4;

        Gain plus(Gain other) {
            return new Gain(pairs + other.pairs, saving + other.saving);
        }

        boolean beats(Gain other) {
            return pairs != other.pairs ? pairs > other.pairs : saving > other.saving + ROUNDING;
        }
    }

    /**
     * What the peers minimise together: the mean of their own costs, as {@code OverlayCosts} defines it.
     *
     * @param weights for each peer its row of preference weights, or null for uniform preferences
     * @param penalty the cost of an unreachable target if costs add up
     */
    record Objective(PathAlgebra algebra, int @Nullable [] @Nullable [] weights, long penalty) {}

    private final Overlay overlay;
    private final Objective objective;
    private final boolean additive;
    private final long missing;
    private final long[][] lengths;
    private final int[] uniform;

    /** For each source, one over the sum of its weights. */
    private final double[] scales;

    /** @param overlay must not change while this instance is used */
    PairPaths(Overlay overlay, Objective objective) {
        int peers = overlay.peers();
        this.overlay = overlay;
        this.objective = objective;
        this.additive = objective.algebra == PathAlgebra.ADDITIVE;
        this.missing = additive ? FAR : 0;
        this.lengths = new long[peers][peers];
        this.uniform = new int[peers];
        Arrays.fill(uniform, 1);
        this.scales = new double[peers];
        int[] all = IntStream.range(0, peers).toArray();
        MultiSourcePaths.search(overlay, objective.algebra, all, ShortestPaths.NOBODY, this::read);
    }

    private void read(int source, long[] costs) {
        int[] weights = weights(source);
        long sum = -weights[source];
        for (int target = 0; target < lengths.length; target++) {
            lengths[source][target] = asLength(costs[target]);
            sum += weights[target];
        }
        scales[source] = sum == 0 ? 0 : 1.0 / sum;
    }

    int[] weights(int source) {
        int[] own = objective.weights == null ? null : objective.weights[source];
        return own == null ? uniform : own;
    }

    long asLength(long cost) {
        return additive ? Math.min(cost, FAR) : -cost;
    }

    long length(int from, int to) {
        return lengths[from][to];
    }

    long joined(long first, long second) {
        return additive ? first + second : Math.max(first, second);
    }

    /** Returns the length by which a path counts in a peer's cost. */
    private long charged(long length) {
        return length == FAR ? objective.penalty : length;
    }

    boolean connects(int from, int to) {
        return lengths[from][to] < missing;
    }

    /** Returns, for each peer, the sum of the shares that it has in the costs of the others. */
    double[] popularity() {
        double[] sums = new double[lengths.length];
        for (int source = 0; source < lengths.length; source++) {
            int[] weights = weights(source);
            for (int target = 0; target < lengths.length; target++) {
                sums[target] += target == source ? 0 : scales[source] * weights[target];
            }
        }
        return sums;
    }

    /** Returns whether a peer would reach another if there were also a link from {@code start} to {@code end}. */
    boolean connects(int from, int to, int start, int end) {
        return connects(from, to) || (connects(from, start) && connects(end, to));
    }

    /**
     * Returns the gain by each one-way link, if it alone were added. No pair gains by both directions of a link, so their
     * gains add up.
     */
    List<Gain> gainsBy(List<Link> links) {
        List<Gain> gains = new ArrayList<>();
        for (int first = 0; first < links.size(); first += BATCH) {
            List<LinkGain> batch = links.subList(first, Math.min(links.size(), first + BATCH)).stream()
                    .map(LinkGain::new)
                    .toList();
            for (int source = 0; source < lengths.length; source++) {
                for (LinkGain gain : batch) {
                    gain.add(source);
                }
            }
            batch.forEach(gain -> gains.add(new Gain(gain.pairs, gain.saving)));
        }
        return gains;
    }

    /** Sums what the sources gain by one link. */
    private final class LinkGain {
        private final int start;
        private final int end;
        private final long link;
        private final TargetTree tree;
        private long pairs;
        private double saving;

        LinkGain(Link added) {
            this.start = added.start;
            this.end = added.end;
            this.link = asLength(added.cost);
            this.tree = new TargetTree(PairPaths.this, overlay, start, end, link);
        }

        void add(int source) {
            long[] now = lengths[source];
            long toStart = now[start];
            if (joined(toStart, link) >= now[end]) {
                return;
            }
            int[] weights = weights(source);
            double sum = 0;
            int at = 0;
            while (at < tree.size) {
                long before = now[tree.targets[at]];
                long after = joined(toStart, tree.onward[at]);
                if (after < before) {
                    pairs += before == missing ? 1 : 0;
                    sum += (double) weights[tree.targets[at]] * (charged(before) - after);
                    at++;
                } else {
                    at = tree.afterSubtree[at];
                }
            }
            saving += scales[source] * sum;
        }
    }

    /** Returns how much better these paths are than those of another overlay among the same peers. */
    Gain gainOver(PairPaths other) {
        long pairs = 0;
        double saving = 0;
        for (int source = 0; source < lengths.length; source++) {
            int[] weights = weights(source);
            for (int target = 0; target < lengths.length; target++) {
                long before = other.lengths[source][target];
                long after = lengths[source][target];
                if (after != before) {
                    pairs += before == missing ? 1 : after == missing ? -1 : 0;
                    saving += scales[source] * weights[target] * (charged(before) - charged(after));
                }
            }
        }
        return new Gain(pairs, saving);
    }
}
