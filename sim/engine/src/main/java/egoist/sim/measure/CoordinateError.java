package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures how accurately network coordinates, such as Vivaldi's, predict the delays between peers. It reports
 * quantiles of the relative error over all pairs of peers, or over a sample in a large network.
 */
public final class CoordinateError {
    private static final double[] LEVELS = {0.1, 0.5, 0.9};

    private static final int SAMPLED_PAIRS = 8_000_000;

    private CoordinateError() {}

    /**
     * Returns quantiles of the relative prediction error at virtual time 0; empty if no pair has both a positive true
     * delay and a prediction.
     */
    public static List<Measured> of(CostTable truth, CostTable predicted) {
        return of(truth, predicted, IntStream.range(0, truth.peers()).toArray());
    }

    /**
     * Like {@link #of(CostTable, CostTable)}, but from the links of a few peers, as a large simulation in mode {@code
     * game} needs.
     */
    public static List<Measured> sampled(CostTable truth, CostTable predicted) {
        return of(
                truth,
                predicted,
                truth.sources(Math.max(1, SAMPLED_PAIRS / truth.peers())).ids());
    }

    private static List<Measured> of(CostTable truth, CostTable predicted, int[] sources) {
        int peers = truth.peers();
        double[] errors = new double[Math.multiplyExact(sources.length, Math.max(0, peers - 1))];
        int count = 0;
        for (int from : sources) {
            for (int to = 0; to < peers; to++) {
                int actual = truth.cost(from, to, 0);
                int estimate = predicted.cost(from, to, 0);
                if (from != to && actual > 0 && estimate != PathAlgebra.NO_LINK) {
                    errors[count++] = Math.abs((double) estimate - actual) / actual;
                }
            }
        }
        if (count == 0) {
            return List.of();
        }
        double[] sorted = Arrays.copyOf(errors, count);
        Arrays.sort(sorted);
        return Arrays.stream(LEVELS)
                .mapToObj(level ->
                        new Measured("coordinate-error", "p" + Math.round(100 * level), sorted[rank(level, sorted)]))
                .toList();
    }

    private static int rank(double level, double[] sorted) {
        return (int) Math.ceil(level * sorted.length) - 1;
    }
}
