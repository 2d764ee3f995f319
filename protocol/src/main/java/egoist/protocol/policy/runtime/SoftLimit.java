package egoist.protocol.policy.runtime;

import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Implemented by a neighbour selection policy whose limit on the links per peer is a preference and not a strict rule.
 * A peer that chooses a new neighbour avoids peers that have reached the limit, unless too few others are available.
 * The limit never forces a peer to drop a link, so it can neither partition the overlay nor make peers replace their
 * links forever.
 *
 * <p>In an overlay where every peer knows all others, a peer that has reached the limit still accepts requests for
 * links, because the requester may have no other way to connect. In an overlay where each peer knows only a sample of
 * the others, a peer at the limit refuses such requests, and a node without any link then donates one.
 */
public interface SoftLimit {
    /** Returns false if the user has written the limit, which makes it firm. */
    boolean isSoft();

    /** Returns this policy without a limit. */
    WiringPolicy withoutLimit();

    /** Returns this policy with the same limit, which does not yield. */
    WiringPolicy withFirmLimit();

    /** Returns the default limit, which lets a peer accept 2.5 links for each link that it opens. */
    static int byDegree(int opened) {
        return 7 * opened / 2;
    }

    /** Returns a policy with only the limits that make a peer refuse links. */
    static WiringPolicy without(WiringPolicy policy) {
        return change(policy, SoftLimit::withoutLimit);
    }

    /** Returns a policy whose limits are all firm. */
    static WiringPolicy firm(WiringPolicy policy) {
        return change(policy, SoftLimit::withFirmLimit);
    }

    private static WiringPolicy change(WiringPolicy policy, Function<SoftLimit, WiringPolicy> change) {
        return PolicyDecorator.mapInner(
                policy, inner -> inner instanceof SoftLimit limit && limit.isSoft() ? change.apply(limit) : inner);
    }

    /**
     * Returns the limit for one decision, which is {@link TwoWayLinks#ANY_LINKS} if too few candidates have room for the
     * peer's links. Those that already link to the peer do not count, because a second link adds no path.
     */
    static int inDecision(WiringProblem problem, int limit) {
        long withRoom = Arrays.stream(problem.linkable())
                .filter(peer ->
                        problem.overlay().degree(peer) - (problem.current().contains(peer) ? 1 : 0) < limit)
                .filter(peer -> !TwoWayLinks.linksHere(problem, peer))
                .limit(problem.degree())
                .count();
        return withRoom < problem.degree() ? TwoWayLinks.ANY_LINKS : limit;
    }
}
