package egoist.protocol.policy.internal;

import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;

/** A newcomer has no link state and cannot know which peers are full, so a full peer must refuse its first links. */
public final class InLinkLimit {
    private InLinkLimit() {}

    /**
     * Returns the number of in-links beyond which a peer with a full view refuses requests. Unless the policy sets that
     * number, it exceeds {@code degree}, because a newcomer could not join an overlay in which all peers are full.
     */
    public static int of(WiringPolicy policy, int degree) {
        int most = policy.mostLinks(degree);
        int declared = policy.mostInLinks(degree);
        return declared < Integer.MAX_VALUE || most == TwoWayLinks.ANY_LINKS
                ? declared
                : Math.max(degree + 1, most - degree);
    }

    /** Returns the number of links at which others need not ask a peer for one. A full peer with a rule may make room. */
    public static int fullAt(WiringPolicy policy, int degree) {
        return policy.inLinkRule() == null ? policy.mostLinks(degree) : TwoWayLinks.ANY_LINKS;
    }
}
