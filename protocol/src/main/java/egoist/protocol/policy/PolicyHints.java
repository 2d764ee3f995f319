package egoist.protocol.policy;

/**
 * Promises by which a built-in {@linkplain WiringPolicy neighbour selection policy} lets the simulator or node skip
 * work. The defaults are safe for any policy. This is not a supported type, so it may change in any release.
 */
public interface PolicyHints {
    /** The hints of a policy that gives none. */
    PolicyHints NONE = new PolicyHints() {};

    /** Returns the hints of any policy. */
    static PolicyHints of(WiringPolicy policy) {
        return policy instanceof PolicyHints hints ? hints : NONE;
    }

    /**
     * Returns whether the choice may depend on the problem's random seed or on the state that the policy has saved. If
     * not, the simulator may skip a call of {@link WiringPolicy#choose} when nothing else has changed.
     */
    default boolean drawsLots() {
        return true;
    }

    /**
     * Returns whether a peer that kept its links may still change them later although nothing else changed, because the
     * policy tries new random peers or learns. If so, a simulation in the mode {@code game} runs for all its rounds.
     * Otherwise it ends after the first round in which no peer changes its links.
     */
    default boolean explores() {
        return drawsLots() && !followsMembershipAlone();
    }

    /**
     * Returns whether the choice depends only on the set of members, so that the links change only when a peer joins or
     * leaves.
     */
    default boolean followsMembershipAlone() {
        return false;
    }

    /**
     * Returns whether {@link WiringPolicy#remember} may return anything but {@link Memory#NONE}. If not, the simulator
     * or node need not call that method.
     */
    default boolean remembers() {
        return true;
    }

    /** Returns the most bytes that the policy remembers of one link after some epochs, for estimates of memory. */
    default int bytesPerLink(int epochs) {
        return 0;
    }

    /**
     * Returns whether the policy looks up its few candidates in a structure that all peers share, such as Chord's ring.
     * A large simulation then need not prepare the link costs to all members for it.
     */
    default boolean looksUpCandidates() {
        return false;
    }

    /** Returns whether the sources of the imaginary messages that the policy scores are drawn by their weights. */
    default boolean weighted() {
        return false;
    }

    /** Returns whether a decision reads the costs of only a few links, so that its time does not grow with the peers. */
    default boolean readsFewCosts() {
        return false;
    }
}
