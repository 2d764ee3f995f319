package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Welch's t-test for a difference between the means of two independent samples, whose variances may differ.
 *
 * @param difference mean of B minus mean of A, with a count of 0 because there are no pairs
 * @param pValue two-sided p-value; NaN if a sample has fewer than two values
 * @param freedom the degrees of freedom; 0 if no t-test was made
 */
record Welch(Interval difference, double pValue, double freedom) {
    /** A spread below this share of a difference comes from rounding, because result files have nine digits. */
    static final double ROUNDING = 1e-5;

    /**
     * Returns the p-value of two samples that differ by a constant, for which a t-test would give 0. Counts and yes-or-no values do
     * that by chance, and the flips of one coin most often: all heads on one side, and all tails on the other. With n values on each
     * side, that has the probability 2 / 4^n.
     */
    static double chanceOfConstants(int countA, int countB) {
        double heads = (double) countA / (countA + countB);
        return 2 * StrictMath.pow(heads, countA) * StrictMath.pow(1 - heads, countB);
    }

    /**
     * Tests whether one observation could be another value of the other side's sample, by that sample's prediction
     * interval. One of the arrays must have a single value.
     */
    static Welch ofOne(double[] a, double[] b) {
        double difference = StatUtils.mean(b) - StatUtils.mean(a);
        double[] sample = a.length == 1 ? b : a;
        return sample.length < 2
                ? new Welch(new Interval(0, difference, Double.NaN), Double.NaN, 0)
                : test(
                        difference,
                        Math.sqrt(StatUtils.variance(sample) * (1 + 1.0 / sample.length)),
                        sample.length - 1,
                        chanceOfConstants(1, sample.length));
    }

    static Welch of(double[] a, double[] b) {
        double difference = StatUtils.mean(b) - StatUtils.mean(a);
        if (a.length < 2 || b.length < 2) {
            return new Welch(new Interval(0, difference, Double.NaN), Double.NaN, 0);
        }
        double errorA = StatUtils.variance(a) / a.length;
        double errorB = StatUtils.variance(b) / b.length;
        double freedom = (errorA + errorB)
                * (errorA + errorB)
                / (errorA * errorA / (a.length - 1) + errorB * errorB / (b.length - 1));
        return test(difference, Math.sqrt(errorA + errorB), freedom, chanceOfConstants(a.length, b.length));
    }

    private static Welch test(double difference, double error, double freedom, double ifConstant) {
        if (error <= ROUNDING * Math.abs(difference)) {
            return new Welch(new Interval(0, difference, 0), difference == 0 ? 1 : ifConstant, 0);
        }
        TDistribution t = new TDistribution(freedom);
        double p = 2 * t.cumulativeProbability(-Math.abs(difference) / error);
        return new Welch(new Interval(0, difference, t.inverseCumulativeProbability(0.975) * error), p, freedom);
    }
}
