package egoist.protocol.policy.internal;

import egoist.protocol.policy.WiringPolicy;

/**
 * Marks the talking policy of a peer that replays a journal of version 0.9. Such a peer does not request a refused link again, and hides
 * unmeasured neighbours from a policy that reads costs.
 */
public record FirstLetterRules(WiringPolicy policy) implements ForwardingPolicy {
    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new FirstLetterRules(other);
    }
}
