package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;

/**
 * Uses only as many links as are needed to meet a target path length (PhD thesis, section 2.7, Algorithm 1). If the
 * peer's longest path exceeds the target, it makes the best swap, and adds the best link if that is not enough.
 * Otherwise it drops the link whose loss costs least, provided that the target is still met, directly or after one
 * swap. It takes one such step per decision and never has more than k links.
 *
 * <p>The thesis leaves some details open. Here a newcomer starts with one link, and a peer links to all others if
 * there are at most k of them, as under every policy.
 */
public final class VariableDegree implements WiringPolicy {
    private final long targetMicros;

    /**
     * @param targetMicros maximum acceptable path length, in the unit of link costs
     */
    public VariableDegree(long targetMicros) {
        this.targetMicros = targetMicros;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        HopTable table = new HopTable(problem);
        if (table.hops.length <= problem.degree()) {
            return Wiring.of(table.hops);
        }
        int[] links = Arrays.stream(problem.current().toArray())
                .filter(peer -> Arrays.binarySearch(table.hops, peer) >= 0)
                .limit(problem.degree())
                .toArray();
        if (links.length == 0) {
            links = table.bestAdded(links);
        }
        long target = problem.algebra() == PathAlgebra.ADDITIVE
                ? targetMicros
                : Math.max(0, PathAlgebra.MAX_WIDTH - targetMicros);
        return Wiring.of(
                table.worst(links).within(target)
                        ? fewer(table, links, target)
                        : more(table, links, target, problem.degree()));
    }

    private static int[] more(HopTable table, int[] links, long target, int degree) {
        int[] swapped = table.bestSwapped(links);
        boolean enough = table.worst(swapped).within(target) || swapped.length >= degree;
        return enough ? swapped : table.bestAdded(swapped);
    }

    private static int[] fewer(HopTable table, int[] links, long target) {
        if (links.length == 1) {
            return links;
        }
        int[] dropped = table.bestDropped(links);
        if (table.worst(dropped).within(target)) {
            return dropped;
        }
        int[] swapped = table.bestSwapped(dropped);
        return table.worst(swapped).within(target) ? swapped : links;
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
