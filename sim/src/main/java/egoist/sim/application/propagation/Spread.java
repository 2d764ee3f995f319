package egoist.sim.application.propagation;

import egoist.protocol.annotation.Internal;

/**
 * The result of propagating one message.
 *
 * @param source the peer that created the message
 * @param arrivalMicros for each peer id, the time from the start until the message arrived, or {@link #NEVER}
 * @param copies number of times the message was sent
 * @hidden
 */
@Internal
public record Spread(int source, long[] arrivalMicros, long copies) {
    /** Arrival time of a peer that never received the message. */
    public static final long NEVER = Long.MAX_VALUE;
}
