package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.input.GreatCircle;
import egoist.sim.network.model.NamedModels;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.network.synthetic.SampleNetworks;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths exploit the rarest pairs, so generated networks must be believable for paths too, and at every size. */
@Tag("slow")
class OverlayGainTest {
    private static final int[] SIZES = {50, 500, Effort.cases(1_000, 3_000)};
    private static final int SOURCES = 8;

    private static NetworkInstance network(
            String latency, Map<String, ?> parameters, Map<String, ?> jitter, int peers) {
        NetworkModels calm = NamedModels.network(latency, parameters);
        JitterModel model = JitterModels.registry().get("heavy-tailed").create(jitter);
        return new NetworkModels(calm.latency(), model, calm.load(), calm.bandwidth(), 0)
                .network(peers, new SeedStreams(1));
    }

    /** Returns the sum of the shortest paths from some sources, by Dijkstra's algorithm. */
    private static double shortestPaths(int[][] delays) {
        double sum = 0;
        for (int source = 0; source < SOURCES; source++) {
            long[] distance = new long[delays.length];
            boolean[] done = new boolean[delays.length];
            Arrays.fill(distance, Long.MAX_VALUE);
            distance[source] = 0;
            for (int next = source; next >= 0; ) {
                int from = next;
                done[from] = true;
                sum += (double) distance[from];
                next = -1;
                for (int to = 0; to < delays.length; to++) {
                    if (!done[to]) {
                        distance[to] = Math.min(distance[to], distance[from] + delays[from][to]);
                        next = next < 0 || distance[to] < distance[next] ? to : next;
                    }
                }
            }
        }
        return sum;
    }

    /** In PlanetLab's snapshots, the shortest paths take 0.989 to 1.006 of those on the median delays. */
    @ParameterizedTest
    @CsvSource({"geographic, 0.98", "transit-stub, 0.97", "barabasi-albert, 0.97", "euclidean, 0.955"})
    void jitterBarelyChangesTheShortestPaths(String latency, double least) {
        for (int peers : SIZES) {
            double ratio = shortestPaths(SampleNetworks.delays(network(latency, Map.of(), Map.of(), peers)))
                    / shortestPaths(SampleNetworks.delays(NamedModels.instance(latency, Map.of(), peers, 1)));
            assertTrue(ratio > least && ratio < 1.02, ratio + " among " + peers);
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.01, 1})
    void noDelayBeatsLight(double inflation) {
        Map<String, ?> routes = Map.of("inflation", inflation, "access", "0us");
        NetworkInstance network = network("geographic", routes, Map.of("median", 0.04, "p90", 3, "p99", 10), 150);
        int[][] delays = SampleNetworks.delays(network);
        IntStream.range(0, network.peers()).forEach(from -> {
            for (int to = 0; to < from; to++) {
                Place a = network.place(from);
                Place b = network.place(to);
                double light = GreatCircle.MICROS_PER_KM
                        * GreatCircle.kilometres(
                                a.latitudeDegrees(), a.longitudeDegrees(), b.latitudeDegrees(), b.longitudeDegrees());
                assertTrue(Math.min(delays[from][to], network.oneWayMicros(from, to, 0)) >= light, a + " to " + b);
            }
        });
    }
}
