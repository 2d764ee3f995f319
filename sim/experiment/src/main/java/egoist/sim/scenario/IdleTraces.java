package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.NodeChurn;
import egoist.sim.group.Group;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Refuses a churn trace that changes nothing in a run, because the study would silently be one without churn. */
final class IdleTraces {
    private IdleTraces() {}

    /** The scenario must have passed {@link DataCoverageChecks}. */
    static List<Problem> problems(Scenario scenario, Section section) {
        List<Problem> problems = new ArrayList<>();
        if (scenario.simulated()) {
            check(scenario, scenario.churn(), group -> group.churn() == null, section, problems);
            section.sections(GroupFormat.KEY)
                    .forEach((name, block) -> scenario.groups().all().stream()
                            .filter(group -> group.name().equals(name))
                            .forEach(group -> check(
                                    scenario,
                                    group.churn(),
                                    other -> other.name().equals(name),
                                    block,
                                    problems)));
        }
        return problems;
    }

    private static void check(
            Scenario scenario,
            @Nullable ChurnModel model,
            Predicate<Group> follows,
            Section block,
            List<Problem> problems) {
        if (!(model instanceof NodeChurn trace) || model.data().isEmpty()) {
            return;
        }
        long warmup = scenario.timing().warmupMicros();
        long until = scenario.timing().durationMicros();
        Optional<String> later = trace.unreached(warmup, until);
        boolean idle = SeedNetwork.all(scenario).allMatch(network -> {
            BitSet members = network.peersWith(follows);
            List<ChurnEvent> events =
                    trace.on(network.resolverForChurn(), members).events(network.peers, until, network.seeds).stream()
                            .filter(event -> members.get(event.peer()))
                            .toList();
            // A trace that ends in the warm-up may be meant to shape the overlay that is then measured.
            return !members.isEmpty()
                    && (events.stream().allMatch(event -> event.atMicros() >= until)
                            || (later.isPresent() && areAllOnlineFrom(warmup, events)));
        });
        if (idle) {
            problems.add(block.problem(
                    ConfigCodes.NOT_TOGETHER,
                    "churn",
                    model.data().get(0).file().getFileName()
                            + ": no peer joins or leaves in the measured time of the run",
                    later.orElse("the trace has no later change either; set an earlier 'from', or 'churn: none'")));
        }
    }

    private static boolean areAllOnlineFrom(long micros, List<ChurnEvent> events) {
        Map<Integer, ChurnEvent> last = new HashMap<>();
        events.forEach(event -> last.put(event.peer(), event));
        return last.values().stream()
                .allMatch(event -> event.kind() == ChurnEvent.Kind.JOIN && event.atMicros() < micros);
    }
}
