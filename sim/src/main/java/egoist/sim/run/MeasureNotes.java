package egoist.sim.run;

import egoist.sim.application.graph.GraphMeasures;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.Measured;
import egoist.sim.messages.DeliveryLog;
import egoist.sim.messages.MessageLoad;
import egoist.sim.report.MeasureSummary;
import egoist.sim.report.compare.ResultNotes;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.report.results.ResultRows.MeasureMean;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.NumberStyle;
import egoist.sim.result.Remedy;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Examines the results of a finished experiment for signs that they may mislead, and creates warnings for the user. For
 * example, it warns if an uplink was overloaded, if links could not be opened because peers had reached their maximum
 * number of links, or if values were estimated from a sample.
 */
final class MeasureNotes {
    private MeasureNotes() {}

    /** Returns the notes that are shown with every ranking. Their order does not depend on that of the policies. */
    static List<Note> limits(List<MeasureSummary.Row> rows) {
        Stream<MeasureMean> means = rows.stream()
                .map(row -> new MeasureMean(MeasureSummary.treatment(row), row.measure(), row.at(), row.value()));
        return Stream.of(ResultNotes.ring(means), randomStart(rows), withoutRoom(rows), graphSamples(rows))
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Note::text))
                .toList();
    }

    /** Returns a note on each metric by which a study of a real overlay ranks, although it was not measured there. */
    static List<Note> generatedCosts(Sweep sweep) {
        return Stream.of("load", "bandwidth")
                .filter(metric ->
                        sweep.scenarios().values().stream().anyMatch(scenario -> ranksByGenerated(metric, scenario)))
                .map(metric -> NoteKind.UNMEASURED
                        .note("the metric " + metric + " ranks by generated " + metric
                                + "s, which say nothing about your overlay")
                        .advising(new Remedy("set 'network." + metric + "' to measured ones", Map.of())))
                .toList();
    }

    private static boolean ranksByGenerated(String metric, Scenario scenario) {
        return scenario.setting("today").equals("true")
                && scenario.metrics().stream().anyMatch(chosen -> chosen.name().equals(metric))
                && scenario.setting("network." + metric + ".model").equals("synthetic");
    }

    /** Returns the notes on single measures. A ranking by such a measure has a note of its own. */
    static List<String> of(List<MeasureSummary.Row> rows) {
        List<String> notes = new ArrayList<>();
        if (rows.stream()
                .anyMatch(row -> row.measure().endsWith(DeliveryLog.CUT_OFF)
                        && row.at().matches("messages-(reception-)?p[0-9.]+-ms(:group-.*)?"))) {
            notes.add(
                    "the deadline cut off some times of messages, so they are lower bounds and charts leave them out; "
                            + DeliveryLog.CUT_OFF + " in measures.csv names them");
        }
        List<String> incomplete = rows.stream()
                .filter(row -> row.at().isEmpty()
                        && row.value().count() > 0
                        && row.value().count() < row.seeds())
                .map(MeasureSummary.Row::measure)
                .distinct()
                .toList();
        if (!incomplete.isEmpty()) {
            notes.add("some seeds have no value for " + String.join(", ", incomplete)
                    + " and are left out of the mean; the column 'seeds' of measures-summary.csv counts the others");
        }
        return notes;
    }

    /** Returns a warning if messages ask more of some uplink than it can send, so that their times are not stable. */
    static Optional<Note> overload(List<MeasureSummary.Row> rows, Sweep sweep) {
        List<MeasureSummary.Row> overloaded = rows.stream()
                .filter(row -> MeasureLabels.plain(row.measure()).equals(DeliveryLog.BUSIEST)
                        && row.value().mean() > 1)
                .toList();
        return overloaded.stream()
                .max(Comparator.comparingDouble(
                                (MeasureSummary.Row row) -> row.value().mean())
                        .thenComparing(MeasureSummary.Row::policy))
                .map(row -> NoteKind.OVERLOAD
                        .note("an uplink cannot keep up in " + overloaded.size()
                                + (overloaded.size() == 1 ? " case" : " cases")
                                + ", so times may grow with 'duration'")
                        .onFigures(List.of(MessageLoad.KEY))
                        .advising(lowerRate(row, sweep))
                        .withDetail("It is asked for "
                                + Math.round(100 * row.value().mean()) + " % of its rate under " + row.policy()
                                + (row.point().values().isEmpty() ? "" : ", " + row.point()) + " (" + row.measure()
                                + " in measures.csv)"));
    }

    private static Remedy lowerRate(MeasureSummary.Row busiest, Sweep sweep) {
        Scenario scenario = sweep.scenarios().getOrDefault(busiest.point(), sweep.base());
        String className = MeasureLabels.label(busiest.measure());
        MessageLoad load = scenario.messages().published().getOrDefault(className, scenario.messages());
        return new MessageAdvice(
                        className,
                        load.rate(),
                        load.deadlineMicros(),
                        scenario.timing().durationMicros(),
                        scenario.speedUp().factor())
                .lowerRate(1 / busiest.value().mean());
    }

    /** Returns a note on the policies under which links stayed unopened because of link limits. */
    private static List<Note> withoutRoom(List<MeasureSummary.Row> rows) {
        Map<String, Double> most = new TreeMap<>();
        rows.stream()
                .filter(row -> row.measure().equals(Measured.WITHOUT_ROOM))
                .forEach(row -> most.merge(row.policy(), row.value().mean(), Math::max));
        List<String> counts = new ArrayList<>();
        most.forEach((policy, links) -> counts.add(NumberStyle.rounded(links, 1) + " with " + policy));
        return counts.isEmpty()
                ? List.of()
                : List.of(NoteKind.NO_ROOM
                        .note("some links found no room, because peers were at their link limit or refused them")
                        .onPolicies(most.keySet())
                        .advising("lower 'k' or raise the limit")
                        .withDetail("Their number is "
                                + String.join(", ", counts) + " (mean of the seeds in the worst setting; "
                                + Measured.WITHOUT_ROOM + " in measures.csv)"));
    }

    /** Returns a note for each kind of graph measure that is an estimate, with the size of its smallest sample. */
    private static List<Note> graphSamples(List<MeasureSummary.Row> rows) {
        Map<String, Long> smallest = new LinkedHashMap<>();
        rows.stream()
                .filter(row -> MeasureLabels.plain(row.measure()).equals(GraphMeasures.SAMPLE))
                .forEach(row -> smallest.merge(row.at(), Math.round(row.value().mean()), Math::min));
        return smallest.entrySet().stream()
                .map(sample -> NoteKind.ESTIMATE
                        .note(GraphMeasures.describeSample(sample.getKey(), sample.getValue()))
                        .onFigures(List.of("graph", "eclipse")))
                .toList();
    }

    /** Returns a note on the user's policies that never left their random start. */
    private static List<Note> randomStart(List<MeasureSummary.Row> rows) {
        return rows.stream()
                .filter(row -> row.measure().equals(Measured.KEPT_RANDOM_START))
                .map(MeasureSummary.Row::policy)
                .distinct()
                .sorted()
                .map(policy -> NoteKind.POLICY_INPUT
                        .note("in runs of " + policy + ", your policy never replaced a link of its random start")
                        .onPolicies(List.of(policy))
                        .advising("declare its inputs with 'reads', and it chooses its first links")
                        .withDetail("Write 'reads = [\"costs\"]' in Python, or reads() in Java."))
                .toList();
    }
}
