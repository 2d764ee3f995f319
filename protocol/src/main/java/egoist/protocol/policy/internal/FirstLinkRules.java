package egoist.protocol.policy.internal;

import egoist.protocol.policy.WiringPolicy;

/**
 * Marks the policy of a peer that replays a journal of version 0.12 or earlier. Such a peer has no {@link SoftLimit},
 * and follows the noise of pings if its links carry traffic both ways.
 */
public record FirstLinkRules(WiringPolicy policy) implements ForwardingPolicy {
    /** Marks a policy, and makes its limit firm. */
    public static WiringPolicy of(WiringPolicy policy) {
        return new FirstLinkRules(SoftLimit.firm(policy));
    }

    public static boolean marks(WiringPolicy policy) {
        return ForwardingPolicy.find(policy, FirstLinkRules.class) != null;
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new FirstLinkRules(other);
    }
}
