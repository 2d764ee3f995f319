package egoist.sim.measure;

import java.util.Arrays;

/**
 * Collects the times at which a message arrives at peers, and computes quantiles of these times. Each arrival counts
 * with the weight of a peer, such as the peer's stake in a blockchain.
 */
public final class WeightedTimes {
    /** The time of something that never arrives. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The bits for a peer id. The rest holds times of up to about 101 days in microseconds; later ones are clamped. */
    private static final int MIN_PEER_BITS = 20;
    /** Relative allowance for rounding, so that nine of ten equal fractions are 90 % in any scale. */
    private static final double ROUNDING = 1e-12;

    private final double[] weights;
    private final int peerBits;
    /** The arrivals, each with its time in the upper bits and the peer whose weight it has in the lower bits. */
    private long[] times = new long[64];

    private int count;
    private double total;
    private double missed;
    private boolean fractions;
    private boolean sorted;

    /** @param weights the weight of each peer id; not modified */
    public WeightedTimes(double[] weights) {
        this.weights = weights;
        this.peerBits = Math.max(MIN_PEER_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(weights.length));
    }

    /**
     * Adds an arrival that has the weight of the given peer.
     *
     * @param micros its time, or {@link #NEVER} to add the weight only to the total
     */
    public void add(long micros, int peer) {
        double weight = weights[peer];
        total += weight;
        fractions |= weight != Math.rint(weight);
        if (micros == NEVER || weight == 0) {
            missed += weight;
            return;
        }
        if (count == times.length) {
            times = Arrays.copyOf(times, 2 * count);
        }
        times[count++] = Math.min(micros, Long.MAX_VALUE >> peerBits) << peerBits | peer;
        sorted = false;
    }

    /** Returns the earliest time by which {@code percent} of the total weight has arrived, or {@link #NEVER}. */
    public long of(double percent) {
        if (!sorted) {
            Arrays.sort(times, 0, count);
            sorted = true;
        }
        if (percent == 100) {
            // A sum could round the smallest weights away.
            return count == 0 || missed > 0 ? NEVER : times[count - 1] >>> peerBits;
        }
        double needed = percent * total * (fractions ? 1 - ROUNDING : 1);
        double sum = 0;
        for (int i = 0; i < count; i++) {
            sum += weights[(int) times[i] & ((1 << peerBits) - 1)];
            if (100 * sum >= needed) {
                return times[i] >>> peerBits;
            }
        }
        return NEVER;
    }

    /** Returns the share of the total weight that ever arrives, or NaN if the total is zero. */
    public double share() {
        return (total - missed) / total;
    }
}
