package egoist.sim.application.graph;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Counts the shortest paths from one peer to all others, as in the inner loop of Brandes's algorithm for betweenness
 * centrality (Journal of Mathematical Sociology 25, 2001). The caller chooses what "shortest" means: either the fewest
 * links, or the best total cost with ties broken by the fewest links.
 *
 * <p>From these counts, the class computes how many paths pass through each peer. If a destination has m shortest
 * paths, each of them contributes 1/m.
 */
final class PathCounts {
    /** The number of hops to a peer that no path reaches. */
    static final int UNREACHED = -1;

    private final @Nullable PathAlgebra algebra;
    private final PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();
    private final long[] costs;
    private final int[] hops;
    private final double[] paths;
    private final double[] result;
    /** The reached peers, by ascending number of hops. */
    private final int[] order;

    private int reached;
    private Overlay overlay;

    /** @param algebra how the costs of routes combine; null for the paths with the fewest links */
    PathCounts(Overlay overlay, @Nullable PathAlgebra algebra) {
        int peers = overlay.peers();
        this.overlay = overlay;
        this.algebra = algebra;
        this.costs = new long[algebra == null ? 0 : peers];
        this.hops = new int[peers];
        this.paths = new double[peers];
        this.result = new double[peers];
        this.order = new int[peers];
    }

    /** Uses other links among the same peers in later searches. */
    PathCounts over(Overlay links) {
        overlay = links;
        return this;
    }

    /** Finds the paths from a source. This invalidates all arrays that were returned before. */
    PathCounts from(int source) {
        if (algebra != null) {
            dijkstra.from(overlay, algebra, source, ShortestPaths.NOBODY, costs);
        }
        Arrays.fill(hops, UNREACHED);
        hops[source] = 0;
        paths[source] = 1;
        order[0] = source;
        reached = 1;
        for (int next = 0; next < reached; next++) {
            int peer = order[next];
            for (int link = overlay.first(peer), end = link + overlay.degree(peer); link < end; link++) {
                int target = overlay.targets()[link];
                if (hops[target] == UNREACHED && hasBestCost(peer, link)) {
                    hops[target] = hops[peer] + 1;
                    paths[target] = paths[peer];
                    order[reached++] = target;
                } else if (isOnPath(peer, link)) {
                    paths[target] += paths[peer];
                }
            }
        }
        return this;
    }

    private boolean hasBestCost(int peer, int link) {
        return algebra == null || algebra.extend(costs[peer], overlay.costs()[link]) == costs[overlay.targets()[link]];
    }

    private boolean isOnPath(int peer, int link) {
        return hops[overlay.targets()[link]] == hops[peer] + 1 && hasBestCost(peer, link);
    }

    /** Returns the number of links on the paths to each peer, or {@link #UNREACHED}. */
    int[] hops() {
        return hops;
    }

    /** Returns, for each peer, the number of targets whose paths it relays. The array is reused. */
    double[] relayed() {
        Arrays.fill(result, 0);
        for (int next = reached - 1; next > 0; next--) {
            int peer = order[next];
            for (int link = overlay.first(peer), end = link + overlay.degree(peer); link < end; link++) {
                if (isOnPath(peer, link)) {
                    int target = overlay.targets()[link];
                    result[peer] += paths[peer] / paths[target] * (1 + result[target]);
                }
            }
        }
        return result;
    }

    /** Returns, for each peer, the share of the paths to it that a peer of the group relays. The array is reused. */
    double[] relayedBy(BitSet group) {
        Arrays.fill(result, 0);
        for (int next = 1; next < reached; next++) {
            int peer = order[next];
            double share = group.get(peer) ? 1 : result[peer];
            for (int link = overlay.first(peer), end = link + overlay.degree(peer); link < end; link++) {
                if (isOnPath(peer, link)) {
                    int target = overlay.targets()[link];
                    result[target] += share * paths[peer] / paths[target];
                }
            }
        }
        return result;
    }
}
