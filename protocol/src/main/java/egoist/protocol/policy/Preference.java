package egoist.protocol.policy;

import org.jspecify.annotations.Nullable;

/** How much a peer cares about each target: the preference vector p_i of the game (EGOIST, ToN 2011, section II). */
public interface Preference {
    /** Maximum sum of one peer's weights. */
    long TOTAL = 1L << 30;

    /** Gives all targets the same weight. */
    Preference UNIFORM = (self, members, ids) -> null;

    /**
     * Returns the weights by peer id, or null if all are 1. They are proportional to p_ij over the current members.
     * Each target's weight is at least 1, and their sum is at most {@link #TOTAL}.
     *
     * @param self the peer whose weights are requested
     * @param members ids of the current members, ascending
     * @param ids number of peer ids, including those of non-members
     */
    int @Nullable [] weights(int self, int[] members, int ids);
}
