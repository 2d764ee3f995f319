package egoist.sim.application.propagation;

import java.util.Arrays;

/** Computes weighted quantiles of arrival times. */
final class WeightedTimes {
    /** The largest weight that one arrival time may have in the weighted quantiles. */
    static final int MAX_WEIGHT = (1 << 20) - 1;

    private static final int WEIGHT_BITS = 20;
    /** Latest time that can be stored, about 101 days in microseconds. Later times are clamped to it. */
    private static final long MAX_MICROS = Long.MAX_VALUE >> WEIGHT_BITS;

    /** The arrivals, each with its time in the upper bits and its weight in the lower bits. */
    private long[] times = new long[64];

    private int count;
    private long total;
    private boolean sorted;

    /**
     * Adds an arrival.
     *
     * @param micros its time, or {@link Spread#NEVER} to add the weight only to the total
     */
    void add(long micros, int weight) {
        total += weight;
        if (micros == Spread.NEVER) {
            return;
        }
        if (count == times.length) {
            times = Arrays.copyOf(times, 2 * count);
        }
        times[count++] = Math.min(micros, MAX_MICROS) << WEIGHT_BITS | weight;
        sorted = false;
    }

    /** Returns the earliest time by which {@code percent} of the total weight has arrived, or {@link Spread#NEVER}. */
    long of(int percent) {
        if (!sorted) {
            Arrays.sort(times, 0, count);
            sorted = true;
        }
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += times[i] & MAX_WEIGHT;
            if (100 * sum >= percent * total) {
                return times[i] >>> WEIGHT_BITS;
            }
        }
        return Spread.NEVER;
    }

    /** Returns the share of the total weight that ever arrives, or NaN if the total is zero. */
    double share() {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += times[i] & MAX_WEIGHT;
        }
        return (double) sum / total;
    }
}
