package egoist.node.stream.route;

import static egoist.node.stream.route.LinkGraphs.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.protocol.metric.PathAlgebra;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Test;

/** Compares the paths of streams with JGraphT's. */
class LinkGraphTest {
    private static final LinkGraph.Penalties NONE = (from, to, relays) -> 0;
    private static final double BACKWARDS = 1e6;

    private static List<int[]> chain(int members) {
        return new ArrayList<>(IntStream.range(1, members)
                .mapToObj(member -> new int[] {member, member + 1, 1})
                .toList());
    }

    @Test
    void aPathIsTheShortestThatPassesOnlyRelays() {
        Random random = new Random(1);
        int paths = 0;
        for (int round = 0; round < 300; round++) {
            int members = 3 + random.nextInt(16); // no path can exceed the limit on relays
            GlobalId declines = id(2 + random.nextInt(members - 1));
            Graph<GlobalId, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
            IntStream.rangeClosed(1, members).forEach(member -> graph.addVertex(id(member)));
            List<int[]> links = new ArrayList<>();
            for (int i = 0; i < 2 * members; i++) {
                int[] link = {1 + random.nextInt(members), 1 + random.nextInt(members), random.nextInt(100)};
                if (link[0] != link[1] && graph.addEdge(id(link[0]), id(link[1])) != null) {
                    graph.setEdgeWeight(id(link[0]), id(link[1]), link[2]);
                    links.add(link);
                }
            }
            for (int[] link : links) {
                if (graph.addEdge(id(link[1]), id(link[0])) != null) {
                    graph.setEdgeWeight(id(link[1]), id(link[0]), BACKWARDS + link[2]);
                }
            }
            graph.removeAllEdges(List.copyOf(graph.outgoingEdgesOf(declines)));
            LinkGraph tested = LinkGraphs.of(PathAlgebra.ADDITIVE, members, links);
            for (int exit = 2; exit <= members; exit++) {
                GraphPath<GlobalId, DefaultWeightedEdge> best =
                        DijkstraShortestPath.findPathBetween(graph, id(1), id(exit));
                Optional<List<GlobalId>> found = tested.relaysTo(
                        id(exit), (from, to, relays) -> from.equals(declines) ? LinkGraph.FORBIDDEN : 0);
                assertEquals(best != null, found.isPresent(), "round " + round);
                if (best != null) {
                    assertEquals(best.getWeight(), weight(graph, found.get(), id(exit)), "round " + round);
                    paths++;
                }
            }
        }
        assertTrue(paths > 2000, paths + " paths");
    }

    private static double weight(Graph<GlobalId, DefaultWeightedEdge> graph, List<GlobalId> relays, GlobalId exit) {
        List<GlobalId> members = new ArrayList<>(relays);
        members.add(0, id(1));
        members.add(exit);
        assertEquals(members.size(), Set.copyOf(members).size(), "a loop");
        return IntStream.range(1, members.size())
                .mapToDouble(i -> graph.getEdgeWeight(graph.getEdge(members.get(i - 1), members.get(i))))
                .sum();
    }

    @Test
    void oneSearchFindsTheFirstRelayOfEverySingleSearch() {
        Random random = new Random(2);
        int relayed = 0;
        for (int round = 0; round < 200; round++) {
            int members = 3 + random.nextInt(30);
            List<int[]> links = chain(members - 1); // it may exceed the limit on relays, and leaves one member out
            for (int more = random.nextInt(members); more > 0; more--) {
                links.add(new int[] {1 + random.nextInt(members), 2 + random.nextInt(members - 1), random.nextInt(5)});
            }
            links.removeIf(link -> link[0] == link[1]);
            LinkGraph graph =
                    LinkGraphs.of(round % 2 == 0 ? PathAlgebra.ADDITIVE : PathAlgebra.BOTTLENECK, members, links);
            Map<GlobalId, GlobalId> expected = new HashMap<>();
            IntStream.rangeClosed(2, members)
                    .mapToObj(LinkGraphs::id)
                    .forEach(member -> graph.relaysTo(member, NONE)
                            .flatMap(relays -> relays.stream().findFirst())
                            .ifPresent(relay -> expected.put(member, relay)));
            assertEquals(expected, graph.firstRelays(), "round " + round);
            relayed += expected.size();
        }
        assertTrue(relayed > 2000, relayed + " paths");
    }

    @Test
    void aPathHasAtMostSixteenRelays() {
        List<int[]> links = chain(19);
        LinkGraph graph = LinkGraphs.of(PathAlgebra.ADDITIVE, 19, links);
        assertEquals(16, graph.relaysTo(id(18), NONE).orElseThrow().size());
        assertEquals(Optional.empty(), graph.relaysTo(id(19), NONE));

        links.add(new int[] {1, 3, 1000}); // longer, but with one relay less
        assertEquals(
                id(3),
                LinkGraphs.of(PathAlgebra.ADDITIVE, 19, links)
                        .relaysTo(id(19), NONE)
                        .orElseThrow()
                        .get(0));
    }

    @Test
    void underTheMetricBandwidthTheWidestPathWins() {
        List<int[]> links = List.of(new int[] {1, 4, 5}, new int[] {1, 2, 9}, new int[] {2, 3, 8}, new int[] {3, 4, 9});
        assertEquals(
                Optional.of(List.of(id(2), id(3))),
                LinkGraphs.of(PathAlgebra.BOTTLENECK, 4, links).relaysTo(id(4), NONE));
    }
}
