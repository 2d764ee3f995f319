package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MeasureColumn;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.RecordNames;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the charts of the quantities that a user has added to the simulator's results, with an analysis program or
 * from a neighbour selection policy. A single number is plotted against each parameter that the experiment varies. A
 * time series is plotted over time.
 */
final class OwnFigures {
    // The suffixes that follow a policy's name in the curves of the maximum and the minimum of a recorded number.
    private static final String MAX = ", max";
    private static final String MIN = ", min";

    private final Map<String, OwnOutcome> outcomes;
    private final ComparisonSettings comparison;
    private final Map<String, Map<Treatment, Interval>> means = new HashMap<>();

    /** The points of each series, by treatment and seed. */
    private final Map<String, Map<Treatment, Map<Integer, TreeMap<Double, Double>>>> series = new LinkedHashMap<>();

    OwnFigures(ResultFolder folder) {
        this.outcomes = OwnOutcome.in(folder.manifest());
        this.comparison = ComparisonSettings.in(folder.manifest()).orElse(ComparisonSettings.DEFAULT);
        if (outcomes.isEmpty()) {
            return;
        }
        ObservationTable seeds = ObservationTable.of(folder, false);
        // A mean that lacks some seeds would look like any other.
        folder.measureMeans().stream()
                .filter(mean ->
                        outcomes.containsKey(mean.measure()) && mean.at().isEmpty())
                .filter(mean ->
                        mean.value().count() >= seeds.planned(mean.treatment()).size())
                .forEach(mean -> means.computeIfAbsent(mean.measure(), name -> new HashMap<>())
                        .put(mean.treatment(), mean.value()));
        MeasureColumn.forEach(folder, (treatment, seed, name, value) -> {
            String[] parts = name.split(":", 2);
            if (parts.length == 2 && outcomes.containsKey(parts[0])) {
                series.computeIfAbsent(parts[0], absent -> new LinkedHashMap<>())
                        .computeIfAbsent(treatment, absent -> new TreeMap<>())
                        .computeIfAbsent(seed, absent -> new TreeMap<>())
                        .put(Double.valueOf(parts[1]), value);
            }
        });
    }

    /** Returns the numbers to plot against each variable of the run. */
    Stream<Subject> subjects() {
        return outcomes.values().stream()
                .filter(outcome -> means.containsKey(outcome.name()) && hasChart(outcome))
                .map(outcome -> new Subject(
                        id(outcome),
                        outcome.name(),
                        caption(outcome),
                        label(outcome),
                        row -> means.getOrDefault(outcome.name(), Map.of())
                                .getOrDefault(row.treatment(), Interval.NONE)));
    }

    /** Returns the charts of the series for each setting at a point of the sweep. */
    List<Figure> curves(Point point, double warmupSeconds) {
        List<Figure> figures = new ArrayList<>();
        series.forEach((name, byTreatment) -> {
            OwnOutcome outcome = Objects.requireNonNull(outcomes.get(name));
            if (!hasChart(outcome)) {
                return;
            }
            Figure.Words words =
                    new Figure.Words(name + " over time", captionOverTime(outcome), "time (s)", label(outcome));
            Figures.groups(
                            List.copyOf(byTreatment.entrySet()),
                            each -> each.getKey().setting())
                    .forEach((setting, policies) -> {
                        List<Figure.Series> curves = policies.stream()
                                .flatMap(each -> curvesOf(outcome, each.getKey()))
                                .toList();
                        if (setting.point().equals(point)
                                && curves.stream()
                                        .anyMatch(curve ->
                                                DoubleStream.of(curve.y()).anyMatch(Double::isFinite))) {
                            figures.add(new Figure(
                                    id(outcome) + "-time",
                                    Figure.Kind.LINES,
                                    words,
                                    setting,
                                    List.of(),
                                    curves,
                                    warmupSeconds > 0 ? warmupSeconds : Double.NaN));
                        }
                    });
        });
        return figures;
    }

    /** A record's extremes are in the chart of its mean. */
    private static boolean hasChart(OwnOutcome outcome) {
        return !outcome.isRecorded()
                || Stream.of(RecordNames.COUNT, RecordNames.LEAST, RecordNames.GREATEST)
                        .noneMatch(outcome.name()::endsWith);
    }

    private Stream<Figure.Series> curvesOf(OwnOutcome outcome, Treatment treatment) {
        String name = outcome.name();
        return outcome.isRecorded() && !outcome.series()
                ? Stream.of(
                        curve(name, treatment, ""),
                        curve(name + RecordNames.GREATEST, treatment, MAX),
                        curve(name + RecordNames.LEAST, treatment, MIN))
                : Stream.of(curve(name, treatment, ""));
    }

    /** Averages the seeds, whose times may differ. A time at which some seed has no value is left out. Extremes get no intervals, which would hide the mean. */
    private Figure.Series curve(String name, Treatment treatment, String detail) {
        Collection<TreeMap<Double, Double>> seeds = series.getOrDefault(name, Map.of())
                .getOrDefault(treatment, Map.of())
                .values();
        double[] all = seeds.stream()
                .flatMap(seed -> seed.keySet().stream())
                .mapToDouble(Double::doubleValue)
                .sorted()
                .distinct()
                .toArray();
        int count = Math.min(all.length, TimeFigures.MAX_POINTS);
        double[] times = IntStream.range(0, count)
                .mapToDouble(i -> all[(int) ((all.length - 1L) * i / Math.max(1, count - 1))])
                .toArray();
        List<Interval> values = DoubleStream.of(times)
                .mapToObj(time -> Interval.of(seeds.stream()
                        .map(seed -> seed.floorEntry(time))
                        .mapToDouble(point -> point == null ? Double.NaN : point.getValue())
                        .toArray()))
                .map(mean -> mean.count() < seeds.size() ? Interval.NONE : mean)
                .toList();
        return new Figure.Series(
                treatment.policy() + detail,
                times,
                values.stream().mapToDouble(Interval::mean).toArray(),
                values.stream()
                        .mapToDouble(value -> detail.isEmpty() ? value.halfWidth() : Double.NaN)
                        .toArray(),
                treatment.policy());
    }

    /** Returns the styles of the records' extremes, which are dotted lines in the colours of their policies. */
    static Map<String, PolicyStyle> styles(ResultFolder folder, Map<String, PolicyStyle> ofPolicies) {
        Map<String, PolicyStyle> styles = new LinkedHashMap<>();
        if (OwnOutcome.in(folder.manifest()).values().stream().anyMatch(OwnOutcome::isRecorded)) {
            ofPolicies.forEach((policy, own) -> {
                PolicyStyle dotted = new PolicyStyle(own.color(), List.of(2, 5), own.marker());
                styles.put(policy + MAX, dotted);
                styles.put(policy + MIN, dotted);
            });
        }
        return styles;
    }

    /** Returns whether a chart is one of these. */
    static boolean includes(Figure figure) {
        return figure.id().startsWith("measure-");
    }

    private static String id(OwnOutcome outcome) {
        return "measure-" + outcome.name().replaceAll("[/ ]", "-");
    }

    private String caption(OwnOutcome outcome) {
        return outcome.isRecorded()
                ? "Mean of the values that the policy recorded after the warm-up, averaged over seeds."
                : "Mean over seeds of your measure " + outcome.program() + "; "
                        + (outcome.moreIsBetter() || comparison.prefersMore(outcome.name()) ? "more" : "less")
                        + " is better.";
    }

    private String captionOverTime(OwnOutcome outcome) {
        if (!outcome.isRecorded()) {
            return caption(outcome) + " A value holds until the next one.";
        }
        return (outcome.series() ? "Standard deviation" : "Mean, maximum and minimum")
                + " of the online peers' latest values, averaged over seeds.";
    }

    private static String label(OwnOutcome outcome) {
        return outcome.name() + (outcome.unit().isEmpty() ? "" : " (" + outcome.unit() + ")");
    }
}
