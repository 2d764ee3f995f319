package egoist.sim.application.graph;

import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Set;
import org.jgrapht.Graph;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.alg.scoring.BetweennessCentrality;
import org.jgrapht.alg.scoring.ClusteringCoefficient;
import org.jgrapht.alg.shortestpath.BFSShortestPath;
import org.jgrapht.graph.AsUndirectedGraph;
import org.jgrapht.graph.MaskSubgraph;
import org.jgrapht.graph.SimpleDirectedGraph;

/**
 * Computes exact graph metrics of a small overlay, such as clustering and betweenness, by running JGraphT on a copy of
 * the overlay. The running time grows quadratically with the overlay's size.
 */
final class ExactAlgorithms implements Algorithms {
    /** The edges are the indexes of the links, so that no order depends on identity hash codes. */
    private final Graph<Integer, Integer> graph = new SimpleDirectedGraph<>(null, null, false);

    private final Overlay overlay;
    private final int[] present;

    ExactAlgorithms(Overlay overlay, int[] present) {
        this.overlay = overlay;
        this.present = present;
        Arrays.stream(present).forEach(graph::addVertex);
        for (int peer : present) {
            for (int link = overlay.first(peer), end = link + overlay.degree(peer); link < end; link++) {
                graph.addEdge(peer, overlay.targets()[link], link);
            }
        }
    }

    @Override
    public int[] hops(int source) {
        var paths = new BFSShortestPath<>(graph).getPaths(source);
        int[] hops = new int[overlay.peers()];
        Arrays.fill(hops, PathCounts.UNREACHED);
        for (int peer : present) {
            double links = paths.getWeight(peer);
            hops[peer] = Double.isFinite(links) ? (int) links : PathCounts.UNREACHED;
        }
        return hops;
    }

    @Override
    public double clustering() {
        var coefficients = new ClusteringCoefficient<>(new AsUndirectedGraph<>(graph));
        double sum = 0;
        for (int peer : present) {
            sum += coefficients.getVertexScore(peer);
        }
        return sum / present.length;
    }

    @Override
    public double maxBetweenness() {
        try {
            var centrality = new BetweennessCentrality<>(
                    graph, false, BetweennessCentrality.OverflowStrategy.THROW_EXCEPTION_ON_OVERFLOW);
            return Betweenness.share(Collections.max(centrality.getScores().values()), present.length);
        } catch (ArithmeticException tooManyPaths) {
            // JGraphT counts paths in a long, which a lattice exceeds.
            return SampledAlgorithms.maxBetweenness(new PathCounts(overlay, null), overlay.peers(), present, present);
        }
    }

    @Override
    public int largestComponent(BitSet removed) {
        Graph<Integer, Integer> rest = new MaskSubgraph<>(graph, removed::get, link -> false);
        return new KosarajuStrongConnectivityInspector<>(rest)
                .stronglyConnectedSets().stream().mapToInt(Set::size).max().orElse(0);
    }
}
