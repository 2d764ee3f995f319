package egoist.sim.network.model;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import egoist.sim.data.Measurements;
import java.util.Arrays;

/**
 * A generated topology of routers, connected by undirected links that each have a delay. It computes the delay between
 * two routers as that of the shortest path.
 */
final class RouterGraph {
    /** The maximum number of routers in a generated network. */
    static final int MAX_ROUTERS = Measurements.MAX_NODES;

    private final Overlay links;
    private final PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();

    RouterGraph(int routers) {
        this.links = new Overlay(routers, 4);
    }

    /** Adds an undirected link, unless it already exists. */
    void connect(int a, int b, double delayMicros) {
        if (a == b || links.cost(a, b) != PathAlgebra.NO_LINK) {
            return;
        }
        int delay = (int) Math.max(1, Math.min(Math.round(delayMicros), PathAlgebra.MAX_LINK_COST));
        links.add(a, b, delay);
        links.add(b, a, delay);
    }

    int degree(int router) {
        return links.degree(router);
    }

    /**
     * Returns the shortest-path delay in microseconds from one router to each router, at most
     * {@link PathAlgebra#MAX_LINK_COST}; {@link Integer#MAX_VALUE} if there is no path.
     */
    int[] delaysFrom(int router) {
        long[] delays = new long[links.peers()];
        dijkstra.from(links, PathAlgebra.ADDITIVE, router, ShortestPaths.NOBODY, delays);
        return Arrays.stream(delays)
                .mapToInt(delay -> delay == PathAlgebra.ADDITIVE.unreachable()
                        ? Integer.MAX_VALUE
                        : (int) Math.min(delay, PathAlgebra.MAX_LINK_COST))
                .toArray();
    }
}
