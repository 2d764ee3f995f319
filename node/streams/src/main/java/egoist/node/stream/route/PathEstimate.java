package egoist.node.stream.route;

import java.util.Arrays;

/**
 * The measured round-trip time and packet loss of one route to another member, for either TCP or UDP. It keeps the
 * latest three round-trip times, and an estimate of the loss in each direction.
 */
final class PathEstimate {
    private static final int SAMPLES = 3;

    private final long[] roundTrips = new long[SAMPLES];
    private LossEstimate outbound = new LossEstimate();
    private LossEstimate inbound = new LossEstimate();
    private int samples;

    void addRoundTrip(long nanos) {
        System.arraycopy(roundTrips, 0, roundTrips, 1, SAMPLES - 1);
        roundTrips[0] = nanos;
        samples = Math.min(SAMPLES, samples + 1);
    }

    void clearRoundTrips() {
        samples = 0;
    }

    void clearLoss() {
        outbound = new LossEstimate();
        inbound = new LossEstimate();
    }

    void addLoss(Direction direction, long packets, long lost, long now) {
        double each = direction == Direction.ROUND_TRIP ? lost / 2.0 : (double) lost;
        if (direction != Direction.INBOUND) {
            outbound.add((double) packets, each, now);
        }
        if (direction != Direction.OUTBOUND) {
            inbound.add((double) packets, each, now);
        }
    }

    /** Returns the shortest of the latest round trips, because load can only lengthen them; -1 if there is none. */
    long roundTripNanos() {
        return Arrays.stream(roundTrips, 0, samples).min().orElse(-1);
    }

    /** Returns the longest of the latest three round trips, or -1 if there are fewer. */
    long provenRoundTripNanos() {
        return samples < SAMPLES ? -1 : Arrays.stream(roundTrips).max().orElse(-1);
    }

    /**
     * Returns the sum of both directions' loss, or 0 if it is unknown.
     *
     * @param deviations how many standard deviations of the count of lost packets to add; may be negative
     */
    double loss(double deviations) {
        double lost = outbound.lost() + inbound.lost();
        double share = Math.max(0, outbound.share()) + Math.max(0, inbound.share());
        // Less than one loss is a remnant of old counts, whose deviation would be out of all proportion.
        return Math.max(0, share * (1 + deviations / Math.sqrt(Math.max(1, lost))));
    }

    RouteReport.Quality report() {
        return new RouteReport.Quality(roundTripNanos(), outbound.share(), inbound.share());
    }
}
