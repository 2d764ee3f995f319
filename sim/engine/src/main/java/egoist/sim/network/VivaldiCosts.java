package egoist.sim.network;

import egoist.protocol.metric.Coordinate;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.metric.VivaldiPoint;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Estimates the delays between simulated peers with Vivaldi network coordinates ({@link VivaldiPoint}). The coordinates
 * are trained once, on the network's delays at time 0, and do not change afterwards. In each round of training, every
 * peer measures its delay to one random peer. It then moves its own coordinates so that they predict this delay better.
 */
public final class VivaldiCosts implements LinkCosts {
    /** The number of training rounds. More hardly improved the coordinates in the networks tested. */
    private static final int ROUNDS = 300;

    private final LinkCosts network;
    private final VivaldiPoint[] points;

    /**
     * Computes the coordinates.
     *
     * @param network the true delays, which may be asymmetric; a sample is the delay from the measuring peer to the
     *     other
     */
    public VivaldiCosts(LinkCosts network, RandomGenerator random) {
        this.network = network;
        int n = network.peers();
        this.points = new VivaldiPoint[n];
        Arrays.setAll(
                points, peer -> VivaldiPoint.beginning(random.nextDouble(-1000, 1000), random.nextDouble(-1000, 1000)));
        for (int round = 0; round < ROUNDS && n > 1; round++) {
            for (int peer = 0; peer < n; peer++) {
                int drawn = random.nextInt(n - 1);
                int other = drawn < peer ? drawn : drawn + 1;
                points[peer].meet(points[other], network.cost(peer, other, 0));
            }
        }
    }

    /** Returns a peer's coordinate. */
    public Coordinate coordinate(int peer) {
        return points[peer].coordinate();
    }

    @Override
    public int peers() {
        return network.peers();
    }

    @Override
    public boolean changes() {
        return false;
    }

    /** Returns the predicted delay, or {@link PathAlgebra#NO_LINK} if the pair cannot be linked at time 0. */
    @Override
    public int cost(int from, int to, long atMicros) {
        boolean linkable = from != to && network.cost(from, to, 0) != PathAlgebra.NO_LINK;
        return linkable ? points[from].delayMicros(points[to]) : PathAlgebra.NO_LINK;
    }

    @Override
    public void row(int from, long atMicros, int[] costs) {
        network.row(from, 0, costs);
        for (int to = 0; to < peers(); to++) {
            costs[to] = costs[to] == PathAlgebra.NO_LINK ? PathAlgebra.NO_LINK : points[from].delayMicros(points[to]);
        }
    }
}
