package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;

/**
 * The lengths of the best and second-best paths to every target, and the <em>loss</em> from removing each link (step 3
 * of {@link SwapEngine}). It is recomputed after every swap.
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
     * Total increase of the second-best lengths over all targets since the decision started, ignoring decreases. No
     * candidate's lead (its total advantage over the second-best paths) can have grown by more than this amount.
     */
    long secondGrowth;

    /**
     * If a candidate's lead (its total advantage over the second-best paths) is below this value, the candidate cannot
     * reach any target that lacks a second-best path.
     */
    private long minLeadToReach;

    private int longestSecond;
    /** The previous second-best lengths, during an update. */
    private int[] former = {};

    /**
     * Recomputes the path lengths, and the loss from removing each link, from the two best paths that
     * {@link LinkLabels} found for each target.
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
     * Recomputes the path lengths, and the loss from removing each link, from the rows of {@link HopRows} for the
     * current links.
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
     * Returns whether the bounds prove that no swap with a candidate beats {@code best}. Always false unless all
     * weights are 0 or 1.
     *
     * @param lead an upper bound on the candidate's lead, that is, its unweighted total advantage over the second-best
     *     paths
     * @param gain an upper bound on its net gain in length, valid if it makes no additional target reachable
     */
    boolean prunes(ResidualGraph graph, long lead, long gain, BestSwap best, int peer) {
        return graph.uniform && lead < minLeadToReach && (best.reach > 0 || best.beats(0, gain, peer));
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
