package egoist.node.stream.route;

import java.util.concurrent.TimeUnit;

/**
 * Estimates the packet loss in one direction of a route, from counts of sent and lost packets. Older counts lose weight
 * as time passes and as new packets are counted.
 */
final class LossEstimate {
    /** About this many of the latest packets determine the estimate: ten seconds of a call. */
    private static final double WINDOW_PACKETS = 500;

    private static final double WINDOW_NANOS = (double) TimeUnit.MINUTES.toNanos(10);

    private double packets;
    private double lost;
    private long updatedNanos;

    void add(double newPackets, double newLost, long now) {
        double age = packets == 0 ? 0 : Math.max(0, now - updatedNanos) / WINDOW_NANOS;
        double weight = Math.exp(-newPackets / WINDOW_PACKETS - age);
        packets = weight * packets + newPackets;
        lost = weight * lost + newLost;
        updatedNanos = now;
    }

    /** Returns the share of lost packets, or -1 if none were counted. */
    double share() {
        return packets == 0 ? -1 : lost / packets;
    }

    double lost() {
        return lost;
    }
}
