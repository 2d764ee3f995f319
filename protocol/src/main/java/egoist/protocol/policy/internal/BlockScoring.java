package egoist.protocol.policy.internal;

import egoist.protocol.policy.Memory;
import org.jspecify.annotations.Nullable;

/**
 * A policy that scores its neighbours by the blocks that they deliver first. A large game floods each block once for
 * all peers whose policies are equal, and gives them the counts as their memory.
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

    /** Returns the memory of a peer whose neighbours, ascending, delivered the given numbers of blocks first. */
    Memory scored(int[] neighbours, int[] firsts);
}
