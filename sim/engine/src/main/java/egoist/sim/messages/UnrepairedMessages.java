package egoist.sim.messages;

import egoist.sim.measure.Measured;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Simulates the published messages of a scenario that sets {@code repair: false}. In such a scenario, messages spread
 * only by their forwarding algorithm, and peers do not fetch the messages that the algorithm fails to deliver. Not
 * thread-safe.
 */
public interface UnrepairedMessages {
    /** Records that a peer has started or restarted. */
    void joined(int peer, long micros);

    /** Records that a peer has left or crashed. */
    void left(int peer, long micros);

    /**
     * Handles everything before a time, and returns false if it was stopped.
     *
     * @param advanceLinks advances the protocol that maintains the links to a time
     */
    boolean runUntil(long untilMicros, LongConsumer advanceLinks, BooleanSupplier stopped);

    /** Returns the measures, labelled with their classes. It must be called once, at the end of the run. */
    List<Measured> finish();
}
