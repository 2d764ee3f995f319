package egoist.protocol.policy.search;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.WiringCost;
import java.util.Arrays;

/**
 * Computes, for each of a peer's links, how much the peer's path costs would rise without that link. This is step 3 of
 * the local search in {@link SwapEngine}. For every destination (<em>target</em>), it stores the length of the best
 * path, and of the best path that starts with a different link. If a link is removed, the destinations whose best path
 * starts with that link fall back to the second path, or become unreachable if there is none.
 *
 * <p>The code calls the resulting increase the link's <em>loss</em>. The values are computed again each time the search
 * replaces a link.
 */
final class TargetLengths {
    /** Length of the best path to each peer; 0 for the deciding peer itself. */
    int[] nearest = {};
    /**
     * Length of the best path to each peer that starts with a different link than {@link #nearest}; 0 for the deciding
     * peer itself.
     */
    int[] second = {};
    /**
     * For each peer, the slot (index among the deciding peer's links) of the first link on the best path to that peer.
     */
    int[] slotOf = {};
    /** For each of the deciding peer's links, the weight of the targets that are reachable only through that link. */
    long[] lossReach = {};
    /**
     * For each of the deciding peer's links, the increase in the weighted sum of path lengths if that link is removed.
     */
    long[] lossSum = {};

    /**
     * The sum, over all targets, of every increase in the length of the second-best path since the decision started.
     * It is used to keep cached bounds valid: the total amount by which the paths through a candidate are shorter than
     * the second-best paths cannot have grown by more than this sum has.
     *
     * <p>The reason is that the paths through a candidate never change during a decision.
     */
    long secondGrowth;

    /**
     * A threshold for ruling out candidate neighbours. If the paths through a candidate are shorter than the current
     * second-best paths by less than this value in total, the candidate has no path to any target that the deciding
     * peer now reaches through only one link or not at all.
     */
    private long minLeadToReach;

    private int longestSecond;
    /** The lengths of the second-best paths before the current update, kept to compute by how much they grew. */
    private int[] former = {};

    /**
     * Recomputes the best and second-best path length to each target, and the cost increase from removing each link,
     * from the paths that {@link LinkLabels} found.
     */
    void read(ResidualGraph graph, LinkLabels labels, int slots) {
        open(graph, slots);
        int infinity = graph.infinity;
        boolean anyWithoutSecond = false;
        for (int peer = 0; peer < graph.peers; peer++) {
            int near = labels.nearest(peer);
            int next = labels.second(peer);
            int slot = near == infinity ? 0 : labels.slot(peer);
            secondGrowth += Math.max(0, next - second[peer]);
            nearest[peer] = near;
            second[peer] = next;
            slotOf[peer] = slot;
            anyWithoutSecond |= next == infinity && graph.weights[peer] > 0;
            addLoss(graph, peer, near, next, slot);
        }
        close(graph, anyWithoutSecond);
    }

    /**
     * Recomputes the best and second-best path length to each target, and the cost increase from removing each link,
     * from the path lengths through each current neighbour that {@link HopRows} provides.
     */
    void read(ResidualGraph graph, HopRows rows, LinkSlots links) {
        open(graph, links.count);
        int peers = graph.peers;
        System.arraycopy(second, 0, former, 0, peers);
        Arrays.fill(nearest, 0, peers, graph.infinity);
        Arrays.fill(second, 0, peers, graph.infinity);
        Arrays.fill(slotOf, 0, peers, 0);
        for (int slot = 0; slot < links.count; slot++) {
            if (links.peers[slot] != LinkSlots.EMPTY) {
                rank(slot, rows.row(links.peers[slot]), peers);
            }
        }
        nearest[graph.self] = 0;
        second[graph.self] = 0;
        boolean anyWithoutSecond = false;
        int longest = 0;
        for (int peer = 0; peer < peers; peer++) {
            int next = second[peer];
            secondGrowth += Math.max(0, next - former[peer]);
            anyWithoutSecond |= next == graph.infinity && graph.weights[peer] > 0;
            longest = Math.max(longest, next);
            addLoss(graph, peer, nearest[peer], next, slotOf[peer]);
        }
        longestSecond = longest;
        close(graph, anyWithoutSecond);
    }

    /**
     * Tightens the limits for a search that may remove only one link. A target that another link serves keeps its best
     * path, so a candidate's path to it is of interest only if it beats that one.
     */
    void keepAllLinksBut(int slot, ResidualGraph graph) {
        for (int peer = 0; peer < graph.peers; peer++) {
            second[peer] = slotOf[peer] == slot ? second[peer] : nearest[peer];
        }
    }

    /** Counts {@link #secondGrowth} from the current lengths. */
    void resetGrowth() {
        secondGrowth = 0;
    }

    private void rank(int slot, int[] row, int peers) {
        int[] near = nearest;
        int[] next = second;
        int[] slots = slotOf;
        for (int peer = 0; peer < peers; peer++) {
            int length = row[peer];
            int before = near[peer];
            next[peer] = Math.min(next[peer], Math.max(before, length));
            near[peer] = Math.min(before, length);
            slots[peer] = length < before ? slot : slots[peer];
        }
    }

    private void open(ResidualGraph graph, int slots) {
        int peers = graph.peers;
        if (nearest.length < peers) {
            nearest = new int[peers];
            second = new int[peers];
            slotOf = new int[peers];
            former = new int[peers];
        }
        if (lossReach.length < slots) {
            lossReach = new long[slots];
            lossSum = new long[slots];
        }
        Arrays.fill(lossReach, 0, slots, 0);
        Arrays.fill(lossSum, 0, slots, 0);
    }

    private void addLoss(ResidualGraph graph, int peer, int near, int next, int slot) {
        if (near != next) {
            long weight = graph.weights[peer];
            boolean last = next == graph.infinity;
            lossReach[slot] += last ? weight : 0;
            lossSum[slot] += weight * ((last ? graph.unreachableLength : next) - near);
        }
    }

    private void close(ResidualGraph graph, boolean anyWithoutSecond) {
        minLeadToReach = graph.additive ? graph.infinity - graph.longest : anyWithoutSecond ? 0 : Long.MAX_VALUE;
        nearest[graph.self] = 0;
        second[graph.self] = 0;
    }

    /**
     * Returns the length of the longest second-best path. Valid only if the lengths were last computed from
     * {@link HopRows}.
     */
    int longestSecond() {
        return longestSecond;
    }

    /**
     * Returns the smallest cost increase from removing one link, among the removable links whose removal makes no
     * target unreachable.
     */
    long minLoss(LinkSlots links) {
        long least = Long.MAX_VALUE / 2;
        for (int slot = links.fixed; slot < links.count; slot++) {
            if (links.removable[slot] && lossReach[slot] == 0) {
                least = Math.min(least, lossSum[slot]);
            }
        }
        return least;
    }

    /**
     * Returns whether the given upper bounds prove that no replacement of a link by a link to the candidate is better
     * than {@code best}. Always false unless all target weights are 0 or 1.
     *
     * <p>In the terms of {@link SwapGains}, a candidate's lead is by definition its gain plus its recoveries for all
     * links. Replacing one link therefore saves at most the lead minus that link's loss. The lead is summed without
     * weights, which is why the weights must be 0 or 1. The bound is not used if the candidate may reach a target that
     * has no second path, because the weight of the unreachable targets could then decide the comparison.
     *
     * @param lead an upper bound on the total amount by which the paths through the candidate are shorter than the
     *     current second-best paths, ignoring weights
     * @param gain an upper bound on how much the replacement reduces the sum of path lengths, valid if the candidate
     *     makes no additional target reachable
     */
    boolean prunes(ResidualGraph graph, long lead, long gain, BestSwap best, int peer) {
        return boundsGains(graph, lead) && (best.reach > 0 || best.beats(0, gain, peer));
    }

    /** Returns whether a lead bounds a candidate's gains: it ignores weights, and targets that become reachable. */
    boolean boundsGains(ResidualGraph graph, long lead) {
        return graph.uniform && lead < minLeadToReach;
    }

    /** Returns the cost of the current links. */
    WiringCost cost(ResidualGraph graph) {
        long unreachable = 0;
        long sum = 0;
        for (int peer = 0; peer < graph.peers; peer++) {
            long weight = graph.weights[peer];
            if (nearest[peer] == graph.infinity) {
                unreachable += weight;
            } else {
                sum += weight * (graph.additive ? nearest[peer] : PathAlgebra.MAX_LINK_COST - nearest[peer]);
            }
        }
        return new WiringCost(unreachable, sum);
    }

    /**
     * Returns whether removing the link in {@code slot} costs strictly less than removing the one in {@code other}.
     */
    boolean losesLess(int slot, int other) {
        return lossReach[slot] != lossReach[other]
                ? lossReach[slot] < lossReach[other]
                : lossSum[slot] < lossSum[other];
    }
}
