package egoist.sim.measure;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Measures how fast a time series still changes at its end. It cuts the second half of the series into a few blocks,
 * and averages each block. The slope from the middle block to the last block is called the <em>pace</em>. Reports use
 * the pace to warn of simulation results that have not settled. The simulator's mode {@code game} uses it to stop early
 * once the results have settled.
 */
public final class Settling {
    public static final int MIN_BLOCKS = 3;

    /** Smaller changes, as shares of the value, do not count. */
    public static final double MIN_CHANGE = 0.01;

    /** Neighbouring samples resemble each other, so more blocks would overstate the evidence. */
    private static final int MAX_BLOCKS = 6;

    private Settling() {}

    /**
     * Returns whether the final pace of a series would change it by less than {@link #MIN_CHANGE} in another run of the
     * same length, and its second half also stays within a range of that size. Larger fluctuations can hide a slow trend,
     * and give a low pace by chance.
     *
     * @param samples at least {@link #MIN_BLOCKS} values
     */
    public static boolean isLevel(double[] samples) {
        double[] end = Arrays.copyOfRange(samples, secondHalf(samples.length), samples.length);
        double change = Math.max(Math.abs(samples.length * pace(end)), StatUtils.max(end) - StatUtils.min(end));
        return change < MIN_CHANGE * Math.abs(StatUtils.mean(end));
    }

    /** Returns the index at which the second half of a series begins. A short series keeps enough for its blocks. */
    public static int secondHalf(int samples) {
        return Math.max(0, Math.min((samples - 1) / 2, samples - MIN_BLOCKS));
    }

    /** Returns the change for each sample in the later blocks. */
    public static double pace(double[] samples) {
        double[] values = blocks(samples);
        double[] times =
                blocks(IntStream.range(0, samples.length).asDoubleStream().toArray());
        int last = values.length - 1;
        return (values[last] - values[last / 2]) / (times[last] - times[last / 2]);
    }

    /** Cuts the samples into blocks of nearly equal length, and returns their means. */
    public static double[] blocks(double[] samples) {
        int count = Math.min(MAX_BLOCKS, samples.length);
        return IntStream.range(0, count)
                .mapToObj(block -> Arrays.copyOfRange(
                        samples, block * samples.length / count, (block + 1) * samples.length / count))
                .mapToDouble(StatUtils::mean)
                .toArray();
    }
}
