package egoist.protocol.policy;

import java.util.Arrays;

/**
 * The gains of a candidate: its gain if every link stays, and the loss that it makes up for if the link of a slot is removed.
 * Together with the losses of the links they give the net gains of all swaps with this candidate.
 */
final class SwapGains {
    private ResidualGraph graph = new ResidualGraph();
    private TargetLengths lengths = new TargetLengths();
    private int slots;
    /** Weight of the targets that are unreachable now and become reachable. */
    long reach;
    /** Reduction of the weighted sum of lengths. */
    long sum;
    /** For each slot the weight of the targets that only its link and the candidate reach. */
    long[] savedReach = {};
    /** For each slot the reduction of its loss, as a weighted sum of lengths. */
    long[] savedSum = {};

    /** Begins a search for a swap of the present links. */
    void start(ResidualGraph residual, TargetLengths now, int slotCount) {
        slots = slotCount;
        graph = residual;
        lengths = now;
        if (savedReach.length < slots) {
            savedReach = new long[slots];
            savedSum = new long[slots];
        }
    }

    /** Begins with the next candidate. */
    void clear() {
        reach = 0;
        sum = 0;
        Arrays.fill(savedReach, 0);
        Arrays.fill(savedSum, 0);
    }

    /** Begins with the gains of another candidate. */
    void set(SwapGains other) {
        reach = other.reach;
        sum = other.sum;
        System.arraycopy(other.savedReach, 0, savedReach, 0, slots);
        System.arraycopy(other.savedSum, 0, savedSum, 0, slots);
    }

    /**
     * Some paths of the candidate are shorter than they have counted so far.
     *
     * @param paths the length in the upper half, the target in the lower; no target twice
     * @param counted the length that has counted for each target
     */
    void addShorter(long[] paths, int from, int to, int[] counted) {
        int[] second = lengths.second;
        int[] nearest = lengths.nearest;
        int[] slotOf = lengths.slotOf;
        int[] weights = graph.weights;
        long[] saved = savedSum;
        int far = graph.far;
        long gained = 0;
        for (int i = from; i < to; i++) {
            int target = (int) paths[i];
            int length = (int) (paths[i] >> 32);
            int before = Math.min(second[target], counted[target]);
            if (before == far) {
                addReached(target, length);
            } else {
                long weight = weights[target];
                int lead = Math.max(0, before - length);
                int gain = Math.max(0, Math.min(lead, nearest[target] - length));
                gained += weight * gain;
                saved[slotOf[target]] += weight * (lead - gain);
            }
        }
        sum += gained;
    }

    /** The candidate reaches a target without a second-best path, or without any. */
    void addReached(int target, int length) {
        long weight = graph.weights[target];
        int near = lengths.nearest[target];
        if (near == graph.far) {
            reach += weight;
            sum += weight * (graph.farSum - length);
        } else {
            int gain = Math.max(0, near - length);
            int slot = lengths.slotOf[target];
            sum += weight * gain;
            savedReach[slot] += weight;
            savedSum[slot] += weight * (graph.farSum - length - gain);
        }
    }

    /** Offers the swaps of {@code peer} for each link that may be removed. */
    void offer(int peer, LinkSlots links, BestSwap best) {
        for (int slot = links.fixed; slot < links.count; slot++) {
            if (links.leavable[slot]) {
                long netReach = reach + savedReach[slot] - lengths.lossReach[slot];
                long netSum = sum + savedSum[slot] - lengths.lossSum[slot];
                best.offer(netReach, netSum, peer, slot, links.peers[slot]);
            }
        }
    }
}
