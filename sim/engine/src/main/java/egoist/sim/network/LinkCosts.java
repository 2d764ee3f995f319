package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import org.jspecify.annotations.Nullable;

/**
 * Gives the cost of a direct link between any two simulated peers at any simulated time. The values are derived from
 * the network model, rather than measured by the peers. Implementations are thread-safe, and always return the same
 * cost for the same arguments.
 *
 * <p>Depending on what the peers optimize, a cost is the one-way delay in microseconds, the available bandwidth in
 * kbit/s, or the sender's processor load in thousandths (EGOIST paper, CoNEXT 2008, section 4.1). In all three cases, a
 * peer cannot link to itself, or to a peer to which no delay was measured.
 */
public interface LinkCosts {
    int peers();

    /** Returns whether costs may change over time. */
    default boolean changes() {
        return true;
    }

    /**
     * Returns the cost of a link, 0 to {@link PathAlgebra#MAX_LINK_COST}, or {@link PathAlgebra#NO_LINK} if the link
     * is impossible.
     */
    int cost(int from, int to, long atMicros);

    /**
     * Reads the data behind the costs between a peer and several others in one short loop, so that the cache misses
     * overlap and the following calls of {@link #cost} are fast.
     *
     * @return a meaningless value, which the caller must store so that the compiler keeps the reads
     */
    default int prefetch(int from, int[] others, int count) {
        return 0;
    }

    /**
     * Fills {@code costs[to]} with {@link #cost} for every peer {@code to}.
     *
     * @param costs at least {@link #peers()} long
     */
    void row(int from, long atMicros, int[] costs);

    /** Builds an index for finding each peer's cheapest links; returns null if these costs have none. */
    default @Nullable Proximity proximity() {
        return null;
    }

    /**
     * Returns true if every peer is known to have a path to every other at all times.
     */
    default boolean isComplete() {
        return false;
    }
}
