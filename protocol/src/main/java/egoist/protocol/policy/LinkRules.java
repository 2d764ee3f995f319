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

    /** Returns parameters in which links carry traffic both ways by default. */
    static List<Parameter> bothWays(List<Parameter> parameters) {
        return parameters.stream()
                .map(each -> each.equals(LINKS) ? each.withDefault("both-ways") : each)
                .toList();
    }

    /**
     * Selects the one-way or two-way policy according to {@code links}, and wraps it as the other parameters require.
     */
    static WiringPolicy apply(WiringPolicy oneWay, WiringPolicy bothWays, Parameters parameters) {
        boolean both = parameters.choice("links").equals("both-ways");
        return CountedHops.of(LimitedLinks.of(both ? bothWays : oneWay, parameters), parameters);
    }
}
