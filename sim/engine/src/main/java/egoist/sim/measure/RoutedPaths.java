package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Computes the true costs of the paths that a peer chooses when its knowledge of the overlay is outdated or falsified.
 * The peer takes the path that it believes to be best, and breaks ties by the fewest links. The target counts as
 * unreachable if that path uses a link that does not exist, or a peer that refuses to forward. Not thread-safe.
 */
public final class RoutedPaths {
    private final PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();
    private long[] believedCosts = new long[0];
    private int[] queue = new int[0];

    /**
     * Writes the true cost of the path to every peer, or {@link PathAlgebra#unreachable()} if the source knows no path
     * or its path fails.
     *
     * @param believed the links and costs as the source sees them, including its own
     * @param truth the existing links with their true costs
     * @param silent the peers that forward nothing; they may be sources and targets
     * @param trueCosts receives one value per peer
     */
    public void from(
            Overlay believed, Overlay truth, PathAlgebra algebra, int source, BitSet silent, long[] trueCosts) {
        int peers = believed.peers();
        if (queue.length < peers) {
            queue = new int[peers];
            believedCosts = new long[peers];
        }
        dijkstra.from(believed, algebra, source, ShortestPaths.NOBODY, believedCosts);
        Arrays.fill(trueCosts, 0, peers, algebra.unreachable());
        BitSet reached = new BitSet(peers);
        reached.set(source);
        trueCosts[source] = algebra.empty();
        queue[0] = source;
        int end = 1;
        for (int next = 0; next < end; next++) {
            int peer = queue[next];
            int first = believed.first(peer);
            for (int link = first; link < first + believed.degree(peer); link++) {
                int target = believed.targets()[link];
                long cost = algebra.extend(believedCosts[peer], believed.costs()[link]);
                if (!reached.get(target) && cost == believedCosts[target]) {
                    reached.set(target);
                    queue[end++] = target;
                    trueCosts[target] = arrives(peer, source, silent, trueCosts[peer], algebra)
                            ? extended(truth, algebra, peer, target, trueCosts[peer])
                            : algebra.unreachable();
                }
            }
        }
    }

    private static boolean arrives(int relay, int source, BitSet silent, long cost, PathAlgebra algebra) {
        return cost != algebra.unreachable() && (relay == source || !silent.get(relay));
    }

    private static long extended(Overlay truth, PathAlgebra algebra, int peer, int target, long cost) {
        int link = truth.cost(peer, target);
        return link == PathAlgebra.NO_LINK ? algebra.unreachable() : algebra.extend(cost, link);
    }
}
