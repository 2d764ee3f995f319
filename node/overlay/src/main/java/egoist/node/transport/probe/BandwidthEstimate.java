package egoist.node.transport.probe;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Estimates the available bandwidth from this node to one other member, as the median of the last three measurements.
 * It also says when a new measurement differs so much from the others that it should be repeated.
 *
 * <p>A measurement should be repeated unless it is within 25 % of at least one of the two previous measurements.
 * {@link BandwidthTable} makes at most two such repetitions in a row.
 */
final class BandwidthEstimate {
    static final int SAMPLES = 3;

    /** Two rates differ greatly if their ratio exceeds this. */
    private static final double GREAT_RATIO = 1.25;

    private static final int NO_CEILING = Integer.MAX_VALUE;

    private final Deque<Integer> samples = new ArrayDeque<>();
    private int lineKbps = BandwidthSearch.ASSUMED_KBPS;
    private int ceilingKbps = NO_CEILING;

    static boolean farAbove(int kbps, int otherKbps) {
        return kbps > GREAT_RATIO * otherKbps;
    }

    static boolean agree(int kbps, int otherKbps) {
        return kbps > 0 && !farAbove(kbps, otherKbps) && !farAbove(otherKbps, kbps);
    }

    /** Returns the median of the latest readings, the higher one of two, or 0 if there is none. */
    int kbps() {
        return samples.isEmpty()
                ? 0
                : Math.min(ceilingKbps, samples.stream().sorted().toList().get(samples.size() / 2));
    }

    /** Returns the rate that the path is expected to carry, which sets the size of a train and its cost. */
    int lineKbps() {
        return lineKbps;
    }

    /**
     * Adds the result of a measurement, and returns whether it needs a confirmation.
     *
     * @param fallenKbps the rate to which another path has just fallen, or 0; it confirms a reading that agrees with it
     */
    boolean add(BandwidthSearch search, int fallenKbps) {
        int reading = search.availableKbps();
        if (reading == 0) {
            boolean largeTrain = farAbove(lineKbps, BandwidthSearch.ASSUMED_KBPS); // a smaller one may pass
            lineKbps = Math.min(lineKbps, BandwidthSearch.ASSUMED_KBPS);
            return largeTrain;
        }
        if (agree(reading, fallenKbps)) {
            remember(reading);
        } else if (ceilingKbps != NO_CEILING) {
            remember(ceilingKbps);
        }
        remember(reading);
        ceilingKbps = NO_CEILING;
        lineKbps = search.lineKbps();
        return samples.stream().filter(sample -> agree(sample, reading)).count() < 2;
    }

    private void remember(int kbps) {
        samples.addLast(kbps);
        if (samples.size() > SAMPLES) {
            samples.removeFirst();
        }
    }

    /** Assumes that this path is no wider than another, until a reading shows otherwise. */
    void limitTo(BandwidthEstimate other) {
        ceilingKbps = other.kbps();
        lineKbps = Math.min(lineKbps, other.lineKbps);
    }

    /** Removes a ceiling that a reading of another path disproves. */
    void liftCeilingBelow(int readingKbps) {
        if (farAbove(readingKbps, ceilingKbps)) {
            ceilingKbps = NO_CEILING;
        }
    }
}
