package egoist.protocol.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Test;

/** Compares the input {@code landmarks} with JGraphT's Dijkstra, on overlays with one-way links and missing paths. */
class LandmarkDistancesTest {
    /** Each link is rounded to a unit of about 80 µs here. */
    private static final int MICROS_PER_HOP = 100;

    private record Reader(Reads declared) implements WiringPolicy {
        @Override
        public Reads reads(int degree) {
            return declared;
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            problem.observed().landmarks();
            return problem.current();
        }
    }

    @Test
    void eachColumnHoldsThePathCostsToOneMember() {
        int missing = 0;
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            int peers = seed % 3 == 0 ? 80 : 5 + random.nextInt(30);
            double[][] delays = new double[peers][];
            Graph<Integer, DefaultWeightedEdge> links = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
            IntStream.range(0, peers).forEach(links::addVertex);
            for (int peer = 0; peer < peers; peer++) {
                delays[peer] = random.ints(peers, 1, 100).asDoubleStream().toArray();
                for (int other : random.ints(2, 0, peers).toArray()) {
                    if (other != peer && !links.containsEdge(peer, other)) {
                        Graphs.addEdge(links, peer, other, 1000 * delays[peer][other]);
                    }
                }
            }
            int[] candidates = random.ints(4, 1, peers).distinct().sorted().toArray();
            WiringProblem problem =
                    new WiringProblemBuilder(delays).links(links).degree(2).build();
            Map<Integer, long[]> told =
                    problem.withCandidates(candidates).observed().landmarks();

            Set<Integer> expected = new TreeSet<>(Graphs.neighborSetOf(links, 0));
            IntStream.concat(IntStream.of(0), IntStream.of(candidates)).forEach(expected::add);
            assertEquals(expected, told.keySet(), "seed " + seed);

            var paths = new DijkstraShortestPath<>(links);
            Set<Integer> landmarks = new HashSet<>();
            for (int column = 0; column < told.get(0).length; column++) {
                int at = column;
                landmarks.add(IntStream.range(0, peers)
                        .filter(landmark -> !landmarks.contains(landmark))
                        .filter(landmark ->
                                expected.stream().allMatch(peer -> fits(told.get(peer)[at], paths, peer, landmark)))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("no member is landmark " + at)));
                missing += told.get(0)[column] == PathAlgebra.MAX_LINK_COST ? 1 : 0;
            }
            long reached = IntStream.range(0, peers)
                    .filter(landmark -> expected.stream().anyMatch(peer -> paths.getPath(peer, landmark) != null))
                    .count();
            assertTrue(peers > 64 ? landmarks.size() <= 64 : landmarks.size() == reached, "seed " + seed);
        }
        assertTrue(missing > 0);
    }

    private static boolean fits(long told, DijkstraShortestPath<Integer, ?> paths, int peer, int landmark) {
        var path = paths.getPath(peer, landmark);
        return path == null
                ? told == PathAlgebra.MAX_LINK_COST
                : Math.abs(told - path.getWeight()) <= MICROS_PER_HOP * path.getLength();
    }

    @Test
    void theInputMustBeDeclaredWithCandidatesAndACount() {
        WiringProblem problem = new WiringProblemBuilder(new double[][] {{0, 1}, {1, 0}}).build();
        WiringPolicy undeclared = DeclaredPolicy.of(new Reader(Reads.of(Input.SAMPLE)));
        assertTrue(assertThrows(IllegalStateException.class, () -> undeclared.choose(problem))
                .getMessage()
                .contains("Reads.Input.LANDMARKS"));
        assertThrows(IllegalArgumentException.class, () -> DeclaredPolicy.of(new Reader(Reads.of(Input.LANDMARKS))));
        assertThrows(IllegalArgumentException.class, () -> Reads.of().with(Input.LANDMARKS, 0));
        assertThrows(IllegalArgumentException.class, () -> Reads.of().with(Input.LANDMARKS, 1_025));
    }
}
