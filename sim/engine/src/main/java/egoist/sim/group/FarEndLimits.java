package egoist.sim.group;

import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.InLinkLimit;
import java.util.Arrays;

/**
 * Keeps a simulated peer from choosing a new neighbour that is full, meaning that the neighbour already has as many
 * links as it allows. This class is needed if groups of peers allow different numbers of links, because a neighbour
 * selection policy assumes that all peers share its own limit. For example, a scenario may give attackers a higher
 * limit than honest peers. Without this class, an honest peer would consider an attacker full too early, and an
 * attacker would exceed its victims' limits.
 */
final class FarEndLimits {
    private final int[] limits;

    FarEndLimits(MixedPolicy all, int peers) {
        this.limits = new int[peers];
        Arrays.setAll(limits, peer -> InLinkLimit.fullAt(all.forPeer(peer), all.degree(0, peers, peer)));
    }

    /** Returns the problem without the candidates that are full, as {@link TwoWayLinks#withRoom} does for equal limits. */
    WiringProblem withRoom(WiringProblem problem, WiringPolicy own) {
        int[] linkable = problem.linkable();
        if (Attacker.is(own)) {
            // A victim can be over its limit, so an attacker may not keep every link that it has.
            return problem.withCandidates(Arrays.stream(linkable)
                    .filter(peer -> room(peer, problem) >= (problem.current().contains(peer) ? 0 : 1))
                    .toArray());
        }
        int[] free = Arrays.stream(linkable)
                .filter(peer -> problem.current().contains(peer) || room(peer, problem) > 0)
                .toArray();
        return problem.withCandidates(free.length < problem.degree() ? linkable : free);
    }

    /** Returns the number of further links that a peer accepts; negative if it has too many. */
    private int room(int peer, WiringProblem problem) {
        int limit = limits[peer];
        return limit == TwoWayLinks.ANY_LINKS
                ? Integer.MAX_VALUE
                : limit - problem.overlay().degree(peer);
    }
}
