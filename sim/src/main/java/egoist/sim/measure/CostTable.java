package egoist.sim.measure;

import egoist.protocol.annotation.Internal;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.LinkCosts;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Link costs by row, cached if they are constant and there are at most {@value #REMEMBERED_PEERS} peers. All policies,
 * degrees and threads that use a world share its table.
 *
 * @hidden
 */
@Internal
public final class CostTable {
    /**
     * The maximum number of peers for which link costs are cached. With more peers, the memory (4 bytes per pair) is
     * not worth the time saved.
     */
    public static final int REMEMBERED_PEERS = 4_096;

    private final LinkCosts world;
    private final PathAlgebra algebra;
    private final AtomicReferenceArray<int[]> rows;

    public CostTable(LinkCosts world, PathAlgebra algebra) {
        this.world = world;
        this.algebra = algebra;
        this.rows = new AtomicReferenceArray<>(world.changes() || world.peers() > REMEMBERED_PEERS ? 0 : world.peers());
    }

    public int peers() {
        return world.peers();
    }

    public PathAlgebra algebra() {
        return algebra;
    }

    /** Returns whether costs change over time. */
    public boolean changes() {
        return world.changes();
    }

    /**
     * Returns the costs of the links from a peer to every other. The array is read-only, and valid until the next call
     * with the same buffer.
     *
     * @param buffer filled and returned if rows are not cached; at least {@link #peers()} long
     */
    public int[] row(int from, long atMicros, int[] buffer) {
        if (rows.length() == 0) {
            world.row(from, atMicros, buffer);
            return buffer;
        }
        int[] row = rows.get(from);
        if (row == null) {
            row = new int[peers()];
            world.row(from, atMicros, row);
            rows.set(from, row);
        }
        return row;
    }

    /** Returns the cost of one link, or {@link PathAlgebra#NO_LINK}. */
    public int cost(int from, int to, long atMicros) {
        int[] row = rows.length() == 0 ? null : rows.get(from);
        return row == null ? world.cost(from, to, atMicros) : row[to];
    }

    /** Returns the largest cost of any link at the given time, at least 1. */
    public int largest(long atMicros) {
        int largest = 1;
        int[] buffer = new int[peers()];
        for (int from = 0; from < peers(); from++) {
            for (int cost : row(from, atMicros, buffer)) {
                largest = Math.max(largest, cost);
            }
        }
        return largest;
    }
}
