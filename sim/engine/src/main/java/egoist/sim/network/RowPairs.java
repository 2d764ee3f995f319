package egoist.sim.network;

import java.util.stream.IntStream;

/**
 * Counts pairs of simulated peers in a network whose delays or bandwidths come from a matrix of measurements between
 * real hosts. Each peer is placed on one of those hosts, and so has one row of the matrix. A pair of peers counts if
 * its two rows meet a given condition, for example that no delay was measured between them. The count loops over pairs
 * of rows rather than pairs of peers, because a million peers may share a few rows.
 */
public final class RowPairs {
    private RowPairs() {}

    /** A property of an ordered pair of rows, which may be the same row. */
    public interface Property {
        boolean holds(int from, int to);
    }

    /**
     * Returns the number of ordered pairs of different peers whose rows have a property.
     *
     * @param rows the row of each peer, less than {@code size}
     */
    public static long count(int[] rows, int size, Property property) {
        long[] peers = new long[size];
        for (int row : rows) {
            peers[row]++;
        }
        int[] used = IntStream.range(0, size).filter(row -> peers[row] > 0).toArray();
        long count = 0;
        for (int from : used) {
            for (int to : used) {
                count += property.holds(from, to) ? peers[from] * (peers[to] - (from == to ? 1 : 0)) : 0;
            }
        }
        return count;
    }
}
