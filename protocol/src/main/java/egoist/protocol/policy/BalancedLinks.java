package egoist.protocol.policy;

import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.policy.internal.Decision;
import egoist.protocol.policy.internal.ForwardingPolicy;
import egoist.protocol.policy.internal.SoftLimit;

/**
 * Makes best response with two-way links avoid busy peers, as {@link SoftLimit} describes. Otherwise most links lead to a
 * few central peers, whose failure cuts most paths.
 *
 * @param busyAt the soft limit, or 0 to derive it from the links that the peer opens
 */
record BalancedLinks(WiringPolicy policy, int busyAt) implements ForwardingPolicy {
    static final Parameter BUSY_AT = Parameter.integer(
            "busy-at",
            0,
            0,
            100_000,
            "number of links at which a peer is avoided while there are others; 0 for 3.5 times the links that a"
                    + " peer opens, which is 10 at k = 6");

    private WiringProblem withoutBusyPeers(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        int limit = busyAt == 0 ? SoftLimit.byDegree(problem.degree()) : busyAt;
        return TwoWayLinks.withRoom(problem, SoftLimit.inDecision(problem, limit));
    }

    @Override
    public Decision decide(WiringProblem problem) {
        return Decision.of(policy, withoutBusyPeers(problem));
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return policy.choose(withoutBusyPeers(problem));
    }

    /** The path sums of the other members do not account for busy peers. */
    @Override
    public Wiring chooseFirst(WiringProblem problem, PathSums others) {
        return choose(problem);
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new BalancedLinks(other, busyAt);
    }
}
