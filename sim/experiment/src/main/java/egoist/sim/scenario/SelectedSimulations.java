package egoist.sim.scenario;

import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lists the simulations that a scenario (the YAML file of an experiment) will run, so that they can be validated. The
 * list has one entry for each combination of policy, link metric, number of peers and number of links. A scenario may
 * also vary other settings. Those are fixed within one list, at the values in {@link #point}.
 *
 * <p>A scenario can exclude combinations with its {@code where} condition. Those are not listed, so that a scenario is
 * not rejected because of a simulation that never runs.
 */
record SelectedSimulations(Section scenario, Point point) {
    /** One combination. It stands for the simulations of all seeds. */
    record Combination(Selection policy, Selection metric, int peers, int degree) {}

    /** The row that {@link TodaysLinks} adds to the policies after the checks. */
    static final Selection TODAY = named(TodaysLinks.KEY);

    /** Returns the combinations. An invalid key gets a harmless value, so that the other keys are still checked. */
    Stream<Combination> stream() {
        List<Selection> policies =
                new ArrayList<>(scenario.sound("policies") ? scenario.selections("policies") : List.of(named("")));
        if (scenario.sound(TodaysLinks.KEY) && scenario.parameters().flag(TodaysLinks.KEY)) {
            policies.add(TODAY);
        }
        List<Selection> metrics = scenario.sound("metric") ? scenario.selections("metric") : List.of(named("delay"));
        List<Integer> sizes = scenario.sound("peers") ? scenario.sweep("peers") : List.of();
        List<Integer> degrees = scenario.sound("k") ? scenario.sweep("k") : List.of(1);
        Condition where = Modes.where(scenario);
        return policies.stream()
                .flatMap(policy -> metrics.stream()
                        .flatMap(metric -> sizes.stream()
                                .flatMap(peers -> degrees.stream()
                                        .map(degree -> new Combination(policy, metric, peers, degree)))))
                .filter(simulation -> keeps(where, simulation));
    }

    /** Returns the combinations of the policy with a label. */
    Stream<Combination> of(String policy) {
        return stream().filter(simulation -> simulation.policy.label().equals(policy));
    }

    private static Selection named(String name) {
        return new Selection(name, name, Map.of());
    }

    private boolean keeps(Condition where, Combination simulation) {
        Map<String, String> names = new HashMap<>(point.values());
        names.putAll(Map.of(
                "policy",
                simulation.policy.label(),
                "metric",
                simulation.metric.name(),
                "n",
                "" + simulation.peers,
                "k",
                "" + simulation.degree));
        try {
            return where.holds(names);
        } catch (RefusalException e) {
            // The condition is invalid, which the selection of a run's simulations reports.
            return true;
        }
    }
}
