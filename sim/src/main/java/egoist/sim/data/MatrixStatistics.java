package egoist.sim.data;

import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;

/** What values a matrix holds between different nodes, counted in one pass over it and a second for the median. */
final class MatrixStatistics {
    /** The high bits of values are counted first, then the low ones of the median's. */
    private static final int LOW_BITS = 10;

    private final int[][] values;
    /** Only bandwidths beyond 67 Gbit/s have more. */
    private long[] high = new long[(PathAlgebra.MAX_LINK_COST >>> LOW_BITS) + 1];

    /** How often each value of one of those occurs, kept for the other middle value. */
    private final long[] low = new long[1 << LOW_BITS];

    private int counted = -1;

    /** Smallest value above 0; 0 if there is none. */
    final int smallest;

    final int largest;

    /** How often the largest value occurs. */
    final long largestCount;

    /** The largest value but that one; 0 if there is none. */
    final int secondLargest;

    final long zeros;
    final long missing;
    final long measured;

    MatrixStatistics(int[][] values) {
        this.values = values;
        int least = Integer.MAX_VALUE;
        int most = 0;
        int second = 0;
        long times = 0;
        long none = 0;
        long nothing = -values.length;
        for (int[] row : values) {
            for (int value : row) {
                if (value > 0) {
                    if (value > PathAlgebra.MAX_LINK_COST && value >>> LOW_BITS >= high.length) {
                        high = Arrays.copyOf(high, (value >>> LOW_BITS) + 1);
                    }
                    high[value >>> LOW_BITS]++;
                    least = Math.min(least, value);
                    if (value >= most) {
                        second = value > most ? most : second;
                        times = value > most ? 1 : times + 1;
                        most = value;
                    } else if (value > second) {
                        second = value;
                    }
                } else if (value == 0) {
                    none++;
                } else {
                    nothing++;
                }
            }
        }
        high[0] += none;
        smallest = most == 0 ? 0 : least;
        largest = most;
        largestCount = times;
        secondLargest = second;
        zeros = none;
        missing = nothing;
        measured = (long) values.length * (values.length - 1) - nothing;
    }

    /** Share of ordered pairs without a value. */
    double missingShare() {
        return (double) missing / (missing + measured);
    }

    /** The middle value, the mean of the two middle ones; NaN if nothing is measured. */
    double median() {
        if (measured == 0) {
            return Double.NaN;
        }
        int first = nth((measured - 1) / 2);
        return (measured & 1) == 1 ? first : (first + (double) nth(measured / 2)) / 2;
    }

    private int nth(long rank) {
        int bucket = 0;
        long left = rank;
        while (left >= high[bucket]) {
            left -= high[bucket++];
        }
        if (bucket != counted) {
            count(bucket);
        }
        int value = 0;
        while (left >= low[value]) {
            left -= low[value++];
        }
        return bucket << LOW_BITS | value;
    }

    private void count(int bucket) {
        Arrays.fill(low, 0);
        for (int[] row : values) {
            for (int value : row) {
                if (value >>> LOW_BITS == bucket) {
                    low[value & (low.length - 1)]++;
                }
            }
        }
        counted = bucket;
    }

    /** As people say it: round trips in ms, Mbit/s, or per cent. */
    Spread spread(Quantity quantity) {
        double scale = quantity.displayFactor();
        return measured == 0
                ? new Spread(Double.NaN, Double.NaN, Double.NaN, quantity.unit())
                : new Spread((zeros > 0 ? 0 : smallest) / scale, median() / scale, largest / scale, quantity.unit());
    }
}
