package egoist.protocol.policy.internal;

import org.jspecify.annotations.Nullable;

/**
 * Speeds up large simulations of a policy that scores each neighbour by how many flooded blocks (the messages of a
 * blockchain) it delivers first. Normally, each peer computes the arrival times of the blocks for itself. If the policy
 * implements this interface, the simulator's mode {@code game} can instead flood each block once for all peers that use
 * the same policy. It passes each peer the counts for its neighbours in {@link Observations#firsts}.
 */
public interface BlockScoring {
    /** Returns the number of blocks in an epoch. */
    int blocks();

    /**
     * Draws the sources of one epoch's blocks.
     *
     * @param weights the weight of each peer id as a target; null if all are equal
     */
    int[] sources(int[] members, int @Nullable [] weights, long seed);

    /** Returns the time from a block's arrival at one end of a link to its arrival at the other. */
    int hopCost(int linkCost);
}
