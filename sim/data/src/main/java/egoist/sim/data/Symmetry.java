package egoist.sim.data;

import java.util.BitSet;
import java.util.function.IntBinaryOperator;

/**
 * Helper methods for a matrix of network measurements, in which the value from node A to node B may differ from the
 * value from B to A. They fill a missing direction from the opposite one, transpose the matrix, and check whether all
 * nodes can reach each other.
 */
public final class Symmetry {
    private Symmetry() {}

    /**
     * Makes a matrix symmetric by using each value from node A to node B also from B to A. Does nothing if any pair of
     * nodes was measured in both directions.
     *
     * @param minValue the smallest value that counts as measured; 1 if a zero may mean "not measured"
     * @return whether any value was copied
     */
    static boolean mirror(int[][] values, int minValue) {
        boolean any = false;
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b < a; b++) {
                boolean forward = values[a][b] >= minValue;
                boolean backward = values[b][a] >= minValue;
                if (forward && backward) {
                    return false;
                }
                any |= forward || backward;
            }
        }
        for (int a = 0; a < values.length && any; a++) {
            for (int b = 0; b < a; b++) {
                int value = Math.max(values[a][b], values[b][a]);
                values[a][b] = value;
                values[b][a] = value;
            }
        }
        return any;
    }

    /**
     * Gives each direction that has no value the value of the reverse direction.
     *
     * @param kept the directions that stay without a value, as {@link #direction} numbers them
     * @return the number of values that were copied
     */
    static long mirrorEach(int[][] values, BitSet kept) {
        long copied = 0;
        for (int from = 0; from < values.length; from++) {
            for (int to = 0; to < values.length; to++) {
                if (values[from][to] < 0 && values[to][from] >= 0 && !kept.get(direction(from, to))) {
                    values[from][to] = values[to][from];
                    copied++;
                }
            }
        }
        return copied;
    }

    public static int direction(int from, int to) {
        return from * Measurements.MAX_NODES + to;
    }

    /** Swaps senders and receivers in place and returns the network with an updated summary. */
    public static Measurements transpose(Measurements network) {
        int[][] values = network.values();
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b < a; b++) {
                int value = values[a][b];
                values[a][b] = values[b][a];
                values[b][a] = value;
            }
        }
        return network.with(network.summary().noted("transposed"))
                .withChoices(choices -> choices.withColumns(choices.to(), choices.from(), choices.value()));
    }

    /** Returns the number of unordered pairs that have a value in at least one direction. */
    static long linkedPairs(int[][] values) {
        long pairs = 0;
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b < a; b++) {
                pairs += values[a][b] < 0 && values[b][a] < 0 ? 0 : 1;
            }
        }
        return pairs;
    }

    /**
     * Returns whether every node can reach every other node if each measured cell of the matrix is a directed link
     * from the node of its row to the node of its column.
     */
    static boolean isStronglyConnected(int[][] values) {
        return reachesAll(values.length, (from, to) -> values[from][to])
                && reachesAll(values.length, (from, to) -> values[to][from]);
    }

    private static boolean reachesAll(int size, IntBinaryOperator link) {
        boolean[] seen = new boolean[size];
        int[] queue = new int[size];
        int count = 1;
        seen[0] = true;
        for (int head = 0; head < count && count < size; head++) {
            for (int to = 0; to < size; to++) {
                if (!seen[to] && link.applyAsInt(queue[head], to) >= 0) {
                    seen[to] = true;
                    queue[count++] = to;
                }
            }
        }
        return count == size;
    }
}
