package egoist.protocol.policy.internal;

import egoist.protocol.policy.WiringPolicy;

/**
 * Marks the policy of a peer that replays a journal of version 0.8 or earlier. Such a peer does not watch for a split
 * overlay, and treats keep-alives and other peers' restarts as that version did.
 */
public record WithoutHealing(WiringPolicy policy) implements ForwardingPolicy {
    public static boolean marks(WiringPolicy policy) {
        return ForwardingPolicy.find(policy, WithoutHealing.class) != null;
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new WithoutHealing(other);
    }
}
