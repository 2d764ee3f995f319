package egoist.sim.check;

import egoist.sim.result.internal.GroupColumns;
import java.util.List;

/**
 * A term of an assertion that names a result: {@code figure.policy}, {@code figure.policy.group} or
 * {@code figure.group}.
 *
 * @param label a policy's label, or a group's name if there is no such policy
 * @param group the name that follows the label; empty if there is none
 */
record Reference(String figure, String label, String group) {
    /** Returns the name of the group that this term refers to, or an empty string if it refers to all peers. */
    String groupIn(List<String> policies, List<String> groups) {
        return group.isEmpty() && !policies.contains(label) && groups.contains(label) ? label : group;
    }

    /** Returns why a run with the given policies and groups cannot evaluate this term; empty if it can. */
    String problem(List<String> policies, List<String> groups) {
        String named = groupIn(policies, groups);
        String known = groups.isEmpty() ? "" : ", and the groups " + String.join(", ", groups);
        if (!policies.contains(label) && (named.isEmpty() || !group.isEmpty())) {
            return "there is no policy '" + label + "'; the run has " + String.join(", ", policies) + known;
        }
        if (named.isEmpty()) {
            return Assertion.FIGURES.contains(figure)
                            || figure.startsWith(Assertion.MEASURE)
                            || figure.startsWith(Assertion.LIVE_RATIO)
                    ? ""
                    : "only a group has the figure " + figure + "; write " + figure + "." + label + ".GROUP";
        }
        if (!groups.contains(named)) {
            return "there is no group '" + named + "'; the run has "
                    + (groups.isEmpty() ? "no groups" : String.join(", ", groups));
        }
        return GroupColumns.called(figure).isPresent()
                ? ""
                : "a group has no figure " + figure + "; there are " + GroupColumns.names();
    }
}
