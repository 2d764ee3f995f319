package egoist.sim.scenario;

import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameters;
import egoist.sim.engine.FloodWorkload;
import egoist.sim.policy.internal.PolicyProfile;
import egoist.sim.policy.internal.PolicyProfile.Trait;
import java.util.List;

/** Rejects the settings that conflict with {@code workload: flood}. */
final class FloodChecks {
    private final Section scenario;
    private final List<Problem> problems;

    private FloodChecks(Section scenario, List<Problem> problems) {
        this.scenario = scenario;
        this.problems = problems;
    }

    static void check(Section scenario, List<Problem> problems) {
        if (scenario.sound("workload")
                && scenario.parameters().choice("workload").equals("flood")) {
            new FloodChecks(scenario, problems).check();
        }
    }

    private void check() {
        if (Modes.has(scenario, Mode.GAME)) {
            problems.add(scenario.problem(
                    ScenarioCodes.NEEDS_PROTOCOL_MODE,
                    "workload",
                    "there are no announcements to flood in mode game",
                    Modes.withoutGame(scenario, "'workload'")));
        }
        only("policies", PolicyProfile.nameOfOnly(Trait.FLOOD_WORKLOAD), "links are random and fixed");
        only("metric", "delay", "links have only a delay");
        only("applications", "none", "only messages are measured");
        only("faults", "none", "there are no faults");
        if (scenario.sound("churn") && !scenario.selection("churn").name().equals("none")) {
            refuse("churn", "no peers join or leave");
        }
        if (SpeedUp.of(scenario).shortens()) {
            refuse(SpeedUp.KEY, "the period of announcements is fixed");
        }
        if (List.of("warmup", "sample").stream().allMatch(scenario::sound)) {
            begins(scenario.parameters());
        }
    }

    private void only(String key, String name, String reason) {
        if (scenario.sound(key)) {
            List<Selection> selections = scenario.selections(key);
            if (selections.size() != 1 || !selections.get(0).name().equals(name)) {
                refuse(key, reason + ", so '" + name + "' is the only allowed value");
            }
        }
    }

    private void refuse(String key, String reason) {
        problems.add(scenario.problem(ScenarioCodes.FIXED_WORKLOAD, key, "in the flood workload " + reason));
    }

    private void begins(Parameters top) {
        long warmup = top.micros("warmup");
        if (warmup < FloodWorkload.OPENING_MICROS || warmup % top.micros("sample") != 0) {
            refuse(
                    "warmup",
                    "floods begin after the warm-up of " + Durations.text(warmup)
                            + ", which must be at least 1s and a multiple of the sample interval of "
                            + Durations.text(top.micros("sample")));
        }
    }
}
