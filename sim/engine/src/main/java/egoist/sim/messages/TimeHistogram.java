package egoist.sim.messages;

import java.util.Arrays;

/**
 * A histogram of message delivery times, from which means and percentiles are computed. The buckets grow on a
 * logarithmic scale, so the times in one bucket differ by less than 1 part in 256. Memory use does not grow with the
 * number of recorded times.
 */
final class TimeHistogram {
    private static final int MANTISSA_BITS = 8;
    private static final double MICROS_PER_MS = 1e3;

    private long[] counts = new long[0];
    private long total;
    private double sum;
    private int longest;
    private long longestCount;

    void add(int micros) {
        int shift = Math.max(0, Integer.SIZE - Integer.numberOfLeadingZeros(micros) - MANTISSA_BITS - 1);
        int bucket = (shift << MANTISSA_BITS) + (micros >> shift);
        if (bucket >= counts.length) {
            counts = Arrays.copyOf(counts, bucket + (1 << MANTISSA_BITS));
        }
        counts[bucket]++;
        total++;
        sum += micros;
        if (micros >= longest) {
            longestCount = micros == longest ? longestCount + 1 : 1;
            longest = micros;
        }
    }

    /** Returns the share of the times that equal a limit which no time exceeds. */
    double shareAt(long limitMicros) {
        return longest == limitMicros ? (double) longestCount / total : 0;
    }

    /** Returns the mean in ms, or NaN if there are no times. */
    double meanMillis() {
        return sum / total / MICROS_PER_MS;
    }

    /** Returns the time in ms that the given percentage of the times does not exceed, or NaN if there are none. */
    double millis(double percent) {
        long rank = Math.max(1, (long) Math.ceil(percent * total / 100));
        for (int bucket = 0; total > 0; bucket++) {
            rank -= counts[bucket];
            if (rank <= 0) {
                int shift = Math.max(0, (bucket >> MANTISSA_BITS) - 1);
                long lowest = (long) (bucket - (shift << MANTISSA_BITS)) << shift;
                return (lowest + ((1L << shift) - 1) / 2.0) / MICROS_PER_MS;
            }
        }
        return Double.NaN;
    }
}
