package egoist.sim.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleDirectedGraph;
import org.jgrapht.traverse.BreadthFirstIterator;
import org.junit.jupiter.api.Test;

class UnreachablePairsTest {
    @Test
    void agreesWithJGraphTOnSparseRandomGraphs() {
        for (int seed = 0; seed < 300; seed++) {
            SplitMix64 random = new SplitMix64(seed);
            int[] members = IntStream.range(0, 40)
                    .filter(peer -> peer == 0 || random.nextInt(5) > 0)
                    .toArray();
            Overlay overlay = new Overlay(40, 1);
            Graph<Integer, DefaultEdge> graph = new SimpleDirectedGraph<>(DefaultEdge.class);
            IntStream.of(members).forEach(graph::addVertex);
            for (int left = random.nextInt(4 * members.length); left > 0; left--) {
                int from = members[random.nextInt(members.length)];
                int to = members[random.nextInt(members.length)];
                if (from != to && graph.addEdge(from, to) != null) {
                    overlay.add(from, to, 1);
                }
            }
            long missing = (long) members.length * members.length;
            for (int source : members) {
                for (var search = new BreadthFirstIterator<>(graph, source); search.hasNext(); search.next()) {
                    missing--;
                }
            }
            assertEquals(OptionalLong.of(missing), UnreachablePairs.count(overlay, members, 40), "seed " + seed);
        }
    }

    @Test
    void aRingWithNewcomersTakesAFewSearchesAndAChainIsGivenUp() {
        int[] members = IntStream.range(0, 1000).toArray();
        Overlay ring = new Overlay(1000, 1);
        Overlay chain = new Overlay(1000, 1);
        for (int peer = 0; peer < 1000; peer++) {
            // The first hundred link into the ring, and nobody links to them.
            ring.add(peer, 100 + (peer + 1) % 900, 1);
            if (peer > 0) {
                chain.add(peer, peer - 1, 1);
            }
        }
        assertEquals(OptionalLong.of(100 * 999), UnreachablePairs.count(ring, members, 3));
        assertTrue(UnreachablePairs.count(chain, members, 3).isEmpty());
    }
}
