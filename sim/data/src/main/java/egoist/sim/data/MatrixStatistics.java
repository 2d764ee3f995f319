package egoist.sim.data;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.input.ValueRange;
import java.util.Arrays;

/**
 * Computes statistics of a matrix of delays or bandwidths, such as the minimum, median, maximum and number of missing
 * values. The caller must have marked the diagonal as missing. The median is found with a two-level histogram, which
 * avoids sorting up to 25 million values.
 */
final class MatrixStatistics {
    /**
     * The number of least significant bits that are dropped from a matrix value to get its histogram bucket, so that
     * each bucket covers 1,024 consecutive integers. To find the median, a first pass counts the values in each
     * bucket, and a second pass counts each integer in the bucket that holds the median.
     */
    private static final int LOW_BITS = 10;

    private final int[][] values;
    /**
     * The coarse histogram: element {@code i} is the number of matrix values from {@code 1024 * i} to
     * {@code 1024 * i + 1023}. The array is enlarged only for bandwidths above 67 Gbit/s.
     */
    private long[] high = new long[(PathAlgebra.MAX_LINK_COST >>> LOW_BITS) + 1];

    /**
     * The fine histogram: how often each of the 1,024 integers in the bucket with the index {@code counted} occurs in
     * the matrix. It is kept because the median of an even number of values needs two lookups, usually in the same
     * bucket.
     */
    private final long[] low = new long[1 << LOW_BITS];

    private int counted = -1;

    /** The smallest positive value in the matrix; 0 if there is none. */
    final int smallest;

    final int largest;

    /** The number of cells that hold the matrix's largest value. */
    final long largestCount;

    /** The second largest distinct value in the matrix; 0 if there is none. */
    final int secondLargest;

    final long zeros;
    final long missing;
    final long measured;

    MatrixStatistics(int[][] values) {
        this.values = values;
        int min = Integer.MAX_VALUE;
        int max = 0;
        int second = 0;
        long maxCount = 0;
        long zeroCount = 0;
        long missingCount = -values.length;
        for (int[] row : values) {
            for (int value : row) {
                if (value > 0) {
                    if (value > PathAlgebra.MAX_LINK_COST && value >>> LOW_BITS >= high.length) {
                        high = Arrays.copyOf(high, (value >>> LOW_BITS) + 1);
                    }
                    high[value >>> LOW_BITS]++;
                    min = Math.min(min, value);
                    if (value >= max) {
                        second = value > max ? max : second;
                        maxCount = value > max ? 1 : maxCount + 1;
                        max = value;
                    } else if (value > second) {
                        second = value;
                    }
                } else if (value == 0) {
                    zeroCount++;
                } else {
                    missingCount++;
                }
            }
        }
        high[0] += zeroCount;
        smallest = max == 0 ? 0 : min;
        largest = max;
        largestCount = maxCount;
        secondLargest = second;
        zeros = zeroCount;
        missing = missingCount;
        measured = (long) values.length * (values.length - 1) - missingCount;
    }

    /** Returns the share of the cells outside the diagonal that have no measurement, from 0 to 1. */
    double missingShare() {
        return (double) missing / (missing + measured);
    }

    /** Returns the median, or NaN if nothing was measured. */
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

    /** Returns the smallest, median and largest value in display units: round trips in ms, Mbit/s, or per cent. */
    ValueRange range(Quantity quantity) {
        double scale = quantity.displayFactor();
        return measured == 0
                ? new ValueRange(Double.NaN, Double.NaN, Double.NaN, quantity.unit())
                : new ValueRange(
                        (zeros > 0 ? 0 : smallest) / scale, median() / scale, largest / scale, quantity.unit());
    }
}
