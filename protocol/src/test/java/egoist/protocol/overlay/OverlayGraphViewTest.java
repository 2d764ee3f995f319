package egoist.protocol.overlay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.GraphMetrics;
import org.jgrapht.GraphPath;
import org.jgrapht.Graphs;
import org.jgrapht.alg.color.GreedyColoring;
import org.jgrapht.alg.connectivity.BiconnectivityInspector;
import org.jgrapht.alg.connectivity.GabowStrongConnectivityInspector;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.alg.cycle.CycleDetector;
import org.jgrapht.alg.flow.DinicMFImpl;
import org.jgrapht.alg.flow.EdmondsKarpMFImpl;
import org.jgrapht.alg.flow.PushRelabelMFImpl;
import org.jgrapht.alg.matching.SparseEdmondsMaximumCardinalityMatching;
import org.jgrapht.alg.scoring.BetweennessCentrality;
import org.jgrapht.alg.scoring.ClusteringCoefficient;
import org.jgrapht.alg.scoring.Coreness;
import org.jgrapht.alg.scoring.PageRank;
import org.jgrapht.alg.shortestpath.AStarShortestPath;
import org.jgrapht.alg.shortestpath.BFSShortestPath;
import org.jgrapht.alg.shortestpath.BellmanFordShortestPath;
import org.jgrapht.alg.shortestpath.BhandariKDisjointShortestPaths;
import org.jgrapht.alg.shortestpath.BidirectionalDijkstraShortestPath;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.alg.shortestpath.EppsteinKShortestPath;
import org.jgrapht.alg.shortestpath.JohnsonShortestPaths;
import org.jgrapht.alg.shortestpath.SuurballeKDisjointShortestPaths;
import org.jgrapht.alg.shortestpath.YenKShortestPath;
import org.jgrapht.alg.spanning.KruskalMinimumSpanningTree;
import org.jgrapht.alg.spanning.PrimMinimumSpanningTree;
import org.jgrapht.graph.AsUndirectedGraph;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Test;

class OverlayGraphViewTest {
    /** Java shares the boxes of the numbers up to 127, so only larger ids show a comparison by identity. */
    private static final int PEERS = 300;

    private static final int FROM = 140;
    private static final int TO = 290;

    @Test
    void algorithmsGiveTheSameResultsAsOnAnOrdinaryGraph() {
        Random random = new Random(1);
        Overlay overlay = Overlay.compact(PEERS, 2);
        Graph<Integer, DefaultWeightedEdge> plain = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        List<Integer> ids = IntStream.range(0, PEERS).boxed().toList();
        Graphs.addAllVertices(plain, ids);
        int residualOf = 200;
        for (int peer = 0; peer < PEERS; peer++) {
            Wiring targets =
                    Wiring.of((peer + 1) % PEERS, (peer + 2) % PEERS, (peer + random.nextInt(3, PEERS / 2)) % PEERS);
            for (int target : targets.toArray()) {
                int cost = random.nextInt(1, 100_000);
                overlay.add(peer, target, cost);
                if (peer != residualOf) {
                    Graphs.addEdge(plain, ids.get(peer), ids.get(target), cost);
                }
            }
        }
        Map<String, Object> seen = results(new OverlayGraphView(overlay, residualOf));
        results(plain).forEach((name, expected) -> assertEquals(expected, seen.get(name), name));
    }

    private static <E> Map<String, Object> results(Graph<Integer, E> graph) {
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("triangles", GraphMetrics.getNumberOfTriangles(new AsUndirectedGraph<>(graph)));
        results.put("girth", GraphMetrics.getGirth(graph));
        results.put("Dijkstra", new DijkstraShortestPath<>(graph).getPathWeight(FROM, TO));
        results.put("bidirectional Dijkstra", new BidirectionalDijkstraShortestPath<>(graph).getPathWeight(FROM, TO));
        results.put("Bellman-Ford", new BellmanFordShortestPath<>(graph).getPathWeight(FROM, TO));
        results.put(
                "breadth first", new BFSShortestPath<>(graph).getPath(FROM, TO).getLength());
        results.put("A*", new AStarShortestPath<>(graph, (from, to) -> 0).getPathWeight(FROM, TO));
        results.put("Johnson", new JohnsonShortestPaths<>(graph).getPathWeight(FROM, TO));
        results.put("Yen", weights(new YenKShortestPath<>(graph).getPaths(FROM, TO, 3)));
        results.put("Eppstein", weights(new EppsteinKShortestPath<>(graph).getPaths(FROM, TO, 3)));
        results.put("Suurballe", weights(new SuurballeKDisjointShortestPaths<>(graph).getPaths(FROM, TO, 2)));
        results.put("Bhandari", weights(new BhandariKDisjointShortestPaths<>(graph).getPaths(FROM, TO, 2)));
        results.put("Edmonds-Karp", new EdmondsKarpMFImpl<>(graph).getMaximumFlowValue(FROM, TO));
        results.put("push-relabel", new PushRelabelMFImpl<>(graph).getMaximumFlowValue(FROM, TO));
        results.put("Dinic", new DinicMFImpl<>(graph).getMaximumFlowValue(FROM, TO));
        results.put("Kosaraju", new KosarajuStrongConnectivityInspector<>(graph).stronglyConnectedSets());
        results.put("Gabow", new GabowStrongConnectivityInspector<>(graph).stronglyConnectedSets());
        results.put("cut points", new BiconnectivityInspector<>(graph).getCutpoints());
        results.put("cycles", new CycleDetector<>(graph).findCycles());
        results.put("PageRank", new PageRank<>(graph).getScores());
        results.put("betweenness", new BetweennessCentrality<>(graph).getScores());
        results.put("clustering", new ClusteringCoefficient<>(graph).getScores());
        results.put(
                "global clustering",
                new ClusteringCoefficient<>(new AsUndirectedGraph<>(graph)).getGlobalClusteringCoefficient());
        results.put("coreness", new Coreness<>(new AsUndirectedGraph<>(graph)).getScores());
        results.put(
                "Kruskal",
                new KruskalMinimumSpanningTree<>(graph).getSpanningTree().getWeight());
        results.put(
                "Prim", new PrimMinimumSpanningTree<>(graph).getSpanningTree().getWeight());
        results.put("colouring", new GreedyColoring<>(graph).getColoring().getColors());
        results.put(
                "matching",
                new SparseEdmondsMaximumCardinalityMatching<>(new AsUndirectedGraph<>(graph))
                        .getMatching()
                        .getEdges()
                        .size());
        return results;
    }

    private static <E> List<Double> weights(List<GraphPath<Integer, E>> paths) {
        return paths.stream().map(GraphPath::getWeight).toList();
    }

    @Test
    void answersLikeJGraphTsOwnGraphAlsoForUnknownVertices() {
        Overlay overlay = new Overlay(3, 2);
        overlay.add(0, 1, 10);
        overlay.add(1, 2, 20);
        Graph<Integer, Integer> view = new OverlayGraphView(overlay);
        Graph<Integer, Integer> copy = new SimpleDirectedWeightedGraph<>(Integer.class);
        Graphs.addGraph(copy, view);
        List<BiFunction<Graph<Integer, Integer>, Integer, Object>> queries = List.of(
                Graph::containsVertex,
                Graph::containsEdge,
                Graph::degreeOf,
                Graph::inDegreeOf,
                Graph::outDegreeOf,
                Graph::edgesOf,
                Graph::incomingEdgesOf,
                Graph::outgoingEdgesOf,
                (graph, peer) -> graph.containsEdge(peer, 1));
        for (var query : queries) {
            for (Integer id : Arrays.asList(-2, -1, 0, 1, 2, 3, 99, null)) {
                assertEquals(
                        outcome(() -> query.apply(copy, id)),
                        outcome(() -> query.apply(view, id)),
                        "query " + queries.indexOf(query) + " of " + id);
            }
        }
    }

    private static Object outcome(Supplier<Object> query) {
        try {
            return query.get();
        } catch (RuntimeException e) {
            return e.toString();
        }
    }
}
