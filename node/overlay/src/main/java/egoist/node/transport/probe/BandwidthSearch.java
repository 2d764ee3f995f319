package egoist.node.transport.probe;

/**
 * Computes one measurement of a network path's available bandwidth from a series of packet trains (bursts of datagrams
 * sent at a fixed rate). It chooses the rate of each train, and does no I/O.
 *
 * <p>Suppose that a path has capacity C and carries other traffic at rate X. If a train of rate R overloads the path,
 * the train takes (R + X) / C times as long to arrive as it took to send. This factor is called the stretch. The search
 * raises R until a train is clearly stretched, and then sends one more train at the rate at which the stretched one
 * arrived. Stretch is linear in R, so the two results give the rate at which it equals 1. That rate is the available
 * bandwidth, C - X.
 */
final class BandwidthSearch {
    /** The rate that is assumed for a path until a train has passed it. */
    static final int ASSUMED_KBPS = 5000;

    private static final int MIN_KBPS = 300;
    private static final int MAX_KBPS = 3_000_000;
    private static final int MAX_TRAINS = 8;
    private static final int GROWTH = 3;
    private static final double CLEAR_STRETCH = 1.5;
    /** On a full line, a new connection still gets a share, because the others slow down. */
    private static final double MIN_SHARE = 0.1;

    private int nextKbps;
    private int trains;
    private int overloadKbps;
    private int lineKbps;
    private int availableKbps;
    private double capacityKbps;
    private long ownKbps;
    private boolean complete;

    /** @param expectedKbps the {@link #lineKbps} of the previous measurement */
    BandwidthSearch(int expectedKbps) {
        nextKbps = above(expectedKbps);
    }

    private static int above(int kbps) {
        return Math.max(MIN_KBPS, Math.min(kbps, MAX_KBPS / GROWTH) * GROWTH);
    }

    /** Returns the number of packets in a measurement of a line whose rate is as expected. */
    static int usualPackets(int kbps) {
        return new Train(1, above(kbps)).packets() + new Train(1, kbps).packets();
    }

    /**
     * Sets the rate at which this node was sending on the path before the first train. The node's TCP traffic yields to
     * a train in the machine's own queue, so the trains alone could report a full line as free.
     */
    void ownTraffic(long kbps) {
        ownKbps = kbps;
    }

    boolean isDone() {
        return complete || trains == MAX_TRAINS;
    }

    int nextKbps() {
        return nextKbps;
    }

    /** Takes the arrival rate of the train sent at {@link #nextKbps}, or 0 if too little of it arrived. */
    void arrived(int kbps) {
        trains++;
        if (overloadKbps > 0) {
            availableKbps = kbps == 0 ? lineKbps : extrapolate(kbps);
            complete = true;
        } else if (kbps == 0) {
            nextKbps = Math.max(MIN_KBPS, nextKbps / 2);
        } else if (nextKbps >= CLEAR_STRETCH * kbps || nextKbps == MAX_KBPS) {
            overloadKbps = nextKbps;
            lineKbps = kbps;
            availableKbps = kbps;
            nextKbps = kbps;
            complete = kbps < MIN_KBPS; // another train would take too long
        } else {
            lineKbps = Math.max(lineKbps, kbps);
            availableKbps = lineKbps;
            nextKbps = above(kbps);
        }
    }

    private int extrapolate(int kbps) {
        double firstStretch = (double) overloadKbps / lineKbps;
        double stretch = (double) lineKbps / kbps;
        if (stretch >= firstStretch) {
            return kbps; // the traffic has changed between the trains
        }
        capacityKbps = (overloadKbps - lineKbps) / (firstStretch - stretch);
        return (int) Math.ceil(Math.max(MIN_SHARE * kbps, lineKbps - (stretch - 1) * capacityKbps));
    }

    /** Returns the rate that the path has carried, or 0 if no train has passed. */
    int lineKbps() {
        return lineKbps;
    }

    /** Returns the estimate, or 0 if no train has passed. */
    int availableKbps() {
        double unused = Math.max(lineKbps, capacityKbps) - ownKbps;
        return (int) Math.min(availableKbps, Math.ceil(Math.max(MIN_SHARE * lineKbps, unused)));
    }
}
