package egoist.sim.deploy;

import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.RingSetting;
import egoist.protocol.policy.runtime.StudyPolicies;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the ways in which a neighbour selection policy would behave differently on real nodes than in a simulation, so
 * that the user is warned before deploying it. For example, if links carry traffic in both directions, real nodes round
 * an odd number of links per peer down to an even number.
 */
public final class NodeDifferences {
    private NodeDifferences() {}

    /**
     * Returns the differences for a scenario that sets {@code protocol.defaults: node}. The study of a real overlay
     * gives them with its recommendation instead.
     */
    public static List<String> notes(Scenario scenario) {
        if (!asksForNodes(scenario) || scenario.predictsNodes()) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();

        for (Scenario.Chosen<WiringPolicy> entry : scenario.policies()) {
            for (int k : scenario.degrees()) {
                of(entry.name(), entry.made(), k, scenario)
                        .forEach(difference -> notes.add(entry.label() + " " + difference));
            }
        }
        return notes;
    }

    /** Returns whether the user has explicitly asked for a node's defaults; mode live gets them implicitly. */
    private static boolean asksForNodes(Scenario scenario) {
        return scenario.settings().stream()
                .anyMatch(setting -> setting.path().equals("protocol.defaults")
                        && setting.value().equals("node")
                        && !setting.origin().isDefault());
    }

    /**
     * Returns why nodes cannot run an entry as it is simulated, as a clause that follows its label; empty if they can.
     */
    static String obstacle(String name, WiringPolicy policy, int k) {
        String notLive = PolicyProfile.orOwn(name).whyNotLive();
        if (StudyPolicies.NAMES.contains(name)) {
            return "exists only in studies, so no node can run it";
        }
        if (!notLive.isEmpty()) {
            return "chooses other links on nodes: " + notLive;
        }

        return policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS && k % 2 == 1 && k > 1
                ? "opens fewer links on nodes with the odd k = " + k + ", which they round down to " + (k - 1)
                        + "; study an even k"
                : "";
    }

    /** Returns all differences, each as a clause that follows the entry's label. */
    private static List<String> of(String name, WiringPolicy policy, int k, Scenario scenario) {
        List<String> differences = new ArrayList<>(List.of(obstacle(name, policy, k)));
        if (!scenario.partialViews()
                && !StudyPolicies.NAMES.contains(name)
                && PolicyProfile.orOwn(name).has(PolicyProfile.Trait.OTHER_SYSTEM)
                && RingSetting.isDispensable(
                        policy, policy.degree(k, scenario.peers().get(0)))) {
            differences.add("is simulated without the ring that repairs a split overlay, and runs with it on nodes;"
                    + " set 'ring: true' or 'ring: false' in both entries");
        }
        differences.remove("");
        return differences;
    }
}
