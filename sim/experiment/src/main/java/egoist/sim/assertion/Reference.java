package egoist.sim.assertion;

import egoist.sim.result.GroupColumns;
import egoist.sim.sweep.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Names a simulation result inside an assertion, which is a condition on the results that a user writes in a scenario
 * file. For example, {@code cost.best-response} means the result {@code cost} under the neighbour selection policy
 * {@code best-response}. The name of the result is followed by a policy, by a group of peers, or by both.
 *
 * @param figure the name of the result
 * @param label a policy's label, or a group's name if there is no such policy
 * @param group the name that follows the label; empty if there is none
 * @param fixed the parameter values that follow in brackets, as in {@code [k=4]}; with these, the label may be empty
 */
record Reference(String figure, String label, String group, Map<String, String> fixed) {
    /** Returns the setting in which this term is read when the assertion is checked in the given one. */
    Assertion.Setting in(Assertion.Setting setting) {
        Map<String, String> point = new LinkedHashMap<>(setting.point().values());
        point.replaceAll(fixed::getOrDefault);
        return new Assertion.Setting(
                fixed.getOrDefault("metric", setting.metric()),
                number("n", setting.peers()),
                number("k", setting.degree()),
                new Point(point));
    }

    private int number(String axis, int otherwise) {
        return Integer.parseInt(fixed.getOrDefault(axis, Integer.toString(otherwise)));
    }

    /** Returns the name of the group that this term refers to, or an empty string if it refers to all peers. */
    String groupIn(List<String> policies, List<String> groups) {
        return group.isEmpty() && !policies.contains(label) && groups.contains(label) ? label : group;
    }

    /** Returns why a run with the given policies and groups cannot evaluate this term; empty if it can. */
    String problem(List<String> policies, List<String> groups) {
        String named = groupIn(policies, groups);
        String known = groups.isEmpty() ? "" : ", and the groups " + String.join(", ", groups);
        if (!policies.contains(label) && policies.contains(label + "." + group)) {
            return "a label with a dot needs quotes: write " + figure + ".\"" + label + "." + group + "\"";
        }
        if (!label.isEmpty() && !policies.contains(label) && (named.isEmpty() || !group.isEmpty())) {
            return "there is no policy '" + label + "'; the run has " + String.join(", ", policies) + known;
        }
        if (named.isEmpty()) {
            return Assertion.FIGURES.contains(figure)
                            || figure.startsWith(Assertion.MEASURE)
                            || figure.startsWith(Assertion.LIVE_RATIO)
                    ? ""
                    : "only a group has the result " + figure + "; write " + figure + "." + label + ".GROUP";
        }
        if (!groups.contains(named)) {
            return "there is no group '" + named + "'; the run has "
                    + (groups.isEmpty() ? "no groups" : String.join(", ", groups));
        }
        return GroupColumns.called(figure).isPresent()
                ? ""
                : "a group has no result " + figure + "; there are " + GroupColumns.names();
    }
}
