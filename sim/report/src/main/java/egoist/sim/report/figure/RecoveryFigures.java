package egoist.sim.report.figure;

import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MeasureColumn;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.sweep.Point;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Builds the charts that show how a simulated overlay recovers from injected faults. They show the share of peer pairs
 * without a path over time, the maximum of that share, and the time until the overlay has recovered.
 */
final class RecoveryFigures {
    /** The shortest time that a chart shows before the first fault and after the last recovery. */
    private static final double MIN_MARGIN_SECONDS = 20;

    private final JsonNode manifest;
    private final Map<Treatment, Map<Integer, NavigableMap<Double, Double>>> outages;
    private final ObservationTable observations;

    RecoveryFigures(ResultFolder folder) {
        this.manifest = folder.manifest();
        this.outages = MeasureColumn.outages(folder);
        this.observations = outages.isEmpty() ? ObservationTable.ofCosts(Map.of()) : ObservationTable.of(folder, true);
    }

    /** Returns the measures to plot against each variable of the run. */
    Stream<Subject> subjects(List<Summary.Row> rows) {
        if (!observations.names().containsAll(RecoveryMeasures.ALL)) {
            return Stream.empty();
        }
        String split = rows.stream()
                .filter(row -> mean(row, RecoveryMeasures.UNRECOVERED).mean() > 0)
                .map(Summary.Row::policy)
                .distinct()
                .collect(Collectors.joining(", "));
        return Stream.of(
                subject(
                        RecoveryMeasures.WORST,
                        "Worst share of pairs without a path",
                        "The mean of each seed's greatest share between a fault and the recovery; less is better.",
                        "worst share of pairs without a path"),
                subject(
                        RecoveryMeasures.RECOVERY,
                        "Time to recover",
                        "The time from the last start or end of a fault until no more paths are missing than before it."
                                + (split.isEmpty()
                                        ? ""
                                        : " Some seeds ended first with " + split + ", so their true time is longer."),
                        split.isEmpty() ? "time to recover (s)" : "lower bound on the time to recover (s)"),
                subject(
                        RecoveryMeasures.UNRECOVERED,
                        "Seeds that stayed split",
                        "The seeds that ended before the overlay had recovered.",
                        "share of seeds"));
    }

    /** Returns whether a chart shows one of the {@link #subjects}. */
    static boolean isOfMeasure(Figure figure) {
        return RecoveryMeasures.ALL.stream().anyMatch(figure.id()::startsWith);
    }

    private Subject subject(String measure, String title, String caption, String label) {
        return new Subject(measure, title, caption, label, row -> mean(row, measure));
    }

    private Interval mean(Summary.Row row, String measure) {
        Treatment treatment = row.treatment();
        return observations
                .values(treatment, measure)
                .requiring(observations.planned(treatment).stream())
                .result();
    }

    /** Returns the chart of the missing paths for each setting at a point of the sweep. */
    List<Figure> curves(Point point) {
        List<Treatment> treatments = outages.keySet().stream()
                .filter(each -> each.point().equals(point))
                .toList();
        return Figures.groups(treatments, Treatment::setting).values().stream()
                .map(this::figure)
                .toList();
    }

    private Figure figure(List<Treatment> policies) {
        Treatment.Setting setting = policies.get(0).setting();
        DoubleSummaryStatistics checks = policies.stream()
                .flatMap(policy -> seeds(policy).stream())
                .flatMapToDouble(seed -> DoubleStream.of(seed.firstKey(), seed.lastKey()))
                .summaryStatistics();
        double[] edges = Period.ofFaults(manifest, setting.point(), 1, checks.getMax()).stream()
                .flatMapToDouble(fault -> DoubleStream.of(fault.from(), fault.until()))
                .filter(time -> time < checks.getMax())
                .toArray();
        double slowest = policies.stream()
                .flatMap(policy -> observations.values(policy, RecoveryMeasures.RECOVERY).bySeed().values().stream())
                .filter(Double::isFinite)
                .reduce(0.0, Math::max);
        boolean staysSplit = policies.stream()
                .anyMatch(policy -> observations
                                .values(policy, RecoveryMeasures.UNRECOVERED)
                                .average()
                        > 0);
        double begin = DoubleStream.of(edges).min().orElse(checks.getMin());
        double end = staysSplit ? checks.getMax() : DoubleStream.of(edges).max().orElse(checks.getMax()) + slowest;
        double margin = Math.max(MIN_MARGIN_SECONDS, (end - begin) / 5);
        double from = Math.max(checks.getMin(), begin - margin);
        double until = Math.min(checks.getMax(), end + margin);
        return new Figure(
                Figure.OUTAGE_ID,
                Figure.Kind.LINES,
                new Figure.Words(
                        "Missing paths around the fault",
                        "Mean over seeds of the greatest share of pairs without a path since the previous point. A fault is shaded while it lasts.",
                        "time (s)",
                        "pairs without a path (%)"),
                setting,
                List.of(),
                policies.stream().map(policy -> curve(policy, from, until)).toList());
    }

    private Collection<NavigableMap<Double, Double>> seeds(Treatment treatment) {
        return outages.getOrDefault(treatment, Map.of()).values();
    }

    private Figure.Series curve(Treatment treatment, double from, double until) {
        double step = Math.max(1, Math.ceil((until - from) / TimeFigures.MAX_POINTS));
        double[] times = DoubleStream.iterate(Math.ceil(from), time -> time < until + step, time -> time + step)
                .toArray();
        List<Interval> percents = DoubleStream.of(times)
                .mapToObj(time -> Interval.of(seeds(treatment).stream()
                        .mapToDouble(seed -> 100 * greatest(seed, time - step, time))
                        .toArray()))
                .toList();
        return new Figure.Series(
                treatment.policy(),
                times,
                percents.stream().mapToDouble(Interval::mean).toArray(),
                percents.stream().mapToDouble(Interval::halfWidth).toArray());
    }

    /** A mean or a single instant would hide an outage that is shorter than the step between two points. */
    private static double greatest(NavigableMap<Double, Double> shares, double from, double until) {
        double atStart = Objects.requireNonNullElse(shares.floorEntry(from), shares.firstEntry())
                .getValue();
        return shares.subMap(from, false, until, true).values().stream().reduce(atStart, Math::max);
    }
}
