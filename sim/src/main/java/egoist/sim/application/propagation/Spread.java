package egoist.sim.application.propagation;

import egoist.protocol.annotation.Internal;

/**
 * The result of propagating one message.
 *
 * @param source the peer that created the message
 * @param arrivalMicros for each peer id, the time from the start until the message arrived, or {@link #NEVER}
 * @param copies number of times the message was sent
 * @param notices number of notices sent; counted only if a forwarding rule ran, like the following
 * @param requests number of peers that requested the message after a notice
 * @param bytes size of all copies, notices and requests
 * @hidden
 */
@Internal
public record Spread(int source, long[] arrivalMicros, long copies, long notices, long requests, long bytes) {
    /** Arrival time of a peer that never received the message. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Creates a result in which only copies are counted. */
    public Spread(int source, long[] arrivalMicros, long copies) {
        this(source, arrivalMicros, copies, 0, 0, 0);
    }
}
