package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import java.nio.DoubleBuffer;
import java.util.Arrays;
import org.apache.commons.math3.util.KthSelector;

/**
 * Summary statistics of an overlay's structure: its number of links, its in-degrees, and the costs and stretch of its
 * best paths. Stretch is the cost of a path divided by the cost of a direct link between its ends, so it is below 1 if
 * a detour is better. In a large overlay, only the paths from a sample of the peers are measured. Pairs of peers
 * without a path are left out, and so is the stretch of pairs that cannot have a direct link.
 *
 * @param directedLinks the number of links; a link used both ways counts twice
 * @param inDegreeDeviation the standard deviation of the in-degrees
 * @param inDegreeLargest the largest in-degree
 * @param pathMean the mean path cost, in thousandths of the metric's unit; NaN if there is no path
 * @param path95 the 95th percentile of the path costs, counted from the best; NaN if there is no path
 * @param worstMean the mean over peers of each peer's worst path cost (for bandwidth, the narrowest); NaN if there is
 *     no path
 * @param pathLongest the worst path cost of all; NaN if there is no path
 * @param stretchMean the mean stretch; NaN if no pair has one
 * @param stretch95 the 95th percentile of the stretch, counted from the best; NaN if no pair has one
 */
public record OverlayShape(
        long directedLinks,
        double inDegreeDeviation,
        int inDegreeLargest,
        double pathMean,
        double path95,
        double worstMean,
        double pathLongest,
        double stretchMean,
        double stretch95) {

    private static final int PATHS = 1_000_000;
    private static final int MIN_SOURCES = 32;
    private static final double LEVEL = 0.95;

    /** Measures an overlay in which some peers may refuse to relay. */
    public static OverlayShape of(
            Overlay overlay, int[] members, CostTable direct, long atMicros, int mostRelays, SilentPeers silent) {
        return of(overlay, members, direct.algebra(), paths(overlay, members, direct, atMicros, mostRelays, silent));
    }

    static OverlayShape of(Overlay overlay, int[] members, PathAlgebra algebra, Paths paths) {
        long links = 0;
        int[] inDegrees = new int[overlay.peers()];
        for (int peer : members) {
            int first = overlay.first(peer);
            links += overlay.degree(peer);
            for (int link = first; link < first + overlay.degree(peer); link++) {
                inDegrees[overlay.targets()[link]]++;
            }
        }
        double mean = (double) links / Math.max(1, members.length);
        double squares = Arrays.stream(members)
                .mapToDouble(peer -> (inDegrees[peer] - mean) * (inDegrees[peer] - mean))
                .sum();
        int largest = Arrays.stream(members).map(peer -> inDegrees[peer]).max().orElse(0);
        return new OverlayShape(
                links,
                StrictMath.sqrt(squares / Math.max(1, members.length)),
                largest,
                mean(paths.costs),
                tail(paths.costs, algebra),
                mean(paths.worst),
                worst(paths.worst, algebra),
                mean(paths.stretches),
                tail(paths.stretches, algebra));
    }

    record Paths(double[] costs, double[] stretches, double[] worst) {}

    private static Paths paths(
            Overlay overlay, int[] members, CostTable direct, long atMicros, int mostRelays, SilentPeers silent) {
        PathAlgebra algebra = direct.algebra();
        int sources = Math.min(members.length, Math.max(MIN_SOURCES, PATHS / Math.max(1, members.length)));
        int[] spaced = DeliveredPaths.spaced(members, sources);
        int[] buffer = new int[direct.peers()];
        double[][] costs = new double[sources][];
        double[][] stretches = new double[sources][];
        DeliveredPaths.search(overlay, algebra, mostRelays, silent, spaced, (i, lengths) -> {
            int[] row = direct.row(spaced[i], atMicros, buffer);
            double[] ownCosts = new double[members.length];
            double[] ownStretches = new double[members.length];
            int costCount = 0;
            int stretchCount = 0;
            for (int target : members) {
                if (target != spaced[i] && lengths[target] != algebra.unreachable()) {
                    ownCosts[costCount++] = lengths[target];
                    if (row[target] > 0) {
                        ownStretches[stretchCount++] = (double) lengths[target] / row[target];
                    }
                }
            }
            costs[i] = Arrays.copyOf(ownCosts, costCount);
            stretches[i] = Arrays.copyOf(ownStretches, stretchCount);
        });
        double[] worst = Arrays.stream(costs)
                .filter(own -> own.length > 0)
                .mapToDouble(own -> worst(own, algebra))
                .toArray();
        return new Paths(joined(costs), joined(stretches), worst);
    }

    private static double[] joined(double[][] rows) {
        DoubleBuffer all = DoubleBuffer.allocate(
                Arrays.stream(rows).mapToInt(row -> row.length).sum());
        Arrays.stream(rows).forEach(all::put);
        return all.array();
    }

    private static double worst(double[] values, PathAlgebra algebra) {
        var all = Arrays.stream(values);
        return (algebra == PathAlgebra.ADDITIVE ? all.max() : all.min()).orElse(Double.NaN);
    }

    private static double mean(double[] values) {
        double sum = 0;
        for (double value : values) {
            sum += value;
        }
        return values.length == 0 ? Double.NaN : sum / values.length;
    }

    /** Returns the value that 95 % of the values are at least as good as. */
    private static double tail(double[] values, PathAlgebra algebra) {
        int rank = (int) StrictMath.ceil(LEVEL * values.length);
        int index = algebra == PathAlgebra.ADDITIVE ? rank - 1 : values.length - rank;
        return values.length == 0 ? Double.NaN : new KthSelector().select(values, null, index);
    }
}
