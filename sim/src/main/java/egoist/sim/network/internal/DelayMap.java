package egoist.sim.network.internal;

import egoist.protocol.random.SplitMix64;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/**
 * Positions in a plane whose distances approximate the delays between peers, in microseconds. Random pairs move towards
 * their right distance in ever smaller steps, which takes linear time and tolerates pairs without a measurement.
 */
public final class DelayMap {
    /** The number of peers of the largest network that is drawn. */
    public static final int MAX_PEERS = 20_000;

    private static final int ROUNDS = 200;
    private static final int SAMPLED_PAIRS = 1000;

    /** Delays are capped at this multiple of their median, so that one remote peer does not fill the map. */
    private static final double MAX_MEDIANS = 3;

    private final double[] xs;
    private final double[] ys;

    /** @param delays the one-way delay from one peer to another; not positive if it is unknown */
    public DelayMap(int peers, IntBinaryOperator delays) {
        SplitMix64 random = new SplitMix64(peers);
        int[] sample = IntStream.range(0, SAMPLED_PAIRS)
                .map(pair -> delays.applyAsInt(random.nextInt(peers), random.nextInt(peers)))
                .filter(delay -> delay > 0)
                .sorted()
                .toArray();
        double median = sample.length == 0 ? 1000 : sample[sample.length / 2];
        xs = IntStream.range(0, peers)
                .mapToDouble(peer -> random.nextDouble(median))
                .toArray();
        ys = IntStream.range(0, peers)
                .mapToDouble(peer -> random.nextDouble(median))
                .toArray();
        for (int round = ROUNDS; round > 0; round--) {
            double share = Math.min(1, 2.0 * round / ROUNDS);
            for (int peer = 0; peer < peers; peer++) {
                int other = random.nextInt(peers);
                int delay = delays.applyAsInt(peer, other);
                if (delay > 0) {
                    move(peer, other, Math.min(delay, MAX_MEDIANS * median), share);
                }
            }
        }
    }

    /** Moves two peers along the line between them, which removes a share of the error of their distance. */
    private void move(int one, int other, double wanted, double share) {
        double dx = xs[one] - xs[other];
        double dy = ys[one] - ys[other];
        double distance = StrictMath.sqrt(dx * dx + dy * dy);
        double step = distance == 0 ? 0 : share * (wanted - distance) / distance / 2;
        xs[one] += step * dx;
        ys[one] += step * dy;
        xs[other] -= step * dx;
        ys[other] -= step * dy;
    }

    public long x(int peer) {
        return Math.round(xs[peer]);
    }

    public long y(int peer) {
        return Math.round(ys[peer]);
    }
}
