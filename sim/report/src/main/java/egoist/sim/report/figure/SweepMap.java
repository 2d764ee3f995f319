package egoist.sim.report.figure;

import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The data of the heat maps that show a result over two parameters of an experiment, while all other parameters are
 * fixed. Each neighbour selection policy has its own map. The result is the ranked one, the cost, or the ratio of that
 * cost to the cost of the policy {@code best-response}.
 *
 * @param value the id of the result, such as {@code cost} or {@code ratio}
 * @param columns values of the dimension {@code x}
 * @param rows values of the dimension {@code y}
 * @param held the fixed values of the run's other dimensions, in order
 */
public record SweepMap(
        String value,
        ResultSeries.Names names,
        boolean moreIsBetter,
        String metric,
        String x,
        String y,
        List<String> columns,
        List<String> rows,
        Map<String, String> held,
        List<Layer> layers) {

    /**
     * The heat map cells of one policy.
     */
    public record Layer(String policy, List<Field> fields) {
        /** Returns the values that the colour scale covers. Those that cannot win are grey, however good they look. */
        public DoubleSummaryStatistics range() {
            boolean anyCanWin = fields.stream().anyMatch(field -> !field.remark.cannotWin());
            return fields.stream()
                    .filter(field -> !anyCanWin || !field.remark.cannotWin())
                    .mapToDouble(Field::value)
                    .filter(Double::isFinite)
                    .summaryStatistics();
        }

        /** Explains the marks in the cells. */
        public List<String> footnotes() {
            List<Remark> remarks = fields.stream().map(Field::remark).toList();
            List<String> notes = new ArrayList<>();
            remarks.stream()
                    .filter(remark -> remark.percent() > 0)
                    .findFirst()
                    .ifPresent(any -> notes.add(any.missing() + " (in brackets): " + Remark.greatest(remarks)));
            if (remarks.stream().anyMatch(Remark::cannotWin)) {
                notes.add("grey: delivers too little to win");
            }
            if (remarks.stream().anyMatch(Remark::isLowerBound)) {
                notes.add("> marks a lower bound");
            }
            return notes;
        }
    }

    /**
     * One cell of a heat map: a mean over the seeds, at a zero-based column and row.
     *
     * @param half half-width of the 95 % confidence interval; NaN if there is none
     */
    public record Field(int column, int row, double value, double half, Remark remark) {}

    private record Page(String metric, Map<String, String> held) {}

    public SweepMap {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
        held = Collections.unmodifiableMap(new LinkedHashMap<>(held));
        layers = List.copyOf(layers);
    }

    /** Returns the names of the dimensions that a run varies: the swept settings, then n and k. */
    public static List<String> dimensions(List<Summary.Row> rows) {
        return Dimension.of(rows.stream().map(Summary.Row::treatment).toList()).stream()
                .map(Dimension::name)
                .toList();
    }

    /** Returns a row's value of the named dimension. */
    public static String at(Summary.Row row, String dimension) {
        return Dimension.at(row.treatment(), dimension);
    }

    /**
     * Returns the heat maps over two dimensions, for each combination of the other dimensions. Those of the ranked
     * result come first.
     *
     * @param rows those at the selected points of the sweep
     */
    public static List<SweepMap> of(List<Summary.Row> rows, CostSeries cost, RankedSeries ranked, String x, String y) {
        List<String> others = dimensions(rows).stream()
                .filter(name -> !name.equals(x) && !name.equals(y))
                .toList();
        Set<Point> points = rows.stream().map(Summary.Row::point).collect(Collectors.toSet());
        Map<List<Object>, SweepMap> maps = new LinkedHashMap<>();
        Figures.groups(ranked.treatments(points::contains), row -> page(row, others))
                .forEach((page, own) -> map(ranked.of(own), ranked.maximised().contains(page.metric), page, x, y)
                        .ifPresent(map -> maps.put(List.of(map.value, page), map)));
        Figures.groups(rows, row -> page(row.treatment(), others)).forEach((page, own) -> {
            for (ResultSeries result : List.of(cost.costs(own), cost.ratios(own))) {
                map(ranked.judged(result), Treatment.widerIsBetter(page.metric), page, x, y)
                        .ifPresent(map -> maps.putIfAbsent(List.of(map.value, page), map));
            }
        });
        return List.copyOf(maps.values());
    }

    private static Page page(Treatment row, List<String> others) {
        Map<String, String> held = new LinkedHashMap<>();
        others.forEach(name -> held.put(name, Dimension.at(row, name)));
        return new Page(row.metric(), held);
    }

    /** Returns nothing unless the rows have the quantity, and several values of both dimensions. */
    private static Optional<SweepMap> map(ResultSeries result, boolean moreIsBetter, Page page, String x, String y) {
        List<Treatment> rows =
                result.values().stream().map(ResultSeries.Value::treatment).toList();
        Dimension across = Dimension.of(rows, x);
        Dimension up = Dimension.of(rows, y);
        List<Layer> layers = new ArrayList<>();
        result.curves().forEach((name, values) -> {
            List<Field> fields = values.stream()
                    .filter(value -> !Double.isNaN(value.mean().mean()))
                    .map(value -> new Field(
                            across.values().indexOf(Dimension.at(value.treatment(), x)),
                            up.values().indexOf(Dimension.at(value.treatment(), y)),
                            value.mean().mean(),
                            value.mean().halfWidth(),
                            value.remark()))
                    .toList();
            if (!fields.isEmpty()) {
                layers.add(new Layer(name, fields));
            }
        });
        return Optional.of(new SweepMap(
                        result.id(),
                        result.names(),
                        moreIsBetter,
                        page.metric,
                        x,
                        y,
                        across.labels(),
                        up.labels(),
                        page.held,
                        layers))
                .filter(map -> !layers.isEmpty() && map.columns.size() > 1 && map.rows.size() > 1);
    }

    /** Returns a title such as {@code Cost over loss and k}. */
    public String title() {
        return names.title() + " over " + x + " and " + y;
    }
}
