package egoist.sim.network;

import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/**
 * Computes a position in a plane for each peer, so that reports can draw the overlay. The distance between two
 * positions approximates the delay between the two peers in microseconds.
 *
 * <p>First, up to 300 peers are laid out as anchors: random pairs of them are moved towards their correct distance in
 * ever smaller steps. Each remaining peer is then positioned relative to the anchors in a few steps. This takes linear
 * time, and tolerates pairs whose delay is unknown.
 */
public final class DelayMap {
    /** The number of peers of the largest network that is drawn. */
    public static final int MAX_PEERS = 20_000;

    private static final int MAX_ANCHORS = 300;
    private static final int ROUNDS = 200;
    private static final int STEPS_AMONG_ANCHORS = 24;
    private static final int SAMPLED_PAIRS = 1000;

    /** Delays are capped at this multiple of their median, so that one remote peer does not fill the map. */
    private static final double MAX_MEDIANS = 3;

    private final IntBinaryOperator delays;
    private final SplitMix64 random;
    private final double maxDistance;
    private final int[] anchors;
    private final double[] xs;
    private final double[] ys;

    /** @param delays the one-way delay from one peer to another; not positive if it is unknown */
    public DelayMap(int peers, IntBinaryOperator delays) {
        this.delays = delays;
        random = new SplitMix64(peers);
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
        maxDistance = MAX_MEDIANS * median;
        // The anchors are spread over all ids, because a file may list its hosts by region.
        int count = Math.min(peers, MAX_ANCHORS);
        anchors = IntStream.range(0, count).map(i -> i * peers / count).toArray();
        for (int round = ROUNDS; round > 0; round--) {
            double half = Math.min(0.5, (double) round / ROUNDS);
            for (int anchor : anchors) {
                move(anchor, half, half);
            }
        }
        IntStream.range(0, peers)
                .filter(peer -> Arrays.binarySearch(anchors, peer) < 0)
                .forEach(this::placeAmongAnchors);
    }

    private void placeAmongAnchors(int peer) {
        // From a random start, a peer at the edge could end up on the wrong side of the anchors.
        int least = Integer.MAX_VALUE;
        for (int probe = 0; probe < STEPS_AMONG_ANCHORS; probe++) {
            int anchor = anchors[random.nextInt(anchors.length)];
            int delay = delays.applyAsInt(peer, anchor);
            if (delay > 0 && delay < least) {
                least = delay;
                xs[peer] = xs[anchor];
                ys[peer] = ys[anchor];
            }
        }
        int steps = STEPS_AMONG_ANCHORS;
        for (int round = 0; round < ROUNDS && steps > 0; round++) {
            if (move(peer, Math.min(1, 2.0 * steps / STEPS_AMONG_ANCHORS), 0)) {
                steps--;
            }
        }
    }

    /**
     * Moves a peer and a random anchor along the line between them, each by its share of the error of their distance.
     * Returns false if their delay is unknown.
     */
    private boolean move(int peer, double share, double anchorShare) {
        int anchor = anchors[random.nextInt(anchors.length)];
        int delay = delays.applyAsInt(peer, anchor);
        if (delay <= 0) {
            return false;
        }
        double dx = xs[peer] - xs[anchor];
        double dy = ys[peer] - ys[anchor];
        double distance = StrictMath.sqrt(dx * dx + dy * dy);
        double error = distance == 0 ? 0 : (Math.min(delay, maxDistance) - distance) / distance;
        xs[peer] += share * error * dx;
        ys[peer] += share * error * dy;
        xs[anchor] -= anchorShare * error * dx;
        ys[anchor] -= anchorShare * error * dy;
        return true;
    }

    public long x(int peer) {
        return Math.round(xs[peer]);
    }

    public long y(int peer) {
        return Math.round(ys[peer]);
    }
}
