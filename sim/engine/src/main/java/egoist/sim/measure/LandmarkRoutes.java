package egoist.sim.measure;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.landmark.Workers;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the routes that peers could find by landmark routing, without knowing the whole overlay, and compares them
 * with shortest paths. Each peer knows only its distance and next hop to each of a set of peers, the landmarks.
 *
 * <p>Two peers that want a route exchange their distances, and select the few landmarks with the smallest sum of both
 * distances. For each selected landmark, both peers trace their paths towards it, and join the two paths at the first
 * peer that they have in common. The joined path with the shortest round-trip time becomes the route.
 */
public final class LandmarkRoutes {
    private static final int TRIED_LANDMARKS = 4;
    private static final int SOURCES = 20;
    private static final int TARGETS_PER_SOURCE = 100;

    /**
     * How routes compare with shortest paths, over a sample of the pairs that have a path.
     *
     * @param stretch the total cost of the routes divided by that of the shortest paths between the same pairs
     * @param missingShare the share of the pairs that have no route
     */
    public record Comparison(double stretch, double missingShare) {}

    private final Overlay overlay;
    private final int[] members;
    private final BooleanSupplier stopped;
    private final LinkTable links;
    private final LandmarkVectors vectors;
    /** The next hops that have been looked up, because a hub may have thousands of links to compare. */
    private final Map<Long, Integer> nextHops = new HashMap<>();

    /**
     * Elects new landmarks and computes their vectors, over the links that work in both directions.
     *
     * @param overlay links with their true, additive costs
     * @param meanCost the mean cost of a path, which sets the unit of the vectors
     * @param stopped polled between rounds and between searches; routes are valid only while it is false
     */
    public LandmarkRoutes(
            Overlay overlay,
            int[] members,
            int landmarks,
            double meanCost,
            long seed,
            Workers workers,
            BooleanSupplier stopped) {
        this.stopped = stopped;
        this.overlay = overlay;
        this.members = members;
        this.links = new LinkTable(overlay.peers(), 7);
        for (int peer : members) {
            for (int at = overlay.first(peer); at < overlay.first(peer) + overlay.degree(peer); at++) {
                int partner = overlay.targets()[at];
                int length = LinkTable.length(PathAlgebra.ADDITIVE, overlay.costs()[at], overlay.cost(partner, peer));
                if (length != PathAlgebra.NO_LINK) {
                    links.append(peer, partner, length, LinkTable.OPENED);
                }
            }
        }
        this.vectors = new LandmarkVectors(overlay.peers(), Math.min(landmarks, members.length));
        int[] elected = LandmarkVectors.elect(vectors.landmarks(), members.length, i -> members[i], seed);
        vectors.start(elected, meanCost, workers);
        boolean falling = true;
        while (falling && !stopped.getAsBoolean()) {
            falling = vectors.round(links, workers);
        }
    }

    /** Compares the routes of random pairs with their shortest paths; returns null if stopped. */
    public @Nullable Comparison compare(SplitMix64 random) {
        ShortestPaths search = new PrimitiveDijkstra();
        long[] shortest = new long[overlay.peers()];
        double routeSum = 0;
        double shortestSum = 0;
        int connected = 0;
        int missing = 0;
        for (int i = 0; i < SOURCES; i++) {
            if (stopped.getAsBoolean()) {
                return null;
            }
            int from = members[random.nextInt(members.length)];
            search.from(overlay, PathAlgebra.ADDITIVE, from, ShortestPaths.NOBODY, shortest);
            for (int j = 0; j < TARGETS_PER_SOURCE; j++) {
                int to = members[random.nextInt(members.length)];
                if (to != from && shortest[to] != PathAlgebra.ADDITIVE.unreachable()) {
                    List<Integer> route = route(from, to);
                    connected++;
                    missing += route.isEmpty() ? 1 : 0;
                    shortestSum += route.isEmpty() ? 0 : (double) shortest[to];
                    for (int hop = 1; hop < route.size(); hop++) {
                        routeSum += overlay.cost(route.get(hop - 1), route.get(hop));
                    }
                }
            }
        }
        return new Comparison(routeSum / shortestSum, (double) missing / connected);
    }

    /** Returns the peers of the route, both ends included; empty if the ends have no landmark in common. */
    public List<Integer> route(int from, int to) {
        long[] nearest = new long[vectors.landmarks()];
        int count = 0;
        for (int landmark = 0; landmark < nearest.length; landmark++) {
            int up = vectors.distance(from, landmark);
            int down = vectors.distance(to, landmark);
            if (up >= 0 && down >= 0) {
                nearest[count++] = (long) (up + down) << Integer.SIZE | landmark;
            }
        }
        Arrays.sort(nearest, 0, count);
        List<Integer> best = List.of();
        int least = Integer.MAX_VALUE;
        for (int i = 0; i < Math.min(count, TRIED_LANDMARKS); i++) {
            int landmark = (int) nearest[i];
            List<Integer> up = new ArrayList<>(List.of(from));
            List<Integer> down = new ArrayList<>();
            int a = from;
            int b = to;
            // Distances fall along a trace, so advancing the farther end cannot pass the first common peer.
            while (a != b) {
                if (vectors.distance(a, landmark) >= vectors.distance(b, landmark)) {
                    a = nextHop(a, landmark);
                    up.add(a);
                } else {
                    down.add(0, b);
                    b = nextHop(b, landmark);
                }
            }
            int length = (int) (nearest[i] >> Integer.SIZE) - 2 * vectors.distance(a, landmark);
            if (length < least) {
                least = length;
                up.addAll(down);
                best = up;
            }
        }
        return best;
    }

    private int nextHop(int peer, int landmark) {
        return nextHops.computeIfAbsent((long) peer * vectors.landmarks() + landmark, key -> {
            int row = links.row(peer);
            int link = 0;
            while (!leadsTo(landmark, peer, row, link)) {
                link++;
            }
            return links.neighbour(row, link);
        });
    }

    private boolean leadsTo(int landmark, int peer, int row, int link) {
        int rest = vectors.distance(links.neighbour(row, link), landmark);
        return rest >= 0 && rest + vectors.units(links.length(row, link)) == vectors.distance(peer, landmark);
    }
}
