package egoist.sim.scenario;

import egoist.sim.application.graph.GraphMeasures;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.harness.Crashes;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.result.Outcomes;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the names of the results that a scenario's simulations can produce. If the scenario asks for a ranking by a
 * result that is not in this list, it can be rejected before any simulation runs.
 */
final class OfferedOutcomes {
    private static final String CURVE = "5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 100";

    private final Scenario scenario;
    private final Set<String> names = new LinkedHashSet<>();

    private OfferedOutcomes(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Returns the names. One that ends in {@code :*} has values of {@code at} that only the run determines. */
    static Set<String> of(Scenario scenario) {
        OfferedOutcomes offered = new OfferedOutcomes(scenario);
        if (scenario.publishes()) {
            for (String name : scenario.messages().published().keySet()) {
                offered.add(
                        "messages"::equals,
                        name,
                        "50, 90, 99," + scenario.setting(MessagesBlock.path(scenario, name, "quantiles")));
            }
        }
        for (int i = 0; i < scenario.applications().size(); i++) {
            offered.addApplication(i);
        }
        offered.add(offered::has, "", "");
        return offered.names;
    }

    private boolean has(String source) {
        return switch (source) {
            case "figure", "overlay" -> true;
            case "protocol", "protocol figure" -> scenario.simulated();
            case "game figure" -> !scenario.simulated();
            case "groups" -> !scenario.groups().isEmpty();
            case "real sizes" -> scenario.measuresRealSizes();
            case "flood" -> scenario.floods();
            case "live" -> scenario.mode() == Mode.LIVE;
            case "sockets" -> scenario.mode() == Mode.LIVE && scenario.partialViews();
            case "newcomers" -> !scenario.simulated() && scenario.game().newcomers() > 0;
            case "timed faults" ->
                scenario.simulated() && !TimedFaults.of(scenario).isEmpty();
            case "churn" -> !Crashes.among(scenario.faults()).isEmpty() || ScenarioChurn.exists(scenario);
            case "misbehaviour" ->
                scenario.misbehaviour().happens()
                        || scenario.groups().all().stream().anyMatch(group -> group.misbehaviour() != null);
            default -> false;
        };
    }

    private void addApplication(int index) {
        String prefix = "applications[" + index + "].";
        String name = scenario.setting(prefix + "application");
        String label = scenario.applicationLabel(index);
        add(
                name::equals,
                label,
                name.equals("updates")
                        ? "25, 50, 75, 90, 95"
                        : "50, 90, 95, 99," + scenario.setting(prefix + "quantiles"));
        if (scenario.applications().get(index) instanceof Propagation) {
            // The usual times of the first entry are columns of groups.csv instead.
            boolean first = scenario.applications().subList(0, index).stream().noneMatch(Propagation.class::isInstance);
            add("groups"::equals, label, "");
            add("propagation groups"::equals, label, (first ? "" : "50, 90,") + scenario.setting(prefix + "quantiles"));
        }
        if (scenario.applications().get(index) instanceof GraphMeasures graph) {
            add(source -> graph.measures(source.replace("graph ", "")), label, scenario.setting(prefix + "removed"));
        }
    }

    private void add(Predicate<String> sources, String label, String percentages) {
        Outcomes.all().stream()
                .filter(declared -> sources.test(declared.source()))
                .flatMap(declared -> expanded(declared.name(), percentages))
                .forEach(name -> names.add(MeasureLabels.labelled(label, name)));
    }

    private Stream<String> expanded(String name, String percentages) {
        if (name.contains("#")) {
            return Stream.of((name.endsWith("-time-ms:#") ? CURVE + "," + percentages : percentages).split("[,%\\s]+"))
                    .filter(percent -> !percent.isEmpty())
                    .map(percent -> name.replace(
                            "#", new BigDecimal(percent).stripTrailingZeros().toPlainString()))
                    .flatMap(each -> expanded(each, percentages));
        }
        if (name.endsWith("GROUP")) {
            return scenario.groups().names().stream().map(group -> name.replace("GROUP", group));
        }
        return name.endsWith("POLICY")
                ? scenario.policies().stream().map(policy -> name.replace("POLICY", policy.label()))
                : Stream.of(name);
    }
}
