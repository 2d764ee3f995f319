package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.random.SeedStreams;

/**
 * Models how the delay between two simulated peers varies over time and from one message to the next. Implementations
 * are immutable and thread-safe.
 */
public interface JitterModel {
    /** Creates the jitter of the network that one random seed generates. */
    Jitter start(SeedStreams seeds);

    /**
     * The jitter in one generated network. The results depend only on the arguments, so the methods may be called in
     * any order and from any thread.
     */
    interface Jitter {
        /**
         * Returns a link's delay at a time: the base delay with slow changes such as congestion and route shifts.
         *
         * @param baseMicros 1 to {@link PathAlgebra#MAX_LINK_COST}
         * @return 1 to {@link PathAlgebra#MAX_LINK_COST}
         */
        int linkMicros(int baseMicros, int from, int to, long atMicros);

        /** Returns whether link delays change over time. */
        boolean changes();

        /** Returns whether {@link #messageMicros} can exceed the link's delay. */
        default boolean delaysMessages() {
            return true;
        }

        /**
         * Returns the delay of one message sent at a time when the link's delay is {@code linkMicros}.
         *
         * @return {@code linkMicros} to {@link PathAlgebra#MAX_LINK_COST}
         */
        int messageMicros(int linkMicros, int from, int to, long atMicros);
    }
}
