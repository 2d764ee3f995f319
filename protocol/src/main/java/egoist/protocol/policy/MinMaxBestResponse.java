package egoist.protocol.policy;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.internal.SeeksAllPaths;
import java.util.Arrays;

/**
 * Best response for the worst target: minimises a peer's longest path instead of the sum of its paths (EGOIST, ToN
 * 2011, section VIII), by single swaps from the current wiring to a local optimum. On a tie, the smaller sum wins. It
 * computes the full matrix of path costs, so it is suitable for hundreds of peers.
 */
public final class MinMaxBestResponse implements WiringPolicy, SeeksAllPaths {
    @Override
    public Wiring choose(WiringProblem problem) {
        HopTable table = new HopTable(problem);
        return Wiring.of(localOptimum(table, resized(table, problem)));
    }

    /** Returns the current links, greedily reduced or extended to the allowed number of links. */
    static int[] resized(HopTable table, WiringProblem problem) {
        int[] links = Arrays.stream(problem.current().toArray())
                .filter(peer -> Arrays.binarySearch(table.hops, peer) >= 0)
                .toArray();
        while (links.length > problem.degree()) {
            links = table.bestDropped(links);
        }
        while (links.length < Math.min(problem.degree(), table.hops.length)) {
            links = table.bestAdded(links);
        }
        return links;
    }

    /** Swaps links until no swap improves the cost. */
    private static int[] localOptimum(HopTable table, int[] start) {
        int[] links = start;
        for (int[] next = table.bestSwapped(links); next != links; next = table.bestSwapped(links)) {
            links = next;
        }
        return links;
    }

    @Override
    public boolean drawsLots() {
        return false;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }
}
