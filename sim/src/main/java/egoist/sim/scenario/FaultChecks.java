package egoist.sim.scenario;

import egoist.config.KeyPath;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.parameter.Durations;
import java.util.List;

/** Checks the {@code faults:} of a scenario against its mode and duration. */
final class FaultChecks {
    private final Section scenario;
    private final List<Problem> problems;

    private FaultChecks(Section scenario, List<Problem> problems) {
        this.scenario = scenario;
        this.problems = problems;
    }

    static void check(Section scenario, List<Problem> problems) {
        if (scenario.sound("faults") && scenario.sound("mode")) {
            new FaultChecks(scenario, problems).check();
        }
    }

    private void check() {
        List<Selection> faults = scenario.selections("faults");
        boolean any = faults.stream().anyMatch(fault -> !fault.name().equals("none"));
        if (any && Modes.has(scenario, Mode.GAME)) {
            problems.add(scenario.problem(
                    ScenarioCodes.NEEDS_PROTOCOL_MODE,
                    "faults",
                    "faults affect messages and clocks, which mode game does not simulate",
                    Modes.withoutGame(scenario, "'faults'")));
            return;
        }
        for (int i = 0; i < faults.size(); i++) {
            happens(faults.get(i), i);
        }
    }

    private void happens(Selection fault, int position) {
        Object from = fault.values().get("from");
        if (from == null || !scenario.sound("duration")) {
            return;
        }
        long duration = scenario.parameters().micros("duration");
        if (Durations.micros(from.toString()) >= duration) {
            add(
                    position,
                    "from",
                    "a fault that starts at " + from + " never happens in a run of " + Durations.text(duration));
        }
    }

    private void add(int position, String key, String message) {
        KeyPath path = KeyPath.ROOT.child("faults").child(position).child(key);
        problems.add(Problem.of(ScenarioCodes.IDLE_FAULT, scenario.origin("faults", position, key), path, message));
    }
}
