package egoist.sim.report.compare;

import egoist.sim.report.SeedValues;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The values of two alternatives A and B, on the scale on which a t-test compares them. If all values are positive,
 * that scale is logarithmic, so that the test is one of their ratios. A policy tends to change a result by a factor, so
 * its ratios vary less from network to network than its differences do, and fewer seeds find a winner.
 *
 * @param a the values of A, in the order of the seeds
 */
public record Gaps(double[] a, double[] b, boolean ofRatios) {
    /**
     * Two values that differ by less than this share are the same. The files have nine digits, and a value that is
     * computed from several of their numbers has fewer. A t-test would find one in twenty such errors significant.
     */
    private static final double FILE_PRECISION = 1e-6;

    public static Gaps of(double[] a, double[] b) {
        return DoubleStream.concat(Arrays.stream(a), Arrays.stream(b)).allMatch(value -> value > 0)
                ? new Gaps(logarithms(a), logarithms(b), true)
                : new Gaps(a, b, false);
    }

    /** Returns the gaps in the seeds that both sides have. */
    static Gaps of(SeedValues a, SeedValues b) {
        List<Integer> common = a.common(b);
        return of(a.values(common), b.values(common));
    }

    private static double[] logarithms(double[] values) {
        return Arrays.stream(values).map(StrictMath::log).toArray();
    }

    /** Returns B - A for each seed, which both sides must have. */
    public double[] bySeed() {
        return IntStream.range(0, a.length)
                .mapToDouble(seed -> Math.abs(b[seed] - a[seed]) < FILE_PRECISION * (ofRatios ? 1 : Math.abs(a[seed]))
                        ? 0
                        : b[seed] - a[seed])
                .toArray();
    }
}
