package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the costs of the paths that the measurement of one sample has found, so that {@link RewiringLog} need not search
 * for them again. It keeps none if they would take too much memory.
 */
public final class KeptPaths {
    /** Limits the paths of a sample to 32 MB. */
    private static final int MAX_PEERS = 2_896;

    private static final int NO_PATH = -1;

    private final PathAlgebra algebra;
    private final int[] @Nullable [] rows;

    /** Prepares for the paths among a number of peer ids. */
    public KeptPaths(PathAlgebra algebra, int peers) {
        this.algebra = algebra;
        this.rows = new int[peers > MAX_PEERS ? 0 : peers][];
    }

    /** Keeps the best paths from a source, with any number of relays, unless a cost exceeds an int. */
    public void put(int source, long[] costs) {
        if (rows.length == 0) {
            return;
        }
        long unreachable = algebra.unreachable();
        int[] row = new int[rows.length];
        long bits = 0;
        for (int target = 0; target < row.length; target++) {
            // Nothing reads the path to the source itself, whose bandwidth is unlimited.
            boolean none = target == source || costs[target] == unreachable;
            row[target] = none ? NO_PATH : (int) costs[target];
            bits |= none ? 0 : costs[target];
        }
        rows[source] = bits <= Integer.MAX_VALUE ? row : null;
    }

    boolean has(int source) {
        return rows.length > 0 && rows[source] != null;
    }

    /** Writes the paths from a source that it {@link #has} into an array, and returns that array. */
    long[] copy(int source, long[] costs) {
        int[] row = Objects.requireNonNull(rows[source]);
        long unreachable = algebra.unreachable();
        Arrays.setAll(costs, target -> row[target] == NO_PATH ? unreachable : row[target]);
        costs[source] = algebra.empty();
        return costs;
    }
}
