package egoist.protocol.policy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.DirectedWeightedMultigraph;
import org.jgrapht.graph.Pseudograph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class WiringProblemBuilderTest {
    private static final int PEERS = 9;

    private final double[][] delays = {{0, 1.5, Double.NaN}, {2, -1, 3.0006}, {Double.POSITIVE_INFINITY, 4, 0}};
    private final WiringProblemBuilder builder = new WiringProblemBuilder(delays);

    private static Graph<Integer, DefaultEdge> undirected(int one, int other) {
        Graph<Integer, DefaultEdge> graph = new Pseudograph<>(DefaultEdge.class);
        Graphs.addEdgeWithVertices(graph, one, other);
        return graph;
    }

    @Test
    void aMatrixAloneIsAProblem() {
        assertEquals(Wiring.of(1), new BestResponse().choose(builder.build()));
        assertEquals(Wiring.of(0, 2), new BestResponse().choose(builder.self(1).build()));
        assertArrayEquals(
                new int[] {2000, PathAlgebra.NO_LINK, 3001}, builder.build().linkCosts());
        assertEquals(
                5, new WiringProblemBuilder(new double[PEERS][PEERS]).build().degree());
    }

    /** With one link the search is exact, so JGraphT can check it by trying every neighbour. */
    @Test
    void theBestSingleLinkIsTheOneThatJGraphTFinds() {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            double[][] millis = new double[PEERS][];
            Arrays.setAll(
                    millis, row -> random.ints(PEERS, 1, 200).asDoubleStream().toArray());
            int[] weights = random.ints(PEERS, 1, 9).toArray();
            int self = random.nextInt(PEERS);
            int[] others =
                    IntStream.range(0, PEERS).filter(peer -> peer != self).toArray();
            Graph<Integer, DefaultWeightedEdge> graph = new DirectedWeightedMultigraph<>(DefaultWeightedEdge.class);
            for (int i = 0; i < others.length; i++) {
                for (int step : new int[] {1, 1 + random.nextInt(others.length - 1)}) {
                    int to = others[(i + step) % others.length];
                    Graphs.addEdgeWithVertices(graph, others[i], to, millis[others[i]][to]);
                }
            }
            var paths = new DijkstraShortestPath<>(graph);
            double[] costs = new double[PEERS];
            costs[self] = Double.POSITIVE_INFINITY;
            for (int via : others) {
                for (int target : others) {
                    costs[via] += weights[target] * (millis[self][via] + paths.getPathWeight(via, target));
                }
            }
            WiringProblem problem = new WiringProblemBuilder(millis)
                    .links(graph)
                    .weights(weights)
                    .self(self)
                    .degree(1)
                    .build();
            int chosen = new BestResponse().choose(problem).neighbour(0);
            assertEquals(Arrays.stream(costs).min().orElseThrow(), costs[chosen], "round " + round);
        }
    }

    @Test
    void linksOfEitherKindGetTheDelaysOfTheMatrix() {
        Overlay overlay = new Overlay(3, 1);
        overlay.add(0, 1, 7);
        overlay.add(1, 0, 7);
        builder.self(1);
        for (WiringProblem problem : List.of(
                builder.links(overlay).build(), builder.links(undirected(0, 1)).build())) {
            assertEquals(Wiring.of(0), problem.current());
            assertEquals(1500, problem.overlay().cost(0, 1));
            assertEquals(2000, problem.overlay().cost(1, 0));
        }
    }

    @Test
    void aTwoWayLinkCarriesBackButBelongsToItsOpener() {
        WiringProblem problem =
                builder.links(undirected(0, 1)).self(1).bothWays().build();
        assertEquals(Wiring.EMPTY, problem.current());
        assertArrayEquals(new int[] {0}, problem.observed().inLinks());
        assertEquals(2000, problem.overlay().cost(1, 0));
        assertEquals(Wiring.of(1), builder.self(0).build().current());

        delays[1][0] = Double.NaN;
        Overlay opened = new Overlay(3, 1);
        opened.add(0, 1, 7);
        assertEquals(
                0,
                new WiringProblemBuilder(delays)
                        .bothWays()
                        .links(opened)
                        .build()
                        .overlay()
                        .degree(1));
    }

    @Test
    void aPolicyStartsWithAnEmptyMemory() {
        assertEquals(Memory.NONE, builder.build().memory());
        assertEquals(Memory.NONE, builder.bothWays().build().memory());
    }

    @Test
    void aPeerGivesUpLinksBeyondItsDegreeAndItsCandidates() {
        Graph<Integer, DefaultEdge> graph = undirected(0, 1);
        Graphs.addEdgeWithVertices(graph, 1, 2);
        builder.links(graph).self(1).degree(1);
        for (WiringPolicy policy : List.of(new BestResponse(), new KClosest(), new KRandom())) {
            assertEquals(1, policy.choose(builder.candidates(2, 0).build()).size());
            assertEquals(Wiring.of(2), policy.choose(builder.candidates(2, 1, 2).build()));
        }
    }

    @Test
    void peersDrawDifferentRandomNumbersThatFollowTheSeed() {
        long first = builder.build().seed();
        assertNotEquals(first, builder.self(1).build().seed());
        assertEquals(first, builder.self(0).build().seed());
        assertNotEquals(first, builder.seed(1).build().seed());
    }

    @Test
    void argumentsAreCopied() {
        int[] numbers = {0, 1, 2};
        builder.weights(numbers).candidates(numbers);
        numbers[1] = 9;
        delays[0][1] = 9;
        WiringProblem problem = builder.build();
        assertArrayEquals(new int[] {0, 1, 2}, problem.weights());
        assertArrayEquals(new int[] {0, 1, 2}, problem.candidates());
        assertEquals(1500, problem.linkCosts()[1]);
    }

    @Test
    void wrongInputNamesTheArgumentAndItsUnit() {
        assertRefused("delaysMillis needs rows of delays in milliseconds", matrix(new double[0][]));
        assertRefused("delaysMillis[1] needs 2 delays in milliseconds", matrix(new double[][] {{0, 1}, {1}}));
        assertRefused("delaysMillis[0] needs 2 delays in milliseconds", matrix(new double[2][]));
        for (double wrong : new double[] {-1, 70_000, Double.NEGATIVE_INFINITY}) {
            assertRefused("delaysMillis[1][0] is " + wrong + "; give 0 to 67108 milliseconds", matrix(new double[][] {
                {0, 1}, {wrong, 0}
            }));
        }
        assertRefused("self names peer 3, but the rows of delaysMillis are the peers 0 to 2", () -> builder.self(3));
        assertRefused("degree is 0; give 1 to 2 links", () -> builder.degree(0));
        assertRefused("degree is 3; give 1 to 2 links", () -> builder.degree(3));
        assertRefused("candidates names peer -1", () -> builder.candidates(-1));
        assertRefused("weights needs 3 numbers", () -> builder.weights(1, 2));
        assertRefused("weights must be at least 0", () -> builder.weights(1, -1, 1));
        assertRefused("weights must be at least 0", () -> builder.weights(Integer.MAX_VALUE, 1, 1));
        assertRefused("links names peer 3", () -> builder.links(new Overlay(4, 1)));
        assertRefused("links has a link from peer 1 to itself", () -> builder.links(undirected(1, 1)));
        assertRefused(
                "links has a link from peer 0 to 2, so delaysMillis[0][2]", () -> builder.links(undirected(0, 2)));
    }

    private static Executable matrix(double[][] millis) {
        return () -> new WiringProblemBuilder(millis);
    }

    private static void assertRefused(String start, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.startsWith(start), message);
    }
}
