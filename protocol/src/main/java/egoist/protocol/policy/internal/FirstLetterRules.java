package egoist.protocol.policy.internal;

import egoist.protocol.policy.WiringPolicy;

/**
 * Marks the talking policy of a peer that replays a journal of version 0.9. Such a peer does not request a refused link again, and hides
 * unmeasured neighbours from a policy that reads costs.
 */
public interface FirstLetterRules {
    static WiringPolicy of(WiringPolicy policy) {
        record Marked(WiringPolicy policy) implements ForwardingPolicy, FirstLetterRules {
            @Override
            public WiringPolicy around(WiringPolicy other) {
                return new Marked(other);
            }
        }
        return new Marked(policy);
    }
}
