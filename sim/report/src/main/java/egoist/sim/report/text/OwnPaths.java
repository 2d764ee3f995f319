package egoist.sim.report.text;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.Link;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One peer's best paths to all other peers, recomputed from the links in a simulation's result files. The command
 * {@code egoist sim trace} uses them to explain which destinations were affected when the peer changed its links.
 *
 * @param costs path cost to each peer, in thousandths of the metric's unit
 * @param via first hop of the path to each peer; -1 for unreachable peers and for the peer itself
 */
record OwnPaths(PathAlgebra algebra, int peer, List<Link> links, long[] costs, int[] via) {
    private static final int MAX_LISTED_TARGETS = 3;
    /**
     * Relative tolerance between recorded costs, which have nine digits, and recomputed ones, which are rounded to
     * thousandths.
     */
    private static final double TOLERANCE = 1e-6;

    static OwnPaths of(Treatment treatment, int peer, Map<Integer, List<Link>> all) {
        List<Link> own = all.getOrDefault(peer, List.of());
        PathAlgebra algebra = treatment.widerIsBetter() ? PathAlgebra.BOTTLENECK : PathAlgebra.ADDITIVE;
        int n = treatment.peers();
        int maxDegree = all.values().stream().mapToInt(List::size).max().orElse(0);
        Overlay overlay = new Overlay(n, Math.max(1, maxDegree));
        all.forEach((from, links) -> {
            for (Link link : links) {
                if (from != peer && !Double.isNaN(link.cost())) {
                    if (link.cost() < 0 || thousandths(link) > PathAlgebra.MAX_WIDTH) {
                        throw new RefusalException(
                                "rewirings.csv gives a link of peer " + from + " the impossible cost " + link.cost());
                    }
                    overlay.add(from, link.neighbour(), thousandths(link));
                }
            }
        });
        long[] costs = new long[n];
        int[] via = new int[n];
        Arrays.fill(costs, algebra.unreachable());
        Arrays.fill(via, -1);
        PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();
        long[] onward = new long[n];
        for (Link link : own) {
            if (!Double.isNaN(link.cost())) {
                dijkstra.from(overlay, algebra, link.neighbour(), peer, onward);
                for (int target = 0; target < n; target++) {
                    boolean reached = target != peer && onward[target] != algebra.unreachable();
                    long cost = reached ? algebra.extend(onward[target], thousandths(link)) : algebra.unreachable();
                    if (algebra.better(cost, costs[target])) {
                        costs[target] = cost;
                        via[target] = link.neighbour();
                    }
                }
            }
        }
        return new OwnPaths(algebra, peer, own, costs, via);
    }

    private static int thousandths(Link link) {
        return (int) Math.round(link.cost() * 1000);
    }

    /**
     * Returns whether these paths match the recorded result: every peer is reachable, and the mean equals the recorded
     * cost.
     */
    boolean agrees(double cost, int unreachable) {
        double sum = 0;
        for (int target = 0; target < costs.length; target++) {
            if (target != peer) {
                if (costs[target] == algebra.unreachable()) {
                    return false;
                }
                sum += costs[target];
            }
        }
        double mean = sum / 1000 / (costs.length - 1);
        return unreachable == 0 && Math.abs(mean - cost) <= TOLERANCE * Math.max(1, Math.abs(cost));
    }

    /**
     * Returns a sentence that says, for each of the peer's links, how many other peers are reached by a path that
     * starts with that link.
     */
    String shares(IntFunction<String> name) {
        String shares = links.stream()
                .map(link -> {
                    long count = Arrays.stream(via)
                            .filter(first -> first == link.neighbour())
                            .count();
                    return count + " via " + name.apply(link.neighbour());
                })
                .collect(Collectors.joining(", "));
        return " Of the " + (costs.length - 1) + " other peers, it reached " + shares + ".";
    }

    /**
     * Returns a sentence about the destinations whose path cost has changed most compared with the earlier paths in
     * {@code before}.
     */
    String gains(OwnPaths before, IntFunction<String> name, String unit) {
        int[] order = IntStream.range(0, costs.length)
                .filter(target -> target != peer && costs[target] != before.costs[target])
                .boxed()
                .sorted((a, b) -> Long.compare(change(before, b), change(before, a)))
                .mapToInt(Integer::intValue)
                .toArray();
        String text = Arrays.stream(order)
                .limit(MAX_LISTED_TARGETS)
                .mapToObj(target -> "to " + name.apply(target) + " from "
                        + PeerStory.digits(before.costs[target] / 1000.0) + " to "
                        + PeerStory.digits(costs[target] / 1000.0) + unit + " via " + name.apply(via[target]))
                .collect(Collectors.joining("; "));
        return text.isEmpty() ? "" : " Most changed: " + text + ".";
    }

    private long change(OwnPaths before, int target) {
        return Math.abs(costs[target] - before.costs[target]);
    }
}
