package egoist.sim.report.text;

import egoist.cli.Terminal;
import egoist.sim.report.Decimals;
import egoist.sim.report.Interval;
import egoist.sim.report.OutputTable;
import egoist.sim.report.compare.ModeSummary;
import egoist.sim.report.compare.ModeSummary.Row;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows the results of a scenario side by side for each mode in which it was run, for example as a simulation and over
 * real sockets. It formats them as a table for people, and writes them to {@value #FILE}.
 */
public final class ModeTables {
    public static final String FILE = "modes.csv";

    private static final int RATIO_DECIMALS = 3;

    private ModeTables() {}

    /** Returns the table in a format for people, ending in a newline; empty for other formats and for one mode. */
    public static String of(ModeSummary summary, ResultTable.Format format, int columns) {
        List<Row> rows = summary.main();
        if (rows.isEmpty()) {
            return "";
        }
        OutputTable<Row> table = new OutputTable<>(rows);
        table.addLeft("figure", ModeTables::title);
        table.varyingSettings(Row::treatment).forEach(table::addLeft);
        table.addLeft("policy", row -> row.treatment().policy());
        table.endKeys();
        Map<String, Integer> decimals = decimals(rows);
        summary.modes()
                .forEach(mode -> table.add(
                        mode, row -> OutputTable.styled(row.value(mode), decimals.getOrDefault(title(row), 0))));
        String ratio = summary.numerator() + " / " + summary.denominator();
        table.add(ratio, row -> OutputTable.styled(row.ratio(), RATIO_DECIMALS));
        return switch (format) {
            case TABLE ->
                table.terminal(columns)
                        + Terminal.fitted(
                                ratio + ": the ratio in the same network, seed by seed; " + FILE
                                        + " has every result and measure\n",
                                columns,
                                2);
            case MARKDOWN -> "\n" + table.markdown();
            case CSV, JSON -> "";
        };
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

    /** Returns the name of a row's result, with its unit. */
    public static String title(Row row) {
        String metric = row.treatment().metric();
        if (row.figure().equals(ResultColumn.BITS.name())) {
            return "control bit/s per peer";
        }
        return ResultColumn.ALL.stream()
                .filter(column ->
                        column.name().equals(row.figure()) && !column.title().isEmpty())
                .findFirst()
                .map(column -> title(column, Outcomes.unit(column, metric)))
                .orElse(row.figure());
    }

    private static String title(ResultColumn figure, String unit) {
        return figure.unit().isEmpty()
                ? figure.title()
                : Outcomes.describe(figure.name()).title() + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    /** Writes {@value #FILE} if there are several modes, and otherwise removes that of an earlier run. */
    public static void write(Path directory, ModeSummary summary) throws IOException {
        Path file = directory.resolve(FILE);
        if (summary.rows().isEmpty()) {
            Files.deleteIfExists(file);
            return;
        }
        OutputTable<Row> table = new OutputTable<>(summary.rows());
        table.addTreatment(Row::treatment);
        table.add("figure", Row::figure);
        Mode.names().forEach(mode -> table.addInterval(mode + "_mean", mode + "_ci95", row -> row.value(mode)));
        table.add("ratio_of", row -> summary.numerator());
        table.add("ratio_to", row -> summary.denominator());
        table.add("pairs", row -> row.ratio().count());
        table.addInterval("ratio", "ratio_ci95", Row::ratio);
        table.addAxes(
                summary.rows().get(0).treatment().point().values().keySet(),
                row -> row.treatment().point());
        Files.writeString(file, table.csv());
    }
}
