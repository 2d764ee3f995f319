package egoist.sim.scenario.network;

import egoist.config.Key;
import egoist.config.Section;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.policy.LinksFromFile;
import java.util.List;

/**
 * Declares the scenario key {@code links}, which says whether data flows from or to the peer that chose a link, and adapts
 * the policies to it. {@link egoist.sim.network.ReversedCosts} explains how pull links are simulated.
 */
public final class LinksKey {

    public static final String KEY = "links";
    public static final String PULL = "pull";

    private LinksKey() {}

    public static Key key() {
        return Key.of(Parameter.choice(
                KEY,
                "push",
                List.of("push", PULL),
                "push: data flows from the peer that chose a link, and back if its policy has two-way links; pull: only to"
                        + " that peer, as in Cardano"));
    }

    /** Returns the variant of a policy for the scenario's links, if it has one. */
    public static WiringPolicy adapted(WiringPolicy policy, Section scenario) {
        return scenario.parameters().choice(KEY).equals(PULL) ? PolicyHooks.pulling(policy) : policy;
    }

    /** Returns whether a policy cannot choose pull links. A two-way link in a file is simply chosen by both ends. */
    public static boolean needsBothWays(WiringPolicy policy) {
        return policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS
                && !(PolicyDecorator.unwrap(policy) instanceof LinksFromFile);
    }
}
