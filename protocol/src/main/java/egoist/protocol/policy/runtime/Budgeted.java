package egoist.protocol.policy.runtime;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import java.util.List;
import java.util.stream.Stream;

/**
 * Pairs a neighbour selection policy with a limit on each peer's control traffic, such as pings. Users set the limit
 * with the parameter {@code budget-kbps}. Each peer reads the limit from this record and enforces it. The limit is
 * available only with the setting {@code view: partial}, in which each peer knows just a sample of the other peers.
 *
 * <p>A policy without this record has no limit, except {@code bounded-best-response}, whose peers then derive one from
 * their number of links.
 *
 * @param kbps the traffic that a peer may send on average, in kbit/s; 0 if the user has lifted that derived limit
 */
public record Budgeted(WiringPolicy policy, double kbps) implements PolicyDecorator {
    private static final String KEY = "budget-kbps";

    private static final Parameter BUDGET = Parameter.number(
            KEY,
            0.0,
            0,
            1_000_000,
            "mean control traffic that peers with partial views may send, in kbit/s for each; 0 for no limit");

    private static final double BY_DEGREE = -1;

    private static final Parameter BUDGET_BY_DEGREE = Parameter.number(
            KEY,
            BY_DEGREE,
            BY_DEGREE,
            BUDGET.max(),
            BUDGET.description() + "; -1 for k / 2, times any speed-up, but at least 1.5 times an idle peer's traffic");

    /** Returns a policy's parameters followed by the budget. */
    public static List<Parameter> with(List<Parameter> own) {
        return Stream.concat(own.stream(), Stream.of(BUDGET)).toList();
    }

    /** Like {@link #with}, for a policy that is limited by default. */
    public static List<Parameter> withDefault(List<Parameter> own) {
        return Stream.concat(own.stream(), Stream.of(BUDGET_BY_DEGREE)).toList();
    }

    /** Wraps a policy that is limited by default if the parameters set another limit, or none. */
    public static WiringPolicy unlessDefault(WiringPolicy policy, Parameters parameters) {
        double kbps = parameters.number(KEY);
        if (kbps < 0 && kbps != BY_DEGREE) {
            throw new RefusalException(
                    "'" + KEY + "' must be a rate, 0 for no limit, or -1 for the default, not " + kbps);
        }
        return kbps == BY_DEGREE ? policy : new Budgeted(policy, kbps);
    }

    /** Returns whether the user has set a policy's budget, even to 0. */
    public static boolean isSet(WiringPolicy policy) {
        return policy instanceof Budgeted || (policy instanceof PolicyDecorator wrapper && isSet(wrapper.policy()));
    }

    /** Wraps {@code policy} if the parameters set a budget; otherwise returns it unchanged. */
    public static WiringPolicy of(WiringPolicy policy, Parameters parameters) {
        double kbps = parameters.number(KEY);
        return kbps > 0 ? new Budgeted(policy, kbps) : policy;
    }

    /** Returns the limit that the user has set for a policy, or 0 if there is none. */
    public static double kbpsOf(WiringPolicy policy) {
        return policy instanceof PolicyDecorator wrapper ? wrapper.kbps() : 0;
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new Budgeted(other, kbps);
    }
}
