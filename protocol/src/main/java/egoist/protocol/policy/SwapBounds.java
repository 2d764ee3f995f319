package egoist.protocol.policy;

import java.util.Arrays;

/**
 * Upper bounds for the gains of swaps that were rated before the last ones were made, so that few candidates need another walk.
 *
 * <p>After a swap, each target is reached over the candidate or over the links that stay. The candidate's paths never change. So
 * the cost after the swap falls by no more than the paths over the links that stay got shorter. A gain has two parts, as in
 * {@link BestSwap}.
 */
final class SwapBounds {
    private static final long UNKNOWN = Long.MAX_VALUE / 2;

    private ResidualGraph graph = new ResidualGraph();
    private LinkSlots links = new LinkSlots();
    private TargetLengths lengths = new TargetLengths();
    /** The bounds, those of one candidate for all slots side by side, less the growth until they were found. */
    private long[] reach = {};

    private long[] sum = {};
    /** For each slot by how much gains can have grown since the search began. */
    private long[] grownReach = {};

    private long[] grownSum = {};
    /** The lengths until the last swap. */
    private int[] nearest = {};

    private int[] second = {};
    private int[] slotOf = {};

    /** Begins a search, in which nothing is known of any candidate. */
    void start(ResidualGraph residual, LinkSlots slots, TargetLengths now, int candidates) {
        graph = residual;
        links = slots;
        lengths = now;
        if (reach.length < candidates * links.count) {
            reach = new long[2 * candidates * links.count];
            sum = new long[reach.length];
        }
        if (grownSum.length <= links.count) {
            grownReach = new long[links.count + 1];
            grownSum = new long[links.count + 1];
        }
        if (nearest.length < graph.peers) {
            nearest = new int[graph.peers];
            second = new int[graph.peers];
            slotOf = new int[graph.peers];
        }
        Arrays.fill(reach, 0, candidates * links.count, UNKNOWN);
        Arrays.fill(grownReach, 0);
        Arrays.fill(grownSum, 0);
    }

    /** The gains of a candidate are known. */
    void rate(int candidate, SwapGains gains) {
        for (int slot = 0; slot < links.count; slot++) {
            put(candidate, slot, gains.reach + gains.savedReach[slot], gains.sum + gains.savedSum[slot]);
        }
    }

    /** Only the lead of a candidate is known, and that it makes no target reachable. */
    void rate(int candidate, long lead) {
        for (int slot = 0; slot < links.count; slot++) {
            put(candidate, slot, 0, lead);
        }
    }

    private void put(int candidate, int slot, long gainedReach, long gainedSum) {
        reach[candidate * links.count + slot] = gainedReach - lengths.lossReach[slot] - grownReach[slot];
        sum[candidate * links.count + slot] = gainedSum - lengths.lossSum[slot] - grownSum[slot];
    }

    /** Whether no swap with a candidate, which is that peer, can be better than the best one found so far. */
    boolean dismisses(int candidate, int peer, BestSwap best) {
        for (int slot = links.fixed; slot < links.count; slot++) {
            int at = candidate * links.count + slot;
            if (links.leavable[slot] && !best.beats(reach[at] + grownReach[slot], sum[at] + grownSum[slot], peer)) {
                return false;
            }
        }
        return true;
    }

    /** A swap is about to be made. */
    void keepLengths() {
        System.arraycopy(lengths.nearest, 0, nearest, 0, graph.peers);
        System.arraycopy(lengths.second, 0, second, 0, graph.peers);
        System.arraycopy(lengths.slotOf, 0, slotOf, 0, graph.peers);
    }

    /** The swap was made, and the lengths are read. */
    void grow(BestSwap made) {
        int all = links.count;
        grownReach[all] = -made.reach;
        grownSum[all] = -made.sum;
        for (int target = 0; target < graph.peers; target++) {
            int near = lengths.nearest[target];
            int next = lengths.second[target];
            long weight = graph.weights[target];
            if ((near >= nearest[target] && next >= second[target]) || weight == 0) {
                continue;
            }
            int from = slotOf[target];
            int to = lengths.slotOf[target];
            shorten(all, nearest[target], near, weight);
            shorten(from, nearest[target], near, -weight);
            shorten(from, second[target], from == to ? next : near, weight);
            if (from != to) {
                shorten(to, nearest[target], near, -weight);
            }
        }
        for (int slot = 0; slot < all; slot++) {
            grownReach[slot] += grownReach[all];
            grownSum[slot] += grownSum[all];
        }
    }

    private void shorten(int slot, int before, int after, long weight) {
        if (after < before) {
            grownReach[slot] += before == graph.far ? weight : 0;
            grownSum[slot] += weight * ((before == graph.far ? graph.farSum : before) - after);
        }
    }
}
