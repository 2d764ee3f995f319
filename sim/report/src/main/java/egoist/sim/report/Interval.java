package egoist.sim.report;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * The mean of some values, with the half-width of its 95 % confidence interval from Student's t distribution. The
 * half-width is NaN if there are fewer than two values.
 *
 * @param count the number of values
 */
public record Interval(int count, double mean, double halfWidth) {
    public static final Interval NONE = new Interval(0, Double.NaN, Double.NaN);

    /** Student's t by the degrees of freedom. Each takes a numerical search, and a sweep needs the same few very often. */
    private static final Map<Integer, Double> QUANTILES = new ConcurrentHashMap<>();

    /** Returns an interval of 0 if this one comes only from rounding the sum of equal values. */
    public Interval withoutRounding() {
        return halfWidth < 1e-12 * Math.abs(mean) ? new Interval(count, mean, 0) : this;
    }

    /** Computes the mean and its confidence interval, ignoring NaN values. */
    public static Interval of(double... values) {
        double sum = 0;
        int count = 0;
        for (double value : values) {
            if (!Double.isNaN(value)) {
                sum += value;
                count++;
            }
        }
        if (count == 0) {
            return NONE;
        }
        double mean = sum / count;
        double squares = 0;
        for (double value : values) {
            if (!Double.isNaN(value)) {
                squares += (value - mean) * (value - mean);
            }
        }
        if (count == 1) {
            return new Interval(1, mean, Double.NaN);
        }
        // Without a random generator, whose seeding takes as long as the quantile.
        double t = QUANTILES.computeIfAbsent(
                count - 1, freedom -> new TDistribution(null, freedom).inverseCumulativeProbability(0.975));
        return new Interval(count, mean, t * Math.sqrt(squares / (count - 1) / count));
    }
}
