package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.random.SplitMix64;
import egoist.sim.network.LinkCosts;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Draws a representative sample of peers for estimating the mean path cost of a large overlay. It ranks the peers by
 * remoteness, which is the mean cost of a peer's direct links to a few random peers, and samples evenly across that
 * ranking. Remoteness explains most of the differences between the peers' path costs in any overlay. This stratified
 * sample therefore has a far smaller error than a random sample of the same size.
 */
final class Remoteness {
    private static final int REFERENCE_PEERS = 32;

    /** The peers in ascending order of remoteness, and equally remote ones in random order. */
    private final int[] ranked;

    private final int[] values;

    Remoteness(LinkCosts costs) {
        int peers = costs.peers();
        int[] shuffled = IntStream.range(0, peers).toArray();
        // A constant seed suffices, because the network itself differs from seed to seed.
        RandomSample.draw(shuffled, 0, peers, peers, new SplitMix64(peers));
        int[] references = Arrays.copyOfRange(shuffled, Math.max(0, peers - REFERENCE_PEERS), peers);
        long[] keyed = new long[peers];
        Arrays.setAll(keyed, i -> mean(costs, shuffled[i], references) << 32 | i);
        Arrays.sort(keyed);
        this.ranked = Arrays.stream(keyed).mapToInt(key -> shuffled[(int) key]).toArray();
        this.values = Arrays.stream(keyed).mapToInt(key -> (int) (key >> 32)).toArray();
    }

    private Remoteness(int[] ranked, int[] values) {
        this.ranked = ranked;
        this.values = values;
    }

    /** Returns the ranking of some of the peers, whose ids are ascending. */
    Remoteness among(int[] peers) {
        int[] ranks = IntStream.range(0, ranked.length)
                .filter(rank -> Arrays.binarySearch(peers, ranked[rank]) >= 0)
                .toArray();
        return new Remoteness(
                Arrays.stream(ranks).map(rank -> ranked[rank]).toArray(),
                Arrays.stream(ranks).map(rank -> values[rank]).toArray());
    }

    private static long mean(LinkCosts costs, int peer, int[] references) {
        long sum = 0;
        int count = 0;
        for (int reference : references) {
            int cost = costs.cost(peer, reference, 0);
            if (cost != PathAlgebra.NO_LINK) {
                sum += cost;
                count++;
            }
        }
        return sum / Math.max(1, count);
    }

    int mostRemote() {
        return ranked[ranked.length - 1];
    }

    /**
     * Divides the ranking into strata of equal size, and takes from each the peer nearest to the stratum's mean. Its
     * median would not do: access delays have a heavy tail, which the last stratum must represent.
     */
    Sources sample(int wanted) {
        int count = Math.min(wanted, ranked.length);
        int[] ids = new int[count];
        double[] remoteness = new double[count];
        for (int stratum = 0; stratum < count; stratum++) {
            int from = (int) ((long) stratum * ranked.length / count);
            int until = (int) ((stratum + 1L) * ranked.length / count);
            long mean = Arrays.stream(values, from, until).asLongStream().sum() / (until - from);
            int best = from;
            for (int rank = from; rank < until; rank++) {
                best = Math.abs(values[rank] - mean) < Math.abs(values[best] - mean) ? rank : best;
            }
            ids[stratum] = ranked[best];
            remoteness[stratum] = values[best];
        }
        return new Sources(ids, remoteness, ranked.length);
    }
}
