package egoist.sim.report.internal;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.report.Decimals;
import egoist.sim.report.Interval;
import egoist.sim.report.MarkdownText;
import egoist.sim.report.Numbers;
import egoist.sim.report.ResultTable;
import egoist.sim.report.results.Treatment;
import egoist.sim.report.results.internal.ModeSummary;
import egoist.sim.report.results.internal.ModeSummary.Row;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Shows the modes of a run side by side: as a table for people, and in the file {@value #FILE}. */
public final class ModeTables {
    public static final String FILE = "modes.csv";

    private static final int RATIO_DECIMALS = 3;

    private ModeTables() {}

    /** Returns the table in a format for people, ending in a newline; empty for other formats and for one mode. */
    public static String of(ModeSummary summary, ResultTable.Format format) {
        List<Row> rows = summary.main();
        if (rows.isEmpty()) {
            return "";
        }
        Map<String, Function<Row, String>> columns = columns(summary, rows);
        String[] headers = columns.keySet().toArray(String[]::new);
        String[][] cells = rows.stream()
                .map(row ->
                        columns.values().stream().map(cell -> cell.apply(row)).toArray(String[]::new))
                .toArray(String[][]::new);
        return switch (format) {
            case TABLE ->
                "\n" + terminal(headers, cells, summary.modes().size() + 1) + "\n" + ratioName(summary)
                        + ": the ratio in the same network, seed by seed; " + FILE + " has every figure and measure\n";
            case MARKDOWN ->
                "\n" + MarkdownText.header(headers)
                        + String.join(
                                "",
                                List.of(cells).stream().map(MarkdownText::row).toList());
            case CSV, JSON -> "";
        };
    }

    private static String terminal(String[] headers, String[][] cells, int numbers) {
        Column[] columns = IntStream.range(0, headers.length)
                .mapToObj(i -> new Column()
                        .header(headers[i])
                        .headerAlign(HorizontalAlign.CENTER)
                        .dataAlign(i < headers.length - numbers ? HorizontalAlign.LEFT : HorizontalAlign.RIGHT))
                .toArray(Column[]::new);
        return AsciiTable.getTable(AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS, columns, cells);
    }

    public static String ratioName(ModeSummary summary) {
        return summary.numerator() + " / " + summary.denominator();
    }

    private static Map<String, Function<Row, String>> columns(ModeSummary summary, List<Row> rows) {
        Map<String, Function<Row, String>> columns = new LinkedHashMap<>();
        rows.get(0).treatment().point().values().keySet().forEach(axis -> columns.put(axis, row -> at(row, axis)));
        columns.put("metric", row -> row.treatment().metric());
        columns.put("n", row -> Integer.toString(row.treatment().peers()));
        columns.put("k", row -> Integer.toString(row.treatment().degree()));
        columns.values().removeIf(cell -> rows.stream().map(cell).distinct().count() == 1);
        Map<String, Function<Row, String>> all = new LinkedHashMap<>();
        all.put("figure", ModeTables::title);
        all.putAll(columns);
        all.put("policy", row -> row.treatment().policy());
        Map<String, Integer> decimals = decimals(rows);
        for (String mode : summary.modes()) {
            all.put(mode, row -> text(row.value(mode), decimals.getOrDefault(title(row), 0)));
        }
        all.put(ratioName(summary), row -> text(row.ratio(), RATIO_DECIMALS));
        return all;
    }

    /** Returns the number of decimals for each {@link #title}. */
    public static Map<String, Integer> decimals(List<Row> rows) {
        Map<String, List<Interval>> values = new LinkedHashMap<>();
        rows.forEach(row -> values.computeIfAbsent(title(row), title -> new ArrayList<>())
                .addAll(row.values().values()));
        Map<String, Integer> decimals = new LinkedHashMap<>();
        values.forEach((title, intervals) ->
                decimals.put(title, Math.max(Decimals.of(intervals), Decimals.of(meansOf(intervals)))));
        return decimals;
    }

    /** Modes differ by much less than seeds do, so wide intervals must not hide the digits of the means. */
    private static List<Interval> meansOf(List<Interval> intervals) {
        return intervals.stream().map(each -> Interval.of(each.mean())).toList();
    }

    /** Returns the name of a row's figure, with its unit. */
    public static String title(Row row) {
        String metric = row.treatment().metric();
        if (row.figure().equals(ResultColumn.BITS.name())) {
            return "control bit/s per peer";
        }
        return ResultColumn.ALL.stream()
                .filter(column ->
                        column.name().equals(row.figure()) && !column.title().isEmpty())
                .findFirst()
                .map(column -> column.unit().equals("metric")
                                && !Treatment.unit(metric).isEmpty()
                        ? column.title() + " (" + Treatment.unit(metric) + ")"
                        : metric.equals("delay")
                                ? column.title()
                                : column.title().replace(" (1/ms)", ""))
                .orElse(row.figure());
    }

    private static String text(Interval value, int decimals) {
        String mean = Numbers.fixed(value.mean(), decimals);
        return Double.isNaN(value.halfWidth()) ? mean : mean + " +-" + Numbers.fixed(value.halfWidth(), decimals);
    }

    private static String at(Row row, String axis) {
        return row.treatment().point().values().getOrDefault(axis, "");
    }

    /** Writes {@value #FILE} if there are several modes, and otherwise removes that of an earlier run. */
    public static void write(Path directory, ModeSummary summary) throws IOException {
        Path file = directory.resolve(FILE);
        if (summary.rows().isEmpty()) {
            Files.deleteIfExists(file);
            return;
        }
        List<String> axes =
                List.copyOf(summary.rows().get(0).treatment().point().values().keySet());
        List<String> header = new ArrayList<>(List.of("policy", "k", "n", "metric", "figure"));
        Mode.names().forEach(mode -> header.addAll(List.of(mode + "_mean", mode + "_ci95")));
        header.addAll(List.of("ratio_of", "ratio_to", "pairs", "ratio", "ratio_ci95"));
        header.addAll(axes);
        try (CsvWriter out = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(file)) {
            out.writeRecord(SpreadsheetText.of(header));
            summary.rows().forEach(row -> out.writeRecord(SpreadsheetText.of(fields(summary, row, axes))));
        }
    }

    private static List<String> fields(ModeSummary summary, Row row, List<String> axes) {
        Treatment of = row.treatment();
        List<String> fields = new ArrayList<>(List.of(
                of.policy(), Integer.toString(of.degree()), Integer.toString(of.peers()), of.metric(), row.figure()));
        Mode.names().forEach(mode -> fields.addAll(numbers(row.value(mode))));
        fields.addAll(List.of(
                summary.numerator(),
                summary.denominator(),
                Integer.toString(row.ratio().count())));
        fields.addAll(numbers(row.ratio()));
        axes.forEach(axis -> fields.add(at(row, axis)));
        return fields;
    }

    private static List<String> numbers(Interval value) {
        return List.of(Numbers.text(value.mean()), Numbers.text(value.halfWidth()));
    }
}
