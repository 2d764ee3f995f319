package egoist.protocol.policy.runtime;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Wraps a neighbour selection policy to limit the total number of links, outgoing and incoming, that any peer has.
 * Without a limit, peers in central locations would attract any number of links. The wrapper removes the peers that
 * have reached the limit from the possible new neighbours before the wrapped policy chooses. The user sets the limit
 * either as a total with {@code most-links}, or as a ratio of incoming to outgoing links with {@code in-links}. If both
 * are set, the stricter one applies.
 *
 * @param policy the wrapped policy. If it has one-way links or an {@link InLinkRule}, the wrapper cannot tell which
 *     peers are full, and a full peer refuses the request instead
 * @param mostLinks maximum number of links per peer, or {@link TwoWayLinks#ANY_LINKS}
 * @param inLinks maximum number of incoming links for each link that a peer opens; 0 for no limit
 */
public record LimitedLinks(WiringPolicy policy, int mostLinks, double inLinks) implements PolicyDecorator {
    private static final List<Parameter> PARAMETERS = List.of(
            Parameter.integer(
                    "most-links",
                    TwoWayLinks.ANY_LINKS,
                    0,
                    100_000,
                    "greatest number of links of a peer, in-links included; 0 for no limit"),
            Parameter.number(
                    "in-links",
                    0.0,
                    0,
                    1_000,
                    "greatest number of in-links for each link that a peer opens, 2.5 in Perigee; 0 for no limit"));

    /** Returns a policy's own parameters followed by the parameters that limit the number of links per peer. */
    public static List<Parameter> with(Parameter... own) {
        return Stream.concat(Stream.of(own), PARAMETERS.stream()).toList();
    }

    /** Wraps {@code policy} if the parameters set a limit; otherwise returns it unchanged. */
    public static WiringPolicy of(WiringPolicy policy, Parameters parameters) {
        return parameters.integer("most-links") > 0 || parameters.number("in-links") > 0
                ? new LimitedLinks(policy, parameters.integer("most-links"), parameters.number("in-links"))
                : policy;
    }

    /** Returns the limit that {@code in-links} sets for a policy with one-way links and no rule of its own; otherwise the greatest int. */
    public static int mostOneWayInLinks(WiringPolicy policy, int degree) {
        double inLinks = policy instanceof PolicyDecorator wrapper ? wrapper.inLinks() : 0;
        return inLinks == 0 || policy.linkUse() != LinkUse.ONE_WAY || policy.inLinkRule() != null
                ? Integer.MAX_VALUE
                : (int) Math.floor(inLinks * degree);
    }

    private WiringProblem limited(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        if (policy.inLinkRule() != null || problem.isBrief()) {
            return problem;
        }
        WiringProblem limited = TwoWayLinks.withRoom(problem, mostLinks);
        int own = problem.degree();
        return inLinks == 0 ? limited : TwoWayLinks.withRoom(limited, own + (int) Math.floor(inLinks * own));
    }

    @Override
    public Decision decide(WiringProblem problem) {
        return Decision.of(policy, limited(problem));
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return policy.choose(limited(problem));
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new LimitedLinks(other, mostLinks, inLinks);
    }

    @Override
    public WiringPolicy withoutLimit() {
        return PolicyDecorator.unlimited(policy);
    }

    /** The choice also depends on which peers are full. */
    @Override
    public boolean followsMembershipAlone() {
        return false;
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return remembers() ? policy.remember(limited(problem), chosen) : Memory.NONE;
    }

    @Override
    public int mostLinks(int degree) {
        int byInLinks = inLinks == 0 ? TwoWayLinks.ANY_LINKS : degree + (int) Math.floor(inLinks * degree);
        return IntStream.of(mostLinks, byInLinks, policy.mostLinks(degree))
                .filter(limit -> limit != TwoWayLinks.ANY_LINKS)
                .min()
                .orElse(TwoWayLinks.ANY_LINKS);
    }

    @Override
    public int mostInLinks(int degree) {
        int own = policy.mostInLinks(degree);
        int most = mostLinks(degree);
        return own == Integer.MAX_VALUE || most == policy.mostLinks(degree)
                ? own
                : Math.min(own, Math.max(degree + 1, most - degree));
    }
}
