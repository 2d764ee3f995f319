package egoist.protocol;

import egoist.protocol.annotation.Internal;
import egoist.protocol.metric.Metrics;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.policy.runtime.Budgeted;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A peer's settings in the unvalidated form in which a configuration file states them: for example, the policy
 * {@code best-response}, the metric {@code delay} and five links. Use a recipe to configure a peer from Java, or to
 * store its settings in a log for a later replay. {@link #config} validates the recipe and converts it to a
 * {@link PeerConfig}.
 *
 * @param degree k, the number of directed links that the peer may have
 * @param policy a name registered in {@link WiringPolicies}
 * @param policyParameters the policy's parameters
 * @param metric a name registered in {@code Metrics}
 * @param protocol the keys of the configuration's {@code protocol:} section that differ from their defaults
 * @param own a custom policy to use instead of a registered one, or null
 */
public record PeerRecipe(
        int degree,
        String policy,
        Map<String, String> policyParameters,
        String metric,
        Map<String, String> protocol,
        @Nullable WiringPolicy own) {
    public PeerRecipe {
        policyParameters = new TreeMap<>(policyParameters);
        protocol = new TreeMap<>(protocol);
    }

    /** Creates a recipe with a policy from {@link WiringPolicies}. */
    public PeerRecipe(
            int degree,
            String policy,
            Map<String, String> policyParameters,
            String metric,
            Map<String, String> protocol) {
        this(degree, policy, policyParameters, metric, protocol, null);
    }

    /** Returns a recipe for best response on delays, with k links and the default timers. */
    public static PeerRecipe bestResponse(int degree) {
        return new PeerRecipe(degree, "best-response", Map.of(), "delay", Map.of());
    }

    /** Returns a copy with one key of the {@code protocol:} block set. */
    public PeerRecipe with(String key, String value) {
        Map<String, String> more = new TreeMap<>(protocol);
        more.put(key, value);
        return new PeerRecipe(degree, policy, policyParameters, metric, more, own);
    }

    /** Returns whether the peer knows only a sample of the other members' links ({@code view: partial}). */
    public boolean hasPartialView() {
        return "partial".equals(protocol.get("view"));
    }

    /**
     * Returns how a node with this recipe's view behaves.
     *
     * @hidden
     */
    @Internal
    public ViewKind view() {
        return ViewKind.of(hasPartialView());
    }

    /**
     * Builds the configuration. A peer with this configuration treats all other peers as equally important
     * destinations when it chooses its links.
     *
     * @throws IllegalArgumentException if a name is unknown or a value is invalid; the message identifies it
     */
    public PeerConfig config() {
        WiringPolicy wiring =
                own == null ? BuiltInPolicies.registry().get(policy).create(policyParameters) : own;
        boolean countTwo = wiring.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        Parameters keys = new Parameters(PeerConfig.parameters(), protocol);
        boolean partial = keys.choice("view").equals("partial");
        if (keys.choice("upkeep").equals("none")) {
            throw new RefusalException(
                    "'upkeep: none' is only for scenarios with partial views; a node opens and checks its links");
        }
        if (!partial && Budgeted.kbpsOf(wiring) > 0) {
            throw new RefusalException("'budget-kbps' must be 0: only peers with partial views keep a budget");
        }
        if (wiring.reads(degree).has(Input.GROUPS)) {
            throw new RefusalException(
                    "the policy reads 'groups', which exist only in simulations; 'keys' identify the members of a real overlay");
        }
        PeerConfig config = PeerConfig.from(
                keys,
                countTwo ? wiring.degree(degree, 0) : degree,
                wiring,
                Metrics.registry().get(metric).create(Map.of()),
                Preference.UNIFORM);
        if (partial) {
            PartialViewNeeds.check(config, wiring);
        }
        return config;
    }
}
