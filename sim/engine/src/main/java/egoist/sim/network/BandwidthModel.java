package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * Generates or looks up the available bandwidth between each pair of simulated peers. Implementations are immutable and
 * thread-safe.
 */
public interface BandwidthModel {
    /**
     * Creates the bandwidths of the network that one random seed generates.
     *
     * @throws IllegalArgumentException if the model has no data for a row of the measured network on which a peer is
     *     placed
     */
    Bandwidths start(Placement placement, SeedStreams seeds);

    /** Returns a latency model that places peers only on nodes for which this model has data. */
    default LatencyModel restrict(LatencyModel latency) {
        return latency;
    }

    /** Describes how the model's data files were read. The result is empty if the model reads no file. */
    default List<FileSummary> data() {
        return List.of();
    }

    /**
     * The available bandwidths in one generated network. A bandwidth depends only on the pair of peers and the time.
     */
    interface Bandwidths {
        /**
         * Returns the available bandwidth from one peer to another in kbit/s, 1 to {@link PathAlgebra#MAX_WIDTH}, or
         * {@link PathAlgebra#NO_LINK} if the data has no measurement.
         */
        int kbps(int from, int to, long atMicros);

        /** Returns whether bandwidths change over time. */
        default boolean changes() {
            return false;
        }

        /** Returns notes for readers of the results; usually empty. */
        default List<String> notes() {
            return List.of();
        }
    }
}
