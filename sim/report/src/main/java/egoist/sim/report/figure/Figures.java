package egoist.sim.report.figure;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.Measured;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.EstimatedShares;
import egoist.sim.result.StoredNotes;
import egoist.sim.scenario.Mode;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Builds all line and bar charts for which a result folder has data, in the order in which reports show them. The HTML
 * report and the image files both get their charts from this class.
 */
public final class Figures {
    private Figures() {}

    /**
     * The approximate maximum number of data points in the cost charts of the HTML report. The same limit applies
     * separately to the other charts, which show details. Charts beyond the limit are omitted.
     */
    private static final long MAX_POINTS = 200_000;

    /**
     * Returns the charts in the order in which reports show them, starting with those of the ranked result.
     *
     * @param at selects the points of the sweep to include
     */
    public static List<Figure> of(ResultFolder folder, RankedSeries ranked, Predicate<Point> at) {
        return of(folder, ranked, at, Long.MAX_VALUE);
    }

    /**
     * Returns the charts of all points of a sweep for the HTML report, up to a size limit. Cost charts come before
     * detail charts.
     */
    public static List<Figure> ofAllPoints(ResultFolder folder, RankedSeries ranked) {
        return of(folder, ranked, point -> true, MAX_POINTS);
    }

    private static List<Figure> of(ResultFolder folder, RankedSeries ranked, Predicate<Point> at, long maxPoints) {
        Map<List<Object>, Figure> unplaced = new LinkedHashMap<>();
        costs(ranked.treatments(at), rows -> List.of(ranked.of(rows)), new GroupFigures(List.of()), maxPoints)
                .forEach(own -> unplaced.put(List.of(own.id(), own.setting()), own));
        List<Figure> figures = usual(new ResultsByPoint(folder, CostSeries.of(folder, ranked.name())), at, maxPoints);
        figures.replaceAll(usual -> {
            Figure own = unplaced.remove(List.of(usual.id(), usual.setting()));
            return own == null ? usual : replacing(usual, own);
        });
        figures.addAll(unplaced.values());
        List<String> first = ranked.chartIds();
        figures.sort(Comparator.comparingInt(
                figure -> first.contains(figure.id()) ? first.indexOf(figure.id()) : first.size()));
        List<String> caveats = caveats(folder, at);
        figures.replaceAll(figure -> figure.withCaveats(caveats));
        return figures;
    }

    /** Returns the shares of a study's delays that are estimated. */
    public static EstimatedShares estimates(ResultFolder folder) {
        return EstimatedShares.in(StoredNotes.in(folder.manifest(), policies(folder.summary())));
    }

    /** Returns the footnotes that every chart of some points of the sweep needs. */
    public static List<String> caveats(ResultFolder folder, Predicate<Point> at) {
        return estimates(folder)
                .footnotes(folder.summary().stream()
                        .map(Summary.Row::point)
                        .filter(at)
                        .map(Point::toString)
                        .distinct()
                        .toList());
    }

    /** A usual chart explains its quantity better, unless it leaves out points or shows another cost of the groups. */
    private static Figure replacing(Figure usual, Figure ranked) {
        boolean alike = numbers(List.of(usual)) == numbers(List.of(ranked))
                && !usual.id().startsWith(GroupFigures.PREFIX);
        return alike ? ranked.with(usual.words(), ranked.series()) : ranked;
    }

    private static List<Figure> usual(ResultsByPoint results, Predicate<Point> at, long maxPoints) {
        List<Figure> figures = costs(results.treatments(at), results::series, results.groups, maxPoints);
        long numbers = 0;
        for (Point point : results.points().stream().filter(at).toList()) {
            if (numbers < maxPoints) {
                List<Figure> details = results.details(point);
                numbers += numbers(details);
                figures.addAll(details);
            }
        }
        // The charts of a fault are added automatically, so they come after the costs.
        figures.sort(Comparator.comparing(RecoveryFigures::isOfMeasure));
        // If a scenario measures message propagation, that is its main subject, so the propagation charts come first.
        figures.sort(
                Comparator.comparing((Figure figure) -> !PropagationFigures.isCurve(MeasureLabels.plain(figure.id()))));
        // Groups are the main subject of a scenario that has them.
        figures.sort(Comparator.comparing((Figure figure) -> !figure.id().startsWith(GroupFigures.PREFIX)));
        // The user's own measures are what the study is about.
        figures.sort(Comparator.comparing((Figure figure) -> !OwnFigures.includes(figure)));
        return figures;
    }

    /** Returns the cost charts: against each swept setting, then against k, then against n. */
    private static List<Figure> costs(
            List<Treatment> rows,
            Function<List<Treatment>, List<ResultSeries>> results,
            GroupFigures groups,
            long maxPoints) {
        List<Dimension> dimensions = Dimension.ordered(rows);
        if (dimensions.isEmpty()) {
            return new ArrayList<>(CostFigures.ofPolicies(rows, results, groups));
        }
        List<Figure> figures = new ArrayList<>();
        for (Dimension dimension : dimensions) {
            if (figures.isEmpty() || numbers(figures) < maxPoints) {
                figures.addAll(CostFigures.against(dimension, rows, results, groups));
            }
        }
        return figures;
    }

    private static long numbers(List<Figure> figures) {
        return figures.stream()
                .flatMap(figure -> figure.series().stream())
                .mapToLong(series -> series.y().length)
                .sum();
    }

    /**
     * The contents of a results folder, grouped by point of the sweep, that is, by combination of values of the swept
     * settings.
     */
    private static final class ResultsByPoint {
        private final Map<Point, List<Summary.Row>> summary;
        private final Map<Point, List<ResultRows.PathLevel>> paths;
        private final Map<Point, List<ResultRows.Sample>> samples;
        private final Map<Point, List<ResultRows.Overhead>> overhead;
        private final List<ApplicationFigures> applications;
        private final OwnFigures own;
        private final RecoveryFigures recovery;
        private final GroupFigures groups;
        private final JsonNode warmups;
        private final Set<Treatment> baselines;
        private final Function<Point, String> mode;
        private final CostSeries cost;
        private final Map<Treatment, Summary.Row> rows = new HashMap<>();

        ResultsByPoint(ResultFolder folder, CostSeries cost) {
            this.cost = cost;
            this.applications = ApplicationFigures.of(folder);
            this.own = new OwnFigures(folder);
            this.recovery = new RecoveryFigures(folder);
            this.groups = new GroupFigures(GroupSummary.shown(folder));
            this.warmups = folder.manifest().path("warmup_seconds");
            this.baselines = folder.measureMeans().stream()
                    .filter(mean -> mean.measure().equals(Measured.REPLACED_SHARE))
                    .map(ResultRows.MeasureMean::treatment)
                    .filter(treatment -> treatment.policy().equals(UntouchedLinks.START))
                    .collect(Collectors.toSet());
            this.mode = FolderModes.byPoint(folder);
            folder.summary().forEach(row -> rows.put(row.treatment(), row));
            this.summary = groups(folder.summary(), Summary.Row::point);
            this.paths = groups(folder.paths(), row -> row.treatment().point());
            this.samples = groups(folder.samples(), row -> row.treatment().point());
            this.overhead = groups(folder.overhead(), row -> row.treatment().point());
        }

        /** Returns the results to plot against each variable of the run. */
        List<ResultSeries> series(List<Treatment> treatments) {
            List<Summary.Row> shown = treatments.stream().map(rows::get).toList();
            List<ResultSeries> all = new ArrayList<>();
            Stream.of(
                            own.subjects(),
                            applications.stream().flatMap(each -> each.subjects(shown)),
                            recovery.subjects(shown))
                    .flatMap(Function.identity())
                    .forEach(subject -> all.add(subject.of(shown)));
            all.addAll(List.of(cost.costs(shown), cost.ratios(shown)));
            CostFigures.subjects(shown).forEach(subject -> all.add(subject.of(shown)));
            return all;
        }

        Set<Point> points() {
            return summary.keySet();
        }

        List<Treatment> treatments(Predicate<Point> at) {
            return summary.entrySet().stream()
                    .filter(point -> at.test(point.getKey()))
                    .flatMap(point -> point.getValue().stream())
                    .map(Summary.Row::treatment)
                    .toList();
        }

        List<Figure> details(Point point) {
            double warmup = warmups.path(point.toString()).asDouble(Double.NaN);
            List<Figure> figures = own.curves(point, warmup);
            figures.addAll(recovery.curves(point));
            applications.forEach(each ->
                    each.curves(point, summary.getOrDefault(point, List.of())).forEach(figures::add));
            figures.addAll(PathFigures.of(paths.getOrDefault(point, List.of())));
            figures.addAll(TimeFigures.of(
                    samples.getOrDefault(point, List.of()),
                    warmup,
                    Mode.GAME.toString().equals(mode.apply(point)),
                    baselines,
                    cost.column()));
            figures.addAll(OverheadFigures.of(overhead.getOrDefault(point, List.of())));
            return figures;
        }
    }

    /** Returns the labels of the policies, in the order of the run. */
    public static List<String> policies(List<Summary.Row> summary) {
        Set<String> policies = new LinkedHashSet<>();
        for (Summary.Row row : summary) {
            policies.add(row.policy());
        }
        return List.copyOf(policies);
    }

    /** Appends the metric's unit, if it has one, to a name, as in {@code mean cost (ms)}. */
    static String withUnit(String name, String metric) {
        String unit = Treatment.unit(metric);
        return unit.isEmpty() ? name : name + " (" + unit + ")";
    }

    /** Returns the word for a metric's value in chart titles: "Bandwidth" or "Cost". */
    static String quantity(String metric) {
        return Treatment.widerIsBetter(metric) ? "Bandwidth" : "Cost";
    }

    /** Groups items by key, with the groups in order of first appearance. */
    public static <K, T> Map<K, List<T>> groups(List<T> items, Function<T, K> key) {
        Map<K, List<T>> groups = new LinkedHashMap<>();
        for (T item : items) {
            groups.computeIfAbsent(key.apply(item), ignored -> new ArrayList<>())
                    .add(item);
        }
        return groups;
    }
}
