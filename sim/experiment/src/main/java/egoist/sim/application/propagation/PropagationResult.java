package egoist.sim.application.propagation;

import egoist.sim.measure.WeightedTimes;
import java.util.Arrays;

/**
 * The result of simulating the broadcast of one message: when the message reached each peer, and how much traffic it
 * caused.
 *
 * @param source the peer that created the message
 * @param arrivalMicros for each peer id, the time from the start until the message arrived, or {@link #NEVER}
 * @param copies number of times the message, or a piece of it, was sent
 * @param notices number of notices sent
 * @param requests number of requests that arrived; with pieces, of those sent
 * @param bytes size of all copies, notices, requests and cancellations
 * @param pieces number of pieces that make one whole copy
 * @param cancellations number of cancellations sent
 * @param extraConnections number of pairs of peers that have no link, but were named to exchange pieces or notices
 */
public record PropagationResult(
        int source,
        long[] arrivalMicros,
        long copies,
        long notices,
        long requests,
        long bytes,
        int pieces,
        long cancellations,
        long extraConnections) {
    /** Arrival time of a peer that never received the message. */
    public static final long NEVER = WeightedTimes.NEVER;

    /** Creates the result for a message that is not cut into pieces. */
    PropagationResult(int source, long[] arrivalMicros, long copies, long notices, long requests, long bytes) {
        this(source, arrivalMicros, copies, notices, requests, bytes, 1, 0, 0);
    }

    /** Returns a new array of times that are all {@link #NEVER}. */
    static long[] never(int length) {
        long[] times = new long[length];
        Arrays.fill(times, NEVER);
        return times;
    }
}
