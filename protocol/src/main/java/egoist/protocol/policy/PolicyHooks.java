package egoist.protocol.policy;

import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.Wiring;
import java.util.function.IntBinaryOperator;
import java.util.function.Predicate;

/**
 * The methods by which the simulator adapts a built-in {@linkplain WiringPolicy neighbour selection policy} to one
 * simulation, for example to groups of peers with different policies. Each has a static twin that callers use, because
 * it also takes a policy without these methods. This is not a supported type, so it may change in any release.
 */
public interface PolicyHooks extends WiringPolicy {
    /**
     * Returns the policy that one peer follows. It is this policy, except in a simulation whose peers form groups
     * with different policies.
     */
    default WiringPolicy forPeer(int peer) {
        return this;
    }

    static WiringPolicy forPeer(WiringPolicy policy, int peer) {
        return policy instanceof PolicyHooks hooks ? hooks.forPeer(peer) : policy;
    }

    /** Returns whether a test holds for this policy or, if it combines the policies of groups, for one of those. */
    default boolean anyPart(Predicate<WiringPolicy> test) {
        return test.test(this);
    }

    static boolean anyPart(WiringPolicy policy, Predicate<WiringPolicy> test) {
        return policy instanceof PolicyHooks hooks ? hooks.anyPart(test) : test.test(policy);
    }

    /**
     * Returns whether other peers may open links to the given peer. If not, that peer is never offered to a policy as a
     * possible neighbour.
     */
    default boolean acceptsLinks(int peer) {
        return true;
    }

    static boolean acceptsLinks(WiringPolicy policy, int peer) {
        return !(policy instanceof PolicyHooks hooks) || hooks.acceptsLinks(peer);
    }

    /**
     * Returns this policy with access to the link costs of all pairs, which only a simulator can provide.
     *
     * @param costs maps the ids of two peers to the cost of a direct link; must be constant and thread-safe
     */
    default WiringPolicy withAllCosts(IntBinaryOperator costs) {
        return this;
    }

    static WiringPolicy withAllCosts(WiringPolicy policy, IntBinaryOperator costs) {
        return policy instanceof PolicyHooks hooks ? hooks.withAllCosts(costs) : policy;
    }

    /**
     * Returns this policy for an overlay in which each peer publishes messages in proportion to its weight as a
     * destination. Only a policy that {@linkplain Reads#scoresDeliveries scores the arrival times of messages} is
     * affected.
     */
    default WiringPolicy withWeightedSources() {
        return this;
    }

    static WiringPolicy withWeightedSources(WiringPolicy policy) {
        return policy instanceof PolicyHooks hooks ? hooks.withWeightedSources() : policy;
    }

    /** Returns this policy for links over which data flows only to the peer that chose them. */
    default WiringPolicy pulling() {
        return this;
    }

    static WiringPolicy pulling(WiringPolicy policy) {
        return policy instanceof PolicyHooks hooks ? hooks.pulling() : policy;
    }

    /**
     * Returns the same links as {@link #choose}, possibly faster, for a joining peer that has no links in either
     * direction.
     *
     * @param others the path sums of the other members
     */
    default Wiring chooseFirst(WiringProblem problem, PathSums others) {
        return choose(problem);
    }

    static Wiring chooseFirst(WiringPolicy policy, WiringProblem problem, PathSums others) {
        return policy instanceof PolicyHooks hooks ? hooks.chooseFirst(problem, others) : policy.choose(problem);
    }
}
