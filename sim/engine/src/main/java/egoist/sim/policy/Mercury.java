package egoist.sim.policy;

import egoist.protocol.metric.Coordinate;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Chooses a simulated peer's links as the broadcast overlay Mercury does (Zhou et al., INFOCOM 2023), following its
 * authors' simulator. Peers are clustered by their Vivaldi network coordinates. A peer links to some peers of its own
 * cluster and to some random peers. If its own coordinate is unreliable, it links only to random peers.
 *
 * <p>Within a cluster, Mercury has two methods of choosing: take the nearest peers, or repeatedly take the nearer of
 * two random peers. The original system chooses anew for each message. It uses the first method for a message that came
 * from another cluster, and the second method otherwise. This model uses the same links for all messages, so each
 * method chooses half of a peer's links within the cluster.
 */
final class Mercury implements Structure {
    /** The relative error of a coordinate, in thousandths, from which a peer does not rely on it. */
    private static final int UNRELIABLE = 400;
    /** The most peers of its cluster among which a peer seeks the nearest, so that a decision's time is bounded. */
    private static final int MAX_COMPARED = 256;

    private final Coordinate[] points;
    private final double inner;
    private final long seed;
    private final int[] everyone;
    private final int[] clusterOf;
    /** The peers of each cluster, in random order. */
    private final int[][] clusters;

    /** @param inner the share of a peer's links that stay within its cluster */
    Mercury(Coordinate[] points, int count, double inner, SplitMix64 random) {
        this.points = points;
        this.inner = inner;
        this.seed = random.nextLong();
        this.everyone = Walk.permutation(points.length, random);
        this.clusterOf = Clusters.of(points, Arrays.copyOf(everyone, Math.min(count, points.length)));
        this.clusters = IntStream.range(0, count)
                .mapToObj(cluster -> IntStream.of(everyone)
                        .filter(peer -> clusterOf[peer] == cluster)
                        .toArray())
                .toArray(int[][]::new);
    }

    @Override
    public void pick(Picks picks) {
        int self = picks.self();
        SplitMix64 random = new SplitMix64(SplitMix64.mix(seed + self));
        Walk anywhere = Walk.shuffled(everyone, 0, everyone.length, random);
        if (points[self].errorThousandths() < UNRELIABLE) {
            pickInCluster(picks, clusters[clusterOf[self]], random);
        }
        anywhere.fill(picks);
    }

    private void pickInCluster(Picks picks, int[] cluster, SplitMix64 random) {
        Coordinate own = points[picks.self()];
        Comparator<Integer> nearer = Comparator.<Integer>comparingDouble(
                        peer -> Clusters.squaredDistance(points[peer], own.xMicros(), own.yMicros()))
                .thenComparing(picks.byTies());
        int links = (int) Math.round(inner * picks.degree());
        Walk compared = Walk.shuffled(cluster, 0, cluster.length, random);
        IntStream.generate(() -> compared.next(picks::free))
                .limit(MAX_COMPARED)
                .takeWhile(peer -> peer != Picks.NONE)
                .boxed()
                .sorted(nearer)
                .limit(links / 2)
                .toList()
                .forEach(picks::add);
        boolean any = true;
        while (any && picks.count() < links) {
            Walk pair = Walk.shuffled(cluster, 0, cluster.length, random);
            int one = pair.next(picks::free);
            int other = pair.next(picks::free);
            any = picks.add(other != Picks.NONE && nearer.compare(other, one) < 0 ? other : one);
        }
    }
}
