package egoist.sim.scenario;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.Collections;
import java.util.stream.LongStream;

/**
 * Estimates the median and the longest round-trip time of a scenario's network from a sample of its peers, so that
 * timeouts can be checked against them. Both are in microseconds, and are 0 if no round trip could be sampled.
 */
final class RoundTrips {
    private static final int PEERS = 200;
    private static final int SEEDS = 10;

    /** The median is needed at every point of a sweep, and fewer pairs show it. */
    private static final int PEERS_FOR_MEDIAN = 40;

    private static final int SEEDS_FOR_MEDIAN = 3;

    private RoundTrips() {}

    static long longest(Scenario scenario) {
        return among(PEERS, SEEDS, scenario).max().orElse(0);
    }

    static long median(Scenario scenario) {
        long[] sorted =
                among(PEERS_FOR_MEDIAN, SEEDS_FOR_MEDIAN, scenario).sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }

    private static LongStream among(int maxPeers, int maxSeeds, Scenario scenario) {
        try {
            return sample(maxPeers, maxSeeds, scenario);
        } catch (RuntimeException e) {
            // A user's model is not started for a merge. If it is faulty, its simulations report that.
            return LongStream.empty();
        }
    }

    private static LongStream sample(int maxPeers, int maxSeeds, Scenario scenario) {
        int peers = Math.min(PEERS, Collections.max(scenario.peers()));
        int step = (peers + maxPeers - 1) / maxPeers;
        SeedStreams seeds = new SeedStreams(scenario.seed());
        LongStream.Builder trips = LongStream.builder();
        for (int seed = 0; seed < Math.min(scenario.seeds(), maxSeeds); seed++) {
            Placement placement = scenario.network().latency().place(peers, seeds.replication(seed));
            for (int from = 0; from < peers; from += step) {
                for (int to = 0; to < from; to += step) {
                    int there = placement.oneWayMicros(from, to, 0);
                    int back = placement.oneWayMicros(to, from, 0);
                    if (there != PathAlgebra.NO_LINK && back != PathAlgebra.NO_LINK) {
                        trips.add((long) there + back);
                    }
                }
            }
        }
        return trips.build();
    }
}
