package egoist.sim.application.graph;

import egoist.sim.measure.Measured;
import java.util.ArrayList;
import java.util.List;

/**
 * A histogram of node degrees or hop counts in an overlay, with their mean, maximum and cumulative distribution. All
 * counted values must be less than the number of peers.
 */
final class CountHistogram {
    /**
     * The reported distribution has a value for every number up to this one, and beyond it for two numbers in each
     * doubling.
     */
    private static final int EVERY_NUMBER = 32;

    private final long[] counts;
    private long counted;
    private long missing;
    private long sum;
    private int max = -1;

    CountHistogram(int peers) {
        counts = new long[peers];
    }

    /** Adds a number, or {@link PathCounts#UNREACHED}, which counts only as exceeding all limits. */
    void add(int number) {
        if (number == PathCounts.UNREACHED) {
            missing++;
            return;
        }
        counts[number]++;
        counted++;
        sum += number;
        max = Math.max(max, number);
    }

    /** Adds the hops from a source to the other peers. */
    void addHops(int[] hops, int source, int[] present) {
        for (int target : present) {
            if (target != source) {
                add(hops[target]);
            }
        }
    }

    double mean() {
        return (double) sum / counted;
    }

    double max() {
        return counted == 0 ? Double.NaN : max;
    }

    /**
     * Returns the cumulative distribution. Its limits depend only on the number of peers, because a limit that some
     * seeds lack would distort the mean over the seeds.
     */
    List<Measured> atMost(String name) {
        List<Measured> shares = new ArrayList<>();
        long within = 0;
        int limit = 0;
        for (int number = 0; number < counts.length; number++) {
            within += counts[number];
            if (number == limit || number == counts.length - 1) {
                shares.add(new Measured(name, Integer.toString(number), (double) within / (counted + missing)));
                limit += limit < EVERY_NUMBER ? 1 : Integer.highestOneBit(limit) / 2;
            }
        }
        return shares;
    }
}
