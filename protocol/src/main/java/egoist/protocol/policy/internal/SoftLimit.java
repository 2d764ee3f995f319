package egoist.protocol.policy.internal;

import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.function.Function;

/**
 * A policy whose limit on two-way links may be <em>soft</em>. The peer that opens a link passes over the <em>busy</em>
 * peers, which have reached the limit, as long as it has enough others. With full views, the far end refuses nobody,
 * because it cannot know whether the opener has another way in.
 *
 * <p>A peer is not made to leave a busy neighbour. So every change of links still lowers the opener's cost, and the
 * limit can neither split an overlay nor keep it moving.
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
        return ForwardingPolicy.mapInner(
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
