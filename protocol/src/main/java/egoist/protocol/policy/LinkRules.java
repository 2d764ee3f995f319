package egoist.protocol.policy;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import java.util.List;

/** The parameters that adapt best response to gossip overlays: two-way links, link limits and validation time. */
final class LinkRules {
    private static final Parameter LINKS = Parameter.choice(
            "links",
            "one-way",
            List.of("one-way", "both-ways"),
            "both-ways: links carry traffic both ways, so a peer opens half as many and also sends over its in-links");

    static final List<Parameter> PARAMETERS = LimitedLinks.with(LINKS, CountedHops.VALIDATION);

    private LinkRules() {}

    /**
     * Selects the one-way or two-way policy according to {@code links}, and wraps it as the other parameters require.
     */
    static WiringPolicy apply(WiringPolicy oneWay, WiringPolicy bothWays, Parameters parameters) {
        boolean both = parameters.choice("links").equals("both-ways");
        if (!both && LimitedLinks.limit(parameters)) {
            throw new IllegalArgumentException(
                    "'most-links' and 'in-links' need 'links: both-ways'; capped-best-response limits in-links used one way");
        }
        return CountedHops.of(both ? LimitedLinks.of(bothWays, parameters) : oneWay, parameters);
    }
}
