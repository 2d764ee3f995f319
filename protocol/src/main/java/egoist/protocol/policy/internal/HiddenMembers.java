package egoist.protocol.policy.internal;

import egoist.protocol.policy.WiringPolicy;

/**
 * Decides whether a policy may leave hidden members without links. They can link only with open members, whose links
 * are limited. The degree is the number of links that a member opens. A deployment and the advice to make one follow this same rule.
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
