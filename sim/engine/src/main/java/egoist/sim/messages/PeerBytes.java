package egoist.sim.messages;

import java.util.stream.IntStream;

/**
 * Counts the bytes that each simulated peer has sent and received for one kind of published messages. All arrays are
 * indexed by peer id.
 *
 * @param payload the bytes of copies that it has sent
 * @param notices the other bytes that it has sent
 * @param received the content that has arrived at it
 * @param needed the part of that content that it wanted and lacked
 */
record PeerBytes(double[] uplinkMbps, long[] payload, long[] notices, long[] received, long[] needed) {
    static PeerBytes none(double[] uplinkMbps) {
        int peers = uplinkMbps.length;
        return new PeerBytes(uplinkMbps, new long[peers], new long[peers], new long[peers], new long[peers]);
    }

    long[] sent(DeliveryLog.Sent kind) {
        return kind == DeliveryLog.Sent.PAYLOAD ? payload : notices;
    }

    /** Returns the time that the busiest uplink needs for its bytes. */
    double busiestMicros() {
        return IntStream.range(0, uplinkMbps.length)
                .mapToDouble(peer -> (double) (payload[peer] + notices[peer]) * Byte.SIZE / uplinkMbps[peer])
                .max()
                .orElse(0);
    }
}
