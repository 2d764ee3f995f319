package egoist.protocol.overlay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Test;

class OverlayGraphViewTest {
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
