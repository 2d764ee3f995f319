package egoist.protocol.policy.internal;

import egoist.protocol.policy.WiringPolicy;

/**
 * Checks whether a neighbour selection policy could leave some nodes behind a NAT or firewall without links. Those
 * nodes can link only with nodes that accept incoming connections, and each accepting node has a limited number of
 * links. The check compares the number of nodes of each kind with that limit.
 *
 * <p>The node's {@code deploy} command and the simulator's advice on which policy to deploy both use this check, so
 * they always agree.
 *
 * @param hidden the number of nodes behind a NAT or firewall
 * @param open the number of nodes that accept incoming connections
 */
public record HiddenMembers(int hidden, int open) {
    /** Returns whether the open members have too few one-way links to lead to every hidden one. */
    public boolean exceedOneWayLinks(WiringPolicy policy, int degree) {
        return open > 0 && policy.linkUse() != WiringPolicy.LinkUse.BOTH_WAYS && hidden > open * degree;
    }

    /** Returns whether the other hidden members may take all the room of the open ones before the last one asks. */
    public boolean exceedInLinks(WiringPolicy policy, int degree) {
        long room = (long) open * InLinkLimit.withFullView(policy, degree);
        return open > 0 && (hidden - 1L) * Math.min(open, degree) >= room;
    }
}
