package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import java.util.List;

/**
 * The positions of the simulated peers in a physical network, and the resulting delays between them before jitter is
 * added. A {@link LatencyModel} creates one placement for each random seed. Implementations are immutable and
 * thread-safe.
 */
public interface Placement {
    /** Returns the number of peers; their ids are 0 to peers-1. */
    int peers();

    /**
     * Returns the row of the measured data (one measured node) on which a peer is placed. In a generated network, the
     * result is the peer's id.
     */
    default int row(int peer) {
        return peer;
    }

    /** Returns a peer's location, which most generated networks do not define. */
    default Place place(int peer) {
        return Place.UNKNOWN;
    }

    /**
     * Returns the one-way delay in microseconds without jitter, 1 to {@link PathAlgebra#MAX_LINK_COST}; 0 from a peer
     * to itself; {@link PathAlgebra#NO_LINK} if the data has no measurement. It depends on time only if the data is a
     * time series.
     */
    int oneWayMicros(int from, int to, long atMicros);

    /** Returns whether delays change over time. */
    default boolean changes() {
        return false;
    }

    /** Returns true if every pair of peers is known to have a delay at all times, so that callers need not check each pair. */
    default boolean isComplete() {
        return false;
    }

    /** Fills {@code delays[to]} with {@link #oneWayMicros} for every peer {@code to}. */
    default void row(int from, long atMicros, int[] delays) {
        for (int to = 0; to < peers(); to++) {
            delays[to] = oneWayMicros(from, to, atMicros);
        }
    }

    /** Returns notes for readers of the results, such as how many pairs have no measurement; usually empty. */
    default List<String> notes() {
        return List.of();
    }
}
