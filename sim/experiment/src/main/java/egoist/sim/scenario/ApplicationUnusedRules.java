package egoist.sim.scenario;

import egoist.sim.application.Application;
import egoist.sim.application.graph.Eclipse;
import egoist.sim.application.graph.GraphMeasures;
import java.util.Collections;
import java.util.regex.Pattern;

/**
 * Determines which settings of a scenario are ignored by one of its applications, so that the user can be warned. An
 * application is a workload or analysis that is evaluated on the simulated overlay. For example, the graph analysis
 * ignores packet loss. The findings are added to {@link UnusedRules}.
 */
final class ApplicationUnusedRules {
    /** The number of peers above which the application broadcast measures nothing. */
    private static final int MAX_BROADCAST_PEERS = 200;

    private ApplicationUnusedRules() {}

    /** Adds the rules for the application at an index of the scenario's list. */
    static void add(UnusedRules rules, Scenario scenario, int index) {
        String prefix = "applications[" + index + "].";
        Application application = scenario.applications().get(index);
        String name = scenario.setting(prefix + "application");
        String subject = "the application " + name;
        if (name.equals("propagation")) {
            rules.unless(
                    Double.parseDouble(scenario.setting(prefix + "message-kbytes")) > 0,
                    "a message without a size",
                    Pattern.quote(prefix) + "((up|down)link(-mbps|s)|sending|slow-start)",
                    "set 'message-kbytes'");
            boolean ruled = !scenario.setting(prefix + "forwarding.rule").isEmpty();
            rules.unless(!ruled, "a message with a 'forwarding' rule", Pattern.quote(prefix) + "relay", "");
            rules.controlFaults(subject);
            rules.partly(subject, "network.bandwidth", "it sends at its own 'uplink-mbps'");
            if (!scenario.setting("preferences.model").equals("stake")) {
                rules.partly(
                        subject,
                        "preferences",
                        "it weights peers only by 'preferences.model: stake' and its own 'power'");
            }
        } else if (!name.matches("(none)?")) {
            if (application instanceof GraphMeasures graph) {
                rules.unless(
                        graph.measures("removal"),
                        "a run without the measures of removal",
                        Pattern.quote(prefix) + "removed",
                        "");
            }
            if (application instanceof GraphMeasures || application instanceof Eclipse) {
                rules.partly(
                        subject,
                        "misbehaviour.relay|groups\\.[^.]+\\.misbehaviour.relay",
                        "it counts paths as if all peers relayed");
            }
            rules.partly(
                    subject,
                    "(network|groups\\.[^.]+).loss|faults",
                    "it measures the final links, without loss or faults");
            if (!name.equals("updates")) {
                rules.partly(subject, "preferences|groups\\.[^.]+\\.weight", "all pairs have the same weight");
            }
            if (name.equals("broadcast") && Collections.max(scenario.peers()) > MAX_BROADCAST_PEERS) {
                rules.partly(
                        "a run of more than " + MAX_BROADCAST_PEERS + " peers",
                        Pattern.quote(prefix + "application"),
                        "broadcast would take too long");
            }
            if (name.matches("multipath|broadcast")) {
                rules.partly(
                        subject, "groups\\.[^.]+\\.(up|down)link-mbps", "it sends at the rates of 'network.bandwidth'");
            }
        }
    }
}
