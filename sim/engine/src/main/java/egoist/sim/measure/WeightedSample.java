package egoist.sim.measure;

import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * Draws a random sample of peers, in which a peer's chance is proportional to its weight. It uses systematic sampling:
 * it picks evenly spaced positions along the cumulative weights, starting at a random offset.
 */
public final class WeightedSample {
    /** The sum to which weights are scaled so that peers can be drawn in whole numbers. */
    private static final double TICKETS = 0x1p50;

    private WeightedSample() {}

    /**
     * Returns {@code count} of the given peers; a heavy one may be among them several times.
     *
     * @param weights the weight of each peer id
     * @param whole whether the weights are whole numbers, which need no scaling
     */
    public static int[] of(int[] peers, double[] weights, boolean whole, int count, SplitMix64 random) {
        double sum = Arrays.stream(peers).mapToDouble(peer -> weights[peer]).sum();
        IntToLongFunction tickets = peer -> Math.round(whole ? weights[peer] : weights[peer] / sum * TICKETS);
        long total = Arrays.stream(peers).mapToLong(tickets).sum();
        long first = random.nextLong(total);
        int[] drawn = new int[count];
        long below = 0;
        int next = 0;
        for (int peer : peers) {
            below += tickets.applyAsLong(peer);
            // This is (first + next * total) / count, whose product would overflow.
            while (next < count && next * (total / count) + (first + next * (total % count)) / count < below) {
                drawn[next++] = peer;
            }
        }
        return drawn;
    }
}
