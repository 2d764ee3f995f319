package egoist.sim.report.results;

import egoist.sim.report.SeedValues;
import java.util.Arrays;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.inference.TTest;

/**
 * Holds one simulated quantity over time, such as the path cost, with one series of samples for each random seed. This
 * class offers two tests on the mean of the last quarter of the samples. The first tests whether this mean differs from
 * the mean of all samples, which shows that the quantity has not settled. The second tests whether this mean is lower
 * than in another {@code Series}, such as that of a competing policy.
 *
 * <p>Successive samples are correlated, so both tests compute one difference per seed and apply a t-test to those
 * differences. With few seeds, a t-test misses real differences. Both tests therefore also accept an average difference
 * that exceeds the noise, which is estimated from the changes between successive samples.
 *
 * @param bySeed at least one sample for each seed
 */
public record Series(Map<Integer, double[]> bySeed) {
    static final Series NONE = new Series(Map.of());

    /** From this number of seeds on, a test alone can show a steady change. */
    static final int TESTED_SEEDS = 5;

    static final double STRICT_LEVEL = 0.01;
    static final double LEVEL = 0.05;

    /** With fewer steps than this in all seeds together, a series often moves in one direction by chance. */
    private static final int MIN_STEPS = 9;

    /** A stationary series whose successive samples have a correlation of 0.9 rarely strays by this many of its steps. */
    private static final double NOISE_STEPS = 8;

    /** A last quarter within this share of the mean does not count as shifted. */
    private static final double MIN_SHIFT = 0.02;

    /** Returns each seed's mean over the last quarter. */
    public SeedValues late() {
        return each(samples -> StatUtils.mean(lastQuarter(samples)));
    }

    /** Returns whether the given values are the means of these samples, apart from the rounding of result files. */
    boolean hasMeans(SeedValues values) {
        SeedValues means = each(StatUtils::mean);
        return values.seeds().stream()
                .allMatch(seed -> Math.abs(means.at(seed) - values.at(seed)) <= 1e-5 * values.at(seed));
    }

    /** Returns whether the last quarter clearly differs from the mean of all samples. */
    boolean isShifted() {
        SeedValues shift = late().with(each(StatUtils::mean), (late, all) -> late - all);
        double size = Math.abs(shift.average());
        return size > MIN_SHIFT * Math.abs(each(StatUtils::mean).average())
                && (isSignificant(shift, STRICT_LEVEL) || size > noise());
    }

    /** Returns whether the last quarter is clearly lower than that of another series. */
    public boolean endsBelow(Series other) {
        SeedValues gap = other.late().with(late(), (others, own) -> others - own);
        double noise = Math.hypot(Math.min(noise(), lateNoise()), Math.min(other.noise(), other.lateNoise()));
        boolean inAllSeeds = gap.seeds().stream().allMatch(seed -> gap.at(seed) > 0);
        return gap.average() > 0 && (isSignificant(gap, LEVEL) || (inAllSeeds && gap.average() > noise));
    }

    /** Returns how far the mean of all seeds may stray by chance. */
    double noise() {
        return noise(
                samples -> travel(samples) - Math.abs(samples[samples.length - 1] - samples[0]),
                samples -> samples.length - 1,
                MIN_STEPS);
    }

    /**
     * Returns the noise of the last quarter, because a rough start says nothing about the end. The quarter is short, so
     * all of its movement counts as noise.
     */
    private double lateNoise() {
        return noise(samples -> travel(lastQuarter(samples)), samples -> lastQuarter(samples).length - 1, 2);
    }

    private double noise(ToDoubleFunction<double[]> distance, ToDoubleFunction<double[]> steps, int minSteps) {
        double count = bySeed.values().stream().mapToDouble(steps).sum();
        double step = bySeed.values().stream().mapToDouble(distance).sum() / count;
        return count < minSteps ? Double.POSITIVE_INFINITY : NOISE_STEPS * step / Math.sqrt(bySeed.size());
    }

    SeedValues each(ToDoubleFunction<double[]> summary) {
        return SeedValues.of(bySeed.entrySet(), Map.Entry::getKey, seed -> summary.applyAsDouble(seed.getValue()));
    }

    /** Returns whether a t-test finds that the mean of the seeds is not 0. */
    static boolean isSignificant(SeedValues changes, double level) {
        double[] values = changes.values(changes.seeds());
        return values.length > 1
                && (StatUtils.variance(values) == 0 ? values[0] != 0 : new TTest().tTest(0, values) < level);
    }

    private static double travel(double[] samples) {
        return IntStream.range(1, samples.length)
                .mapToDouble(i -> Math.abs(samples[i] - samples[i - 1]))
                .sum();
    }

    private static double[] lastQuarter(double[] samples) {
        return Arrays.copyOfRange(samples, samples.length - Math.max(1, samples.length / 4), samples.length);
    }
}
