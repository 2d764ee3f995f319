package egoist.sim.scenario;

import egoist.config.KeyPath;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.parameter.Parameters;
import egoist.sim.fault.FaultModels;
import egoist.sim.messages.internal.MessageLoad;
import egoist.sim.network.internal.SendingKeys;
import egoist.sim.policy.internal.PolicyProfile;
import egoist.sim.sweep.Condition;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Refuses the settings that cannot work on real nodes. */
final class LiveChecks {
    /** The greatest number of links that a node accepts in an announcement. */
    private static final int MAX_LINKS = 64;

    private static final String DOWNLINK = "downlink-mbps";
    private static final String NO_DOWNLINKS = "nodes emulate only their uplinks";

    private final Section scenario;
    private final List<Problem> problems;

    private LiveChecks(Section scenario, List<Problem> problems) {
        this.scenario = scenario;
        this.problems = problems;
    }

    static void check(Section scenario, List<Problem> problems) {
        if (Modes.has(scenario, Mode.LIVE)) {
            new LiveChecks(scenario, problems).check();
        }
    }

    private void check() {
        if (scenario.sound("workload")
                && scenario.parameters().choice("workload").equals("flood")) {
            refuse(scenario, "workload", "the flood workload", "it is a benchmark of the simulator");
        }
        if (selected(scenario, "metric").stream()
                .anyMatch(metric -> metric.name().equals("bandwidth"))) {
            refuse(
                    scenario,
                    "metric",
                    "the metric bandwidth",
                    "the nodes' probes would measure this machine, not the scenario's network");
        }
        for (Selection metric : selected(scenario, "metric")) {
            if (metric.program() != null) {
                refuse(scenario, "metric", "the metric " + metric.name(), "a node has only the built-in metrics");
            }
        }
        if (scenario.sound("k") && Collections.max(scenario.sweep("k")) > MAX_LINKS) {
            tooManyLinks(scenario, "k", "k = " + Collections.max(scenario.sweep("k")));
        }
        selected(scenario, "policies").stream()
                .filter(this::runsLive)
                .forEach(policy -> policy(scenario, "policies", policy));
        if (scenario.sound(GroupFormat.KEY)) {
            scenario.sections(GroupFormat.KEY).values().forEach(this::group);
        }
        faults();
        if (scenario.sound(MessageLoad.KEY)
                && scenario.section(MessageLoad.KEY).parameters().number("rate") > 0) {
            messages(scenario.section(MessageLoad.KEY));
        }
    }

    private void messages(Section block) {
        Parameters values = block.parameters();
        if (values.number(DOWNLINK) > 0) {
            refuse(block, DOWNLINK, "messages." + DOWNLINK, NO_DOWNLINKS);
        }
        if (!values.text(SendingKeys.DOWNLINKS).isBlank()) {
            refuse(block, SendingKeys.DOWNLINKS, "messages." + SendingKeys.DOWNLINKS, NO_DOWNLINKS);
        }
        if (values.choice("sending").equals("shared")) {
            refuse(block, "sending", "shared sending", "a node with a limited uplink sends one chunk after another");
        }
        if (values.flag("slow-start")) {
            refuse(
                    block,
                    "slow-start",
                    "messages.slow-start",
                    "the delays are added above TCP, which sees only loopback");
        }
        if (scenario.sound(GroupFormat.KEY)) {
            for (Section group : scenario.sections(GroupFormat.KEY).values()) {
                if (group.has(DOWNLINK)) {
                    refuse(group, DOWNLINK, "messages to a group with " + DOWNLINK, NO_DOWNLINKS);
                }
            }
        }
    }

    private static List<Selection> selected(Section block, String key) {
        return block.sound(key) ? block.selections(key) : List.of();
    }

    /** Returns false if {@code where} leaves out a policy's live cells by their mode and policy alone. */
    private boolean runsLive(Selection policy) {
        Map<String, String> cell = Map.of(Mode.KEY, Mode.LIVE.toString(), "policy", policy.label());
        Condition where = Modes.where(scenario);
        try {
            return !cell.keySet().containsAll(where.names()) || where.holds(cell);
        } catch (IllegalArgumentException e) {
            // SweepChecks reports the invalid condition.
            return true;
        }
    }

    private void group(Section group) {
        if (group.has("policy") && group.sound("policy")) {
            policy(group, "policy", group.selection("policy"));
        }
        if (group.has("k") && group.sound("k") && group.parameters().integer("k") > MAX_LINKS) {
            tooManyLinks(group, "k", "k = " + group.parameters().integer("k"));
        }
    }

    private void policy(Section block, String key, Selection policy) {
        PolicyProfile profile = PolicyProfile.orOwn(policy.name());
        int peers = scenario.sound("peers") ? Collections.max(scenario.sweep("peers")) : 0;
        if (!profile.whyNotLive().isEmpty()) {
            refuse(block, key, "the policy " + policy.name(), profile.whyNotLive());
        } else if (profile.isMesh() && peers - 1 > MAX_LINKS) {
            tooManyLinks(block, key, "the policy " + policy.name() + " among " + peers + " peers");
        }
    }

    private void faults() {
        List<Selection> faults = selected(scenario, "faults");
        for (int i = 0; i < faults.size(); i++) {
            String name = faults.get(i).name();
            String reason = FaultModels.registry().get(name).create(Map.of()).whyNotLive();
            if (!reason.isEmpty()) {
                problems.add(Problem.of(
                        ScenarioCodes.NOT_LIVE,
                        scenario.origin("faults", i),
                        KeyPath.ROOT.child("faults").child(i),
                        message("the fault " + name, reason),
                        advice()));
            }
        }
    }

    private void tooManyLinks(Section block, String key, String what) {
        refuse(block, key, what, "a node may announce at most " + MAX_LINKS + " links");
    }

    private void refuse(Section block, String key, String what, String reason) {
        problems.add(block.problem(ScenarioCodes.NOT_LIVE, key, message(what, reason), advice()));
    }

    private static String message(String what, String reason) {
        return what + " cannot run in mode live: " + reason;
    }

    private String advice() {
        return (Modes.of(scenario).size() > 1 ? "remove live from 'mode'" : "set 'mode: protocol'")
                + ", or do without it";
    }
}
