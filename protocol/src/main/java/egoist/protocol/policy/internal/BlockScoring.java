package egoist.protocol.policy.internal;

import org.jspecify.annotations.Nullable;

/**
 * A policy that scores its neighbours by the blocks that they deliver first. A large game floods each block once for
 * all peers whose policies are equal, and gives them the counts as {@link Observations#firsts}.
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
