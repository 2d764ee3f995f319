package egoist.protocol.policy;

import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.builtin.BuiltInPolicies;

/**
 * Gives a user's program the built-in neighbour selection policies, under the names that configuration files use, such
 * as {@code best-response} or {@code k-random}.
 */
public final class WiringPolicies {
    private WiringPolicies() {}

    /** Returns the registry, in which each entry has a description, the policy's parameters and a factory. */
    public static Registry<WiringPolicy> registry() {
        return BuiltInPolicies.registry();
    }
}
