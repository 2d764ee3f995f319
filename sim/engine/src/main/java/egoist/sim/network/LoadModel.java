package egoist.sim.network;

import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * Generates or looks up the processor load of each simulated peer's host over time. Implementations are immutable and
 * thread-safe.
 */
public interface LoadModel {
    /**
     * Creates the loads of the network that one random seed generates.
     *
     * @throws IllegalArgumentException if the model has no load for a row of the measured network on which a peer is
     *     placed
     */
    Loads start(Placement placement, SeedStreams seeds);

    /** Returns the time after which the shortest load trace repeats, or {@code Long.MAX_VALUE} if none does. */
    default long lastsMicros() {
        return Long.MAX_VALUE;
    }

    /** Describes how the model's data files were read. The result is empty if the model reads no file. */
    default List<FileSummary> data() {
        return List.of();
    }

    /** The processor loads in one generated network. A load depends only on the peer and the time. */
    interface Loads {
        /**
         * Returns a peer's load in thousandths (1000 = one busy processor), 1 to 2^26-1. It is never 0, so no hop is
         * free.
         */
        int thousandths(int peer, long atMicros);

        /** Returns whether loads change over time. */
        default boolean changes() {
            return false;
        }

        /** Returns the same loads, marked as varying over time: {@link #changes} returns true for the result. */
        static Loads changing(Loads loads) {
            return new Loads() {
                @Override
                public int thousandths(int peer, long atMicros) {
                    return loads.thousandths(peer, atMicros);
                }

                @Override
                public boolean changes() {
                    return true;
                }
            };
        }

        /** Returns notes for readers of the results; usually empty. */
        default List<String> notes() {
            return List.of();
        }
    }
}
