package egoist.sim.report.figure;

import egoist.sim.report.Summary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** All figures that the files of a run give material for; the rest are left out. */
public final class Figures {
    private Figures() {}

    /** Of how many numbers the page of a sweep makes curves over time and of paths: those of the first points. */
    private static final long MOST_NUMBERS = 200_000;

    /**
     * In the order in which a reader wants them.
     *
     * @param at the points of a sweep to take
     */
    public static List<Figure> of(ResultFolder folder, Predicate<Point> at) {
        return of(new Material(folder), at, Long.MAX_VALUE);
    }

    /** For a page on which the reader picks a point: costs of every point, the rest as long as they do not bloat the page. */
    public static List<Figure> ofAllPoints(ResultFolder folder) {
        return of(new Material(folder), point -> true, MOST_NUMBERS);
    }

    private static List<Figure> of(Material material, Predicate<Point> at, long mostNumbers) {
        List<Figure> figures = costs(material.summary(at), material.propagation, mostNumbers);
        long numbers = 0;
        for (Point point : material.points().stream().filter(at).toList()) {
            if (numbers < mostNumbers) {
                List<Figure> details = material.details(point);
                numbers += numbers(details);
                figures.addAll(details);
            }
        }
        // A scenario that asks for propagation studies it, so that it comes before the costs.
        figures.sort(Comparator.comparing((Figure figure) -> !figure.id().equals(PropagationFigures.CURVE_ID)));
        return figures;
    }

    /** Against what was swept first, then against n and k. */
    private static List<Figure> costs(List<Summary.Row> rows, PropagationFigures propagation, long mostNumbers) {
        List<Dimension> dimensions = Dimension.of(rows);
        if (dimensions.isEmpty()) {
            return new ArrayList<>(CostFigures.ofPolicies(rows, propagation));
        }
        List<Figure> figures = new ArrayList<>();
        for (Dimension dimension : ordered(dimensions)) {
            if (figures.isEmpty() || numbers(figures) < mostNumbers) {
                figures.addAll(CostFigures.against(dimension, rows, propagation));
            }
        }
        return figures;
    }

    private static List<Dimension> ordered(List<Dimension> dimensions) {
        return dimensions.stream()
                .sorted(Comparator.comparing(dimension -> dimension.name().equals(Dimension.PEERS)))
                .toList();
    }

    private static long numbers(List<Figure> figures) {
        return figures.stream()
                .flatMap(figure -> figure.series().stream())
                .mapToLong(series -> series.y().length)
                .sum();
    }

    /** What a folder has for each point. */
    private static final class Material {
        private final Map<Point, List<Summary.Row>> summary;
        private final Map<Point, List<ResultRows.PathLevel>> paths;
        private final Map<Point, List<ResultRows.Sample>> samples;
        private final Map<Point, List<ResultRows.Overhead>> overhead;
        private final PropagationFigures propagation;
        private final JsonNode warmups;

        Material(ResultFolder folder) {
            this.propagation = new PropagationFigures(folder);
            this.warmups = folder.manifest().path("warmup_seconds");
            this.summary = groups(folder.summary(), Summary.Row::point);
            this.paths = groups(folder.paths(), row -> row.treatment().point());
            this.samples = groups(folder.samples(), row -> row.treatment().point());
            this.overhead = groups(folder.overhead(), row -> row.treatment().point());
        }

        Set<Point> points() {
            return summary.keySet();
        }

        List<Summary.Row> summary(Predicate<Point> at) {
            return summary.entrySet().stream()
                    .filter(point -> at.test(point.getKey()))
                    .flatMap(point -> point.getValue().stream())
                    .toList();
        }

        List<Figure> details(Point point) {
            List<Figure> figures = new ArrayList<>(propagation.curves(point, summary.getOrDefault(point, List.of())));
            figures.addAll(PathFigures.of(paths.getOrDefault(point, List.of())));
            figures.addAll(TimeFigures.of(
                    samples.getOrDefault(point, List.of()),
                    warmups.path(point.toString()).asDouble(Double.NaN)));
            figures.addAll(OverheadFigures.of(overhead.getOrDefault(point, List.of())));
            return figures;
        }
    }

    /** Labels of the policies, in the order of the run. */
    public static List<String> policies(List<Summary.Row> summary) {
        Set<String> policies = new LinkedHashSet<>();
        for (Summary.Row row : summary) {
            policies.add(row.policy());
        }
        return List.copyOf(policies);
    }

    /** {@code mean cost (ms)}: a name and the unit of a metric, if it has one. */
    static String withUnit(String name, String metric) {
        String unit = Treatment.unit(metric);
        return unit.isEmpty() ? name : name + " (" + unit + ")";
    }

    /** What a metric is about, as a title has it. */
    static String quantity(String metric) {
        return Treatment.widerIsBetter(metric) ? "Bandwidth" : "Cost";
    }

    /** Returns whether the penalty for pairs without a path contributes to the cost of any of these rows. */
    public static boolean hasPenalty(List<Summary.Row> rows) {
        // Results of earlier versions have only the count of pairs at the end.
        return rows.stream()
                .filter(row -> !Treatment.widerIsBetter(row.metric()))
                .anyMatch(row -> Double.isNaN(row.value(ResultColumn.PENALTY_SHARE))
                        ? row.figures().keySet().stream()
                                .anyMatch(figure -> figure.isCalled("unreachable") && row.value(figure) > 0)
                        : row.value(ResultColumn.PENALTY_SHARE) > 0);
    }

    /** Returns the label of an axis of the cost over the pairs that have a path. */
    static String pathCostLabel(String metric) {
        String name = metric.equals("delay") ? "delay" : quantity(metric).toLowerCase(Locale.ROOT);
        return withUnit("mean " + name + " of existing paths", metric);
    }

    /** Returns the label of an axis of costs, which says so if they include the penalty for pairs without a path. */
    static String costLabel(String metric, boolean penalty) {
        String name = metric.equals("delay") ? "mean delay" : "mean cost";
        return withUnit(penalty ? name + " including penalty" : costName(metric), metric);
    }

    /** What the cost of a metric is called. */
    private static String costName(String metric) {
        return switch (metric) {
            case "delay" -> "mean delay to all peers";
            case "bandwidth" -> "mean bandwidth to all peers";
            case "load" -> "mean load of the paths to all peers";
            default -> "mean cost";
        };
    }

    /** Groups in the order of their first member. */
    public static <K, T> Map<K, List<T>> groups(List<T> items, Function<T, K> key) {
        Map<K, List<T>> groups = new LinkedHashMap<>();
        for (T item : items) {
            groups.computeIfAbsent(key.apply(item), ignored -> new ArrayList<>())
                    .add(item);
        }
        return groups;
    }
}
