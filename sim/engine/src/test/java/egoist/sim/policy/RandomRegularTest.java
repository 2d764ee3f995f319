package egoist.sim.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.GraphMetrics;
import org.jgrapht.Graphs;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the graphs against what is proved for uniformly random regular graphs. */
class RandomRegularTest {
    private static Graph<Integer, DefaultEdge> graph(int peers, int k, long seed, int[] members) {
        RandomRegular cycles = new RandomRegular(peers, k, new SplitMix64(seed));
        Graph<Integer, DefaultEdge> graph = new SimpleGraph<>(DefaultEdge.class);
        for (int self : members) {
            for (int peer : Overlays.links(cycles, self, k / 2 + k % 2 * (self % 2), members)
                    .toArray()) {
                Graphs.addEdgeWithVertices(graph, self, peer);
            }
        }
        return graph;
    }

    @ParameterizedTest
    @CsvSource({"10, 2", "10, 3", "10, 4", "12, 6", "30, 7", "30, 14", "101, 8"})
    void everyPeerHasExactlyKNeighbours(int peers, int k) {
        for (long seed = 0; seed < 10; seed++) {
            Graph<Integer, DefaultEdge> graph = graph(peers, k, seed, Overlays.all(peers));
            assertEquals(
                    List.of(k),
                    graph.vertexSet().stream().map(graph::degreeOf).distinct().toList(),
                    "seed " + seed);
        }
    }

    @Test
    void cyclesCloseAroundPeersThatLeft() {
        Graph<Integer, DefaultEdge> graph =
                graph(600, 6, 1, IntStream.range(0, 300).toArray());
        long regular = graph.vertexSet().stream()
                .filter(peer -> graph.degreeOf(peer) == 6)
                .count();
        assertEquals(300, (double) regular, 20, "only two cycles that now share a link change a degree");
    }

    /** Friedman (2008): apart from k, the largest absolute eigenvalue of the adjacency matrix approaches 2 sqrt(k - 1). */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 8})
    void theGraphIsAlmostRamanujan(int k) {
        int peers = 600;
        Graph<Integer, DefaultEdge> graph = graph(peers, k, 1, Overlays.all(peers));
        int[][] neighbours = IntStream.range(0, peers)
                .mapToObj(peer -> Graphs.neighborListOf(graph, peer).stream()
                        .mapToInt(Integer::intValue)
                        .toArray())
                .toArray(int[][]::new);
        double[] vector = new SplitMix64(2).doubles(peers).toArray();
        double norm = 1;
        for (int iteration = 0; iteration < 200; iteration++) {
            double mean = Arrays.stream(vector).sum() / peers;
            double[] next = new double[peers];
            for (int peer = 0; peer < peers; peer++) {
                for (int neighbour : neighbours[peer]) {
                    next[peer] += (vector[neighbour] - mean) / norm;
                }
            }
            vector = next;
            norm = Math.sqrt(Arrays.stream(next).map(value -> value * value).sum());
        }
        assertEquals(2 * Math.sqrt(k - 1), norm, 0.1);
    }

    /**
     * Bollobas (1980): the number of triangles has the mean (k - 1)^3 / 6. Each cycle through all peers rules out the one
     * kind of triangle that lies entirely on it, which lowers the mean by 1 / 3.
     */
    @Test
    void trianglesAreAsRareAsInAUniformGraph() {
        double mean = IntStream.range(0, 30)
                .mapToLong(seed -> GraphMetrics.getNumberOfTriangles(graph(100, 6, seed, Overlays.all(100))))
                .average()
                .orElseThrow();
        assertEquals(125 / 6.0 - 1, mean, 2.5);
    }
}
