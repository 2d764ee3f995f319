package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The cost of each policy, or its ratio to best response, over two of the dimensions a run varies: the axes of a sweep, n and k.
 * The other dimensions are held. The numbers of all heat maps, on the page and as pictures.
 *
 * @param value {@code cost} or {@code ratio}
 * @param columns values of the dimension {@code x}, {@code rows} those of {@code y}
 * @param held the values of the other dimensions that vary, in their order
 * @param penalty whether the costs include the penalty for pairs without a path
 */
public record SweepMap(
        String value,
        String metric,
        String x,
        String y,
        List<String> columns,
        List<String> rows,
        Map<String, String> held,
        List<Layer> layers,
        boolean penalty) {
    /** A map of costs that include no penalty. */
    public SweepMap(
            String value,
            String metric,
            String x,
            String y,
            List<String> columns,
            List<String> rows,
            Map<String, String> held,
            List<Layer> layers) {
        this(value, metric, x, y, columns, rows, held, layers, false);
    }

    /** The fields of one policy. */
    public record Layer(String policy, List<Field> fields) {}

    /**
     * A mean over the seeds in a column and a row, both counted from 0.
     *
     * @param half half width of its 95 % confidence interval, NaN where there is none
     */
    public record Field(int column, int row, double value, double half) {}

    private record Page(String metric, Map<String, String> held) {}

    /** The figures a map can show. */
    private enum Value {
        RATIO,
        COST;

        Interval of(Summary.Row row) {
            return this == RATIO ? row.ratio() : row.cost();
        }
    }

    public SweepMap {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
        held = Collections.unmodifiableMap(new LinkedHashMap<>(held));
        layers = List.copyOf(layers);
    }

    /** The names of what a run varies: its axes, then n and k. */
    public static List<String> dimensions(List<Summary.Row> rows) {
        return Dimension.of(rows).stream().map(Dimension::name).toList();
    }

    /** Where a row is on a dimension. */
    public static String at(Summary.Row row, String dimension) {
        return Dimension.at(row, dimension);
    }

    /** All maps over two dimensions; ratios before costs. */
    public static List<SweepMap> of(List<Summary.Row> rows, String x, String y) {
        List<String> others = dimensions(rows).stream()
                .filter(name -> !name.equals(x) && !name.equals(y))
                .toList();
        List<SweepMap> maps = new ArrayList<>();
        for (Map.Entry<Page, List<Summary.Row>> page :
                Figures.groups(rows, row -> page(row, others)).entrySet()) {
            for (Value value : Value.values()) {
                SweepMap map = map(value, page.getKey(), page.getValue(), x, y);
                if (!map.layers.isEmpty() && map.columns.size() > 1 && map.rows.size() > 1) {
                    maps.add(map);
                }
            }
        }
        return maps;
    }

    private static Page page(Summary.Row row, List<String> others) {
        Map<String, String> held = new LinkedHashMap<>();
        others.forEach(name -> held.put(name, Dimension.at(row, name)));
        return new Page(row.metric(), held);
    }

    private static SweepMap map(Value value, Page page, List<Summary.Row> rows, String x, String y) {
        Dimension across = Dimension.of(rows, x);
        Dimension up = Dimension.of(rows, y);
        List<Layer> layers = new ArrayList<>();
        for (Map.Entry<String, List<Summary.Row>> policy :
                Figures.groups(rows, Summary.Row::policy).entrySet()) {
            List<Field> fields = policy.getValue().stream()
                    .filter(row -> !Double.isNaN(value.of(row).mean()))
                    .map(row -> new Field(
                            across.values().indexOf(Dimension.at(row, x)),
                            up.values().indexOf(Dimension.at(row, y)),
                            value.of(row).mean(),
                            value.of(row).halfWidth()))
                    .toList();
            if (!fields.isEmpty()) {
                layers.add(new Layer(policy.getKey(), fields));
            }
        }
        return new SweepMap(
                value == Value.RATIO ? "ratio" : "cost",
                page.metric,
                x,
                y,
                across.labels(),
                up.labels(),
                page.held,
                layers,
                Figures.hasPenalty(rows));
    }

    /** {@code Mean cost (ms) over loss and k}. */
    public String title() {
        return (value.equals("ratio") ? "Ratio to best response" : label()) + " over " + x + " and " + y;
    }

    /** What the numbers are: {@code mean cost (ms)}, or a ratio, which has no unit. */
    public String label() {
        String including = penalty ? " including penalty" : "";
        return value.equals("ratio")
                ? "ratio to best response" + including
                : Figures.withUnit("Mean " + Figures.quantity(metric).toLowerCase(Locale.ROOT) + including, metric);
    }
}
