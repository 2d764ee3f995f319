package egoist.sim.report.text;

import egoist.sim.report.OutputTable;
import egoist.sim.report.Summary;
import egoist.sim.report.csv.ResultFiles;
import egoist.sim.result.ResultColumn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Formats the mean results of an experiment for scripts, as CSV or JSON. There is one row for each neighbour selection
 * policy and combination of parameters. People get a {@link egoist.sim.report.compare.RankingTable} instead.
 */
public final class ResultTable {
    private ResultTable() {}

    /**
     * The output formats that {@code --format} selects.
     */
    public enum Format {
        TABLE,
        CSV,
        JSON,
        MARKDOWN;

        /** Returns the name used on the command line, such as {@code markdown}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Formats the rows as in {@code summary.csv}. */
    public static String csv(List<Summary.Row> rows) {
        return ResultFiles.summary(axes(rows), rows);
    }

    private static List<String> axes(List<Summary.Row> rows) {
        return rows.isEmpty()
                ? List.of()
                : List.copyOf(rows.get(0).point().values().keySet());
    }

    /** Formats the rows as a JSON document that also has the given fields. */
    public static String json(List<Summary.Row> rows, Map<String, Object> fields) {
        OutputTable<Summary.Row> table = new OutputTable<>(rows);
        table.addTreatment(Summary.Row::treatment);
        table.addAxes(axes(rows), Summary.Row::point);
        ResultFiles.addCosts(table);
        Summary.columns(rows).forEach(column -> table.add(column.summaryColumn(), row -> row.value(column)));
        Summary.columns(rows).stream()
                .filter(ResultColumn::isCompared)
                .forEach(column -> table.add(
                        column.intervalColumn(), row -> row.figure(column).halfWidth()));
        Map<String, Object> document = new LinkedHashMap<>(Map.of("summary", table.objects()));
        document.putAll(fields);
        return OutputTable.json(document);
    }
}
