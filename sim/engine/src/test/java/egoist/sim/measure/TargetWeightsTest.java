package egoist.sim.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleDirectedGraph;
import org.jgrapht.traverse.BreadthFirstIterator;
import org.junit.jupiter.api.Test;

/** The sums of a check equal the plain definition, with JGraphT's search from every source. */
class TargetWeightsTest {
    private static final int PEERS = 30;
    private static final int GROUPS = 3;

    @Test
    void agreesWithTheDefinitionWhilePeersComeAndGo() {
        for (int seed = 0; seed < 60; seed++) {
            SplitMix64 random = new SplitMix64(seed);
            int[] groupOf = random.ints(PEERS, 0, GROUPS).toArray();
            int[] shared = random.ints(PEERS, 0, 9).toArray();
            int[][] weights = new int[PEERS][];
            Arrays.setAll(
                    weights,
                    peer -> random.nextBoolean()
                            ? shared
                            : random.ints(PEERS, 0, 9).toArray());
            weights[0] = new int[PEERS];
            TargetWeights targets = new TargetWeights(weights, groupOf, GROUPS);
            for (int check = 0; check < 4; check++) {
                checkOnce(targets, weights, groupOf, random);
            }
        }
    }

    private static void checkOnce(TargetWeights targets, int[][] weights, int[] groupOf, SplitMix64 random) {
        int[] present =
                IntStream.range(0, PEERS).filter(peer -> random.nextInt(5) > 0).toArray();
        Graph<Integer, DefaultEdge> graph = new SimpleDirectedGraph<>(DefaultEdge.class);
        IntStream.of(present).forEach(graph::addVertex);
        Overlay links = Overlay.compact(PEERS, 1);
        for (int left = random.nextInt(5 * PEERS); left > 0; left--) {
            int from = random.nextInt(PEERS);
            int to = random.nextInt(PEERS);
            if (from != to && links.cost(from, to) < 0) {
                links.add(from, to, 0);
                if (graph.containsVertex(from) && graph.containsVertex(to)) {
                    graph.addEdge(from, to);
                }
            }
        }
        targets.setPresent(present);
        MissingPaths singly = new MissingPaths(GROUPS);
        List<Pair> pairs = new ArrayList<>();
        for (int source : present) {
            Set<Integer> reached = new HashSet<>();
            new BreadthFirstIterator<>(graph, source).forEachRemaining(reached::add);
            targets.addTo(singly, source, reached::contains);
            int[] others = IntStream.of(present).filter(peer -> peer != source).toArray();
            double total = Math.max(
                    1, IntStream.of(others).map(peer -> weights[source][peer]).sum());
            for (int target : others) {
                pairs.add(new Pair(
                        groupOf[source], groupOf[target], weights[source][target] / total, !reached.contains(target)));
            }
        }
        for (MissingPaths found : List.of(singly, targets.missingIn(links, PEERS))) {
            assertEquals(share(pairs, pair -> 1), found.share(), 1e-12);
            assertEquals(share(pairs, Pair::weight), found.weighted(), 1e-12);
            IntStream.range(0, GROUPS).forEach(group -> {
                assertEquals(share(pairs, pair -> pair.from == group ? 1 : 0), found.share(group), 1e-12);
                assertEquals(
                        share(pairs, pair -> pair.from == group ? pair.weight : 0), found.weightedFrom(group), 1e-12);
                assertEquals(share(pairs, pair -> pair.to == group ? pair.weight : 0), found.weightedTo(group), 1e-12);
            });
        }
    }

    private record Pair(int from, int to, double weight, boolean missing) {}

    private static double share(List<Pair> pairs, ToDoubleFunction<Pair> weight) {
        return pairs.stream().filter(Pair::missing).mapToDouble(weight).sum()
                / pairs.stream().mapToDouble(weight).sum();
    }
}
