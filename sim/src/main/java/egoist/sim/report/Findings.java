package egoist.sim.report;

import egoist.protocol.annotation.Internal;
import egoist.sim.check.Assertion;
import egoist.sim.check.Assertion.Finding;
import egoist.sim.check.Assertion.Setting;
import egoist.sim.check.internal.Doubts;
import egoist.sim.report.compare.internal.ComparedAxis;
import egoist.sim.report.compare.internal.Verdict;
import egoist.sim.report.results.Treatment;
import egoist.sim.report.results.internal.GroupSummary;
import egoist.sim.report.results.internal.ModeSummary;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks assertions against summaries, for programs that have no result folder. Means alone do not show what they leave out, so
 * {@code egoist sim run} uses the code of its verdicts instead.
 *
 * @hidden
 */
@Internal
public final class Findings {
    private Findings() {}

    /** Returns the outcome of each assertion, in the order given. */
    public static List<Assertion.Outcome> check(List<Assertion> assertions, List<Summary.Row> rows) {
        return check(assertions, rows, List.of(), List.of());
    }

    /** Returns the outcome of each assertion on the results of a run, including those of its groups and its measures. */
    public static List<Assertion.Outcome> check(
            List<Assertion> assertions,
            List<Summary.Row> rows,
            List<GroupSummary> groups,
            List<MeasureSummary.Row> measures) {
        List<Finding> findings = findings(rows, groups, measures, Map.of());
        return assertions.stream().map(assertion -> assertion.check(findings)).toList();
    }

    /** Returns the outcome of each assertion of a scenario, including those that name or compare modes. */
    public static List<Assertion.Outcome> check(
            Scenario scenario,
            List<Summary.Row> rows,
            List<GroupSummary> groups,
            List<MeasureSummary.Row> measures,
            ModeSummary modes) {
        return check(scenario, rows, groups, measures, modes, Doubts.NONE);
    }

    /** Returns the outcome of each assertion, given what the means have left out. */
    public static List<Assertion.Outcome> check(
            Scenario scenario,
            List<Summary.Row> rows,
            List<GroupSummary> groups,
            List<MeasureSummary.Row> measures,
            ModeSummary modes,
            Doubts doubts) {
        Map<Treatment, Map<String, Double>> ratios = new HashMap<>();
        modes.rows()
                .forEach(row -> ratios.computeIfAbsent(
                                new ComparedAxis(Mode.KEY).with(Mode.LIVE.toString(), row.treatment()),
                                live -> new HashMap<>())
                        .put(Assertion.liveRatio(row.figure()), row.ratio().mean()));
        List<Finding> findings = findings(rows, groups, measures, ratios);
        return scenario.assertions().stream()
                .map(assertion -> assertion.check(findings, scenario.mode().toString(), doubts))
                .toList();
    }

    private static List<Finding> findings(
            List<Summary.Row> rows,
            List<GroupSummary> groups,
            List<MeasureSummary.Row> measures,
            Map<Treatment, Map<String, Double>> ratios) {
        Map<Treatment, List<MeasureSummary.Row>> measured =
                measures.stream().collect(Collectors.groupingBy(MeasureSummary::treatment));
        return Stream.concat(
                        rows.stream()
                                .map(row -> of(
                                        row,
                                        measured.getOrDefault(Verdict.treatment(row), List.of()),
                                        ratios.getOrDefault(Verdict.treatment(row), Map.of()))),
                        groups.stream().map(Findings::ofGroup))
                .toList();
    }

    private static Finding ofGroup(GroupSummary row) {
        Map<String, Double> figures = new HashMap<>();
        row.figures().forEach((column, value) -> figures.put(column.name(), value.mean()));
        Treatment of = row.treatment();
        return new Finding(
                of.policy(), new Setting(of.metric(), of.peers(), of.degree(), of.point()), figures, row.group());
    }

    private static Finding of(Summary.Row row, List<MeasureSummary.Row> measures, Map<String, Double> ratios) {
        Map<String, Double> figures = new HashMap<>(ratios);
        for (MeasureSummary.Row each : measures) {
            // The mean over only those seeds that have a value, for example because a message arrived, would be too
            // kind.
            boolean complete = each.value().count() == each.seeds();
            figures.put(
                    Assertion.measure(each.measure(), each.at()),
                    complete ? each.value().mean() : Double.NaN);
        }
        figures.put("cost", row.cost().mean());
        figures.put("ratio", row.ratio().mean());
        row.figures().forEach((column, value) -> figures.put(column.name(), value.mean()));
        return new Finding(row.policy(), new Setting(row.metric(), row.peers(), row.degree(), row.point()), figures);
    }
}
