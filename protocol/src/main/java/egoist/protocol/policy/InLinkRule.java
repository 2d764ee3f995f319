package egoist.protocol.policy;

/**
 * Decides about the links that other peers open to the deciding one. Like a policy, it must be pure and thread-safe.
 * Links of the ring are accepted without asking it.
 */
@FunctionalInterface
public interface InLinkRule {
    /** Stands for the requester when a policy that declares {@link Reads.Input#REVIEW} may close in-links after a decision. */
    int NO_REQUEST = -1;

    /**
     * Returns the in-links to close when a peer requests a link. Naming the requester refuses it. A request is also
     * refused if there is no {@linkplain Observed#room room} after the others are closed.
     *
     * @param problem has the policy's latest memory, and the partners and the requester as its members. It has no
     *     candidates, link costs, weights, links of others or deliveries, so that a request is cheap to answer
     */
    int[] close(WiringProblem problem, int requester);
}
