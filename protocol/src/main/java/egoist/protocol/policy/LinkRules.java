package egoist.protocol.policy;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import java.util.List;

/** The rules that best response plays by: its own, or those of overlays that pass messages on. */
final class LinkRules {
    private static final Parameter LINKS = Parameter.choice(
            "links",
            "one-way",
            List.of("one-way", "both-ways"),
            "both-ways: links carry traffic both ways, so a peer opens half as many and also sends over its in-links");

    /** All settings. */
    static final List<Parameter> PARAMETERS = LimitedLinks.with(LINKS, CountedHops.VALIDATION);

    private LinkRules() {}

    /** One of two policies, by the use of links that is asked for, under the other rules that are given. */
    static WiringPolicy apply(WiringPolicy oneWay, WiringPolicy bothWays, Parameters parameters) {
        boolean both = parameters.choice("links").equals("both-ways");
        if (!both && LimitedLinks.limit(parameters)) {
            throw new IllegalArgumentException(
                    "'most-links' and 'in-links' need 'links: both-ways'; capped-best-response limits in-links used one way");
        }
        return CountedHops.of(both ? LimitedLinks.of(bothWays, parameters) : oneWay, parameters);
    }
}
