package egoist.sim.report;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.cli.Columns;
import egoist.cli.Terminal;
import egoist.io.TextWidth;
import egoist.sim.data.AxisColumns;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.result.NumberStyle;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A table that can be printed for a terminal, or as Markdown, CSV or JSON. The caller passes one object for each row,
 * and defines each column as a function of that object. The function returns a text, a whole number, a boolean or a
 * double, where NaN means that the value does not apply.
 */
public final class OutputTable<T> {
    private record Field<T>(String heading, boolean alignedRight, Function<T, ?> cell) {}

    private final List<T> rows;
    private final List<Field<T>> fields = new ArrayList<>();

    private final List<Integer> axisPositions = new ArrayList<>();

    private int keys = 1;

    public OutputTable(List<T> rows) {
        this.rows = rows;
    }

    /** Adds a column that a terminal aligns to the right. */
    public void add(String heading, Function<T, ?> cell) {
        fields.add(new Field<>(heading, true, cell));
    }

    public void addLeft(String heading, Function<T, ?> cell) {
        fields.add(new Field<>(heading, false, cell));
    }

    /** Returns the columns of the swept settings, the metric, n and k in which the rows differ. */
    public Map<String, Function<T, ?>> varyingSettings(Function<T, Treatment> treatment) {
        Map<String, Function<T, ?>> columns = new LinkedHashMap<>();
        for (String axis : treatment.apply(rows.get(0)).point().values().keySet()) {
            columns.put(axis, row -> treatment.apply(row).point().values().getOrDefault(axis, ""));
        }
        columns.put("metric", treatment.andThen(Treatment::metric));
        columns.put("n", treatment.andThen(Treatment::peers));
        columns.put("k", treatment.andThen(Treatment::degree));
        columns.values().removeIf(cell -> rows.stream().map(cell).distinct().count() == 1);
        return columns;
    }

    /** Adds the columns with which the summaries of a results folder begin. */
    public void addTreatment(Function<T, Treatment> treatment) {
        add("policy", treatment.andThen(Treatment::policy));
        add("k", treatment.andThen(Treatment::degree));
        add("n", treatment.andThen(Treatment::peers));
        add("metric", treatment.andThen(Treatment::metric));
    }

    /** Adds a column for each of the given axes of the sweep. */
    public void addAxes(Collection<String> axes, Function<T, Point> point) {
        for (String axis : axes) {
            axisPositions.add(fields.size());
            add(axis, row -> point.apply(row).values().getOrDefault(axis, ""));
        }
    }

    /** Adds a column for a mean and one for half its confidence interval. */
    public void addInterval(String mean, String halfWidth, Function<T, Interval> value) {
        add(mean, value.andThen(Interval::mean));
        add(halfWidth, value.andThen(Interval::halfWidth));
    }

    /** Returns the decimals of a cost: two, or more if three significant digits need them. */
    public static int costDecimals(Interval cost) {
        return Math.abs(cost.mean()) < 1 ? Math.max(2, NumberStyle.decimals(cost.mean(), 3)) : 2;
    }

    /** Formats a cost with its confidence interval. */
    public static String cost(Interval cost) {
        return styled(cost, costDecimals(cost));
    }

    /** Formats a mean of any size, such as a cost or a ratio, with its confidence interval. */
    public static String styled(Interval value, int decimals) {
        return new NumberStyle(decimals).text(value.mean(), value.halfWidth());
    }

    /** Formats a mean that may round to 0, such as a count, with its confidence interval. */
    public static String text(Interval value, int decimals) {
        String mean = NumberText.fixed(value.mean(), decimals);
        return Double.isNaN(value.halfWidth()) ? mean : mean + " +-" + NumberText.fixed(value.halfWidth(), decimals);
    }

    public List<String> headings() {
        return fields.stream().map(Field::heading).toList();
    }

    /** Returns the headings for programs, which select columns by name. */
    private List<String> names() {
        List<String> names = new ArrayList<>(headings());
        for (int axis : axisPositions) {
            if (Collections.frequency(names, names.get(axis)) > 1) {
                names.set(axis, AxisColumns.renamed(names.get(axis), names));
            }
        }
        return names;
    }

    public List<String> cells(T row) {
        return fields.stream()
                .map(field -> field.cell.apply(row))
                .map(cell -> cell instanceof Double number ? NumberText.text(number) : String.valueOf(cell))
                .toList();
    }

    /** Declares that the columns so far identify a row. */
    public void endKeys() {
        keys = fields.size();
    }

    /** Returns the table for a terminal of some width, or for a pipe. It ends in a newline like the other formats. */
    public String terminal(int columns) {
        // A second line of headings is easier to read than a table in two parts.
        boolean stacked = !fitsOneLineOfHeadings(columns) && fits(columns);
        return String.join(
                        "\n",
                        plain(stacked ? headingsInTwoLines() : List.of(headings()))
                                .lines(columns, keys)) + "\n";
    }

    public boolean fitsOneLineOfHeadings(int columns) {
        return columns == Terminal.NONE || fits(plain(List.of(headings())).lines(), columns);
    }

    /** Returns whether {@link #terminal} prints the table in one part. */
    public boolean fits(int columns) {
        return columns == Terminal.NONE || fits(plain(headingsInTwoLines()).lines(), columns);
    }

    private static boolean fits(List<String> lines, int columns) {
        return lines.stream().allMatch(line -> TextWidth.of(line) <= columns);
    }

    private Columns plain(List<List<String>> head) {
        Columns plain = new Columns(
                fields.stream().map(field -> field.alignedRight ? ">" : "").toArray(String[]::new));
        head.forEach(line -> plain.row(line.toArray(String[]::new)));
        rows.forEach(row -> plain.row(cells(row).toArray(String[]::new)));
        return plain;
    }

    /** Breaks each heading before its last word, which is usually its unit. One of over three words is broken after the second. */
    private List<List<String>> headingsInTwoLines() {
        List<String> upper = new ArrayList<>();
        List<String> lower = new ArrayList<>();
        for (String heading : headings()) {
            int words = heading.split(" ", -1).length;
            int end = words > 3
                    ? heading.indexOf(' ', heading.indexOf(' ') + 1)
                    : words > 1 ? heading.lastIndexOf(' ') : heading.length();
            upper.add(heading.substring(0, end));
            lower.add(heading.substring(end).strip());
        }
        return List.of(upper, lower);
    }

    public String markdown() {
        return MarkdownText.header(headings().toArray(String[]::new))
                + rows.stream()
                        .map(row -> MarkdownText.row(cells(row).toArray(String[]::new)))
                        .collect(Collectors.joining());
    }

    public String csv() {
        StringWriter text = new StringWriter();
        try (CsvWriter out = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(text)) {
            out.writeRecord(SpreadsheetText.of(names()));
            rows.forEach(row -> out.writeRecord(SpreadsheetText.of(cells(row))));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return text.toString();
    }

    /** Returns each row as an object for {@link #json}. */
    public List<Map<String, @Nullable Object>> objects() {
        List<Map<String, @Nullable Object>> objects = new ArrayList<>();
        List<String> names = names();
        for (T row : rows) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            for (int i = 0; i < fields.size(); i++) {
                Object cell = fields.get(i).cell.apply(row);
                object.put(names.get(i), cell instanceof Double number ? decimal(number) : cell);
            }
            objects.add(object);
        }
        return objects;
    }

    /** Returns a number for JSON, with the digits of the result files; null unless it is finite. */
    public static @Nullable BigDecimal decimal(double number) {
        return Double.isFinite(number) ? new BigDecimal(NumberText.text(number)) : null;
    }

    /** Returns a JSON document of version 1 with the given fields. */
    public static String json(Map<String, Object> fields) {
        Map<String, Object> document = new LinkedHashMap<>(Map.of("version", 1));
        document.putAll(fields);
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
    }
}
