package egoist.sim.report.figure;

import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Builds the charts that plot mean results, such as the path cost or the number of link changes, against each parameter
 * that an experiment varies. Each neighbour selection policy gets one curve. If the experiment varies no parameter, the
 * policies form the x axis.
 */
final class CostFigures {
    private CostFigures() {}

    /**
     * Returns the charts that have the given dimension (a swept setting, n or k) on the x axis, for every combination
     * of values of the run's other dimensions.
     */
    static List<Figure> against(
            Dimension dimension,
            List<Treatment> rows,
            Function<List<Treatment>, List<ResultSeries>> results,
            GroupFigures groups) {
        boolean peersFollow = Dimension.peersFollow(rows);
        List<String> values = dimension.values();
        ToDoubleFunction<ResultSeries.Value> x = dimension.isNumeric()
                ? value -> dimension.position(Dimension.at(value.treatment(), dimension.name()))
                : value -> values.indexOf(Dimension.at(value.treatment(), dimension.name()));
        List<Figure> figures = new ArrayList<>();
        Figures.groups(rows, row -> others(row, dimension.name(), peersFollow)).forEach((setting, own) -> {
            if (Dimension.of(own, dimension.name()).values().size() > 1) {
                figures.addAll(ofGroups(groups, dimension, setting, own, x));
                results.apply(own)
                        .forEach(result -> figures.addAll(figure(result, dimension, setting, curves(result, x))));
            }
        });
        return figures;
    }

    /** Returns the charts of a run with a single setting, with the policies on the x axis. */
    static List<Figure> ofPolicies(
            List<Treatment> rows, Function<List<Treatment>, List<ResultSeries>> results, GroupFigures groups) {
        List<Figure> figures = new ArrayList<>();
        Figures.groups(rows, row -> others(row, "", false)).forEach((setting, own) -> {
            List<String> policies = own.stream().map(Treatment::policy).toList();
            figures.addAll(ofGroups(
                    groups, new Dimension("policy", policies), setting, own, value -> policies.indexOf(value.curve())));
            for (ResultSeries result : results.apply(own)) {
                List<String> names = List.copyOf(result.curves().keySet());
                figures.addAll(figure(
                        result,
                        new Dimension("policy", names),
                        setting,
                        curves(result, value -> names.indexOf(value.curve()))));
            }
        });
        return figures;
    }

    /** Returns the charts that have a curve for each group of peers, for the rows of one setting. */
    private static List<Figure> ofGroups(
            GroupFigures groups,
            Dimension dimension,
            Treatment.Setting setting,
            List<Treatment> rows,
            ToDoubleFunction<ResultSeries.Value> x) {
        List<Figure> figures = new ArrayList<>();
        boolean byPolicy = !dimension.name().equals("policy");
        for (GroupFigures.Chart chart : groups.charts(setting.metric())) {
            List<Figure.Series> series = groups.series(byPolicy, group -> curves(groups.result(chart, group, rows), x));
            figures.addAll(figure(groups.result(chart, "", List.of()), dimension, setting, series));
        }
        return figures;
    }

    /**
     * Returns a row's setting without the variable that is on the x axis. Rows for which this method returns equal
     * settings are drawn in the same chart.
     */
    private static Treatment.Setting others(Treatment row, String dimension, boolean peersFollow) {
        Map<String, String> point = new LinkedHashMap<>(row.point().values());
        boolean axis = point.remove(dimension) != null;
        return new Treatment.Setting(
                row.metric(),
                dimension.equals(Dimension.PEERS) || (axis && peersFollow) ? 0 : row.peers(),
                dimension.equals(Dimension.DEGREE) ? 0 : row.degree(),
                new Point(point));
    }

    /** Returns the results that every study has beside its cost. */
    static List<Subject> subjects(List<Summary.Row> rows) {
        List<Subject> subjects = new ArrayList<>();
        subjects.add(new Subject(
                "unreachable-share",
                "Pairs without a path",
                "Share of the ordered pairs of present peers that no path connects, averaged over the measured"
                        + " time; less is better.",
                "share of pairs without a path",
                row -> row.figure(ResultColumn.UNREACHABLE_SHARE)));
        subjects.addAll(rewiringAndEfficiency(rows.get(0).metric()));
        return subjects;
    }

    private static List<Subject> rewiringAndEfficiency(String metric) {
        return List.of(
                new Subject(
                        "rewired",
                        "Links changed per epoch",
                        "New links in an epoch over all peers, after the warm-up.",
                        "links changed per epoch",
                        row -> row.figure(ResultColumn.LINKS)),
                new Subject(
                        "efficiency",
                        "Efficiency",
                        "Mean over ordered pairs of 1/" + (metric.equals("delay") ? "delay" : "cost")
                                + ", with 0 for a pair without a path; more is better.",
                        metric.equals("delay") ? "efficiency (1/ms)" : "efficiency",
                        row -> row.figure(ResultColumn.EFFICIENCY)));
    }

    /** Returns nothing if all values are 0. */
    private static List<Figure> figure(
            ResultSeries result, Dimension dimension, Treatment.Setting setting, List<Figure.Series> series) {
        return series.stream()
                        .flatMapToDouble(curve -> Arrays.stream(curve.y()))
                        .allMatch(y -> y == 0)
                ? List.of()
                : List.of(new Figure(
                        result.id() + "-" + dimension.name(),
                        Figure.Kind.LINES,
                        new Figure.Words(
                                result.names().title() + against(dimension.name()),
                                result.names().caption(),
                                label(dimension.name()) + (dimension.isPercent() ? " (%)" : ""),
                                result.names().label()),
                        setting,
                        dimension.isNumeric() ? List.of() : dimension.labels(),
                        series));
    }

    private static String against(String dimension) {
        return switch (dimension) {
            case Dimension.DEGREE -> " against the links per peer";
            case Dimension.PEERS -> " against the number of peers";
            case "policy" -> "";
            default -> " against " + (label(dimension).equals(dimension) ? dimension : "the " + label(dimension));
        };
    }

    private static String label(String dimension) {
        return switch (dimension) {
            case Dimension.DEGREE -> "links per peer k";
            case Dimension.PEERS -> "peers n";
            default -> dimension.replaceFirst("^groups\\.([^.]+)\\.(share|count)$", "$2 of $1");
        };
    }

    private static List<Figure.Series> curves(ResultSeries result, ToDoubleFunction<ResultSeries.Value> x) {
        List<Figure.Series> series = new ArrayList<>();
        result.curves().forEach((name, values) -> {
            List<ResultSeries.Value> points = values.stream()
                    .filter(value -> !Double.isNaN(value.mean().mean()))
                    .sorted(Comparator.comparingDouble(x))
                    .toList();
            if (!points.isEmpty()) {
                series.add(new Figure.Series(
                        name,
                        points.stream().mapToDouble(x).toArray(),
                        points.stream()
                                .mapToDouble(value -> value.mean().mean())
                                .toArray(),
                        points.stream()
                                .mapToDouble(value -> value.mean().halfWidth())
                                .toArray(),
                        values.get(values.size() - 1).treatment().policy(),
                        points.stream().map(ResultSeries.Value::remark).toList()));
            }
        });
        return series;
    }
}
