package egoist.sim.report;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.protocol.annotation.Internal;
import egoist.sim.report.compare.internal.Verdict;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Formats the summary of a run for standard output.
 *
 * @hidden
 */
@Internal
public final class ResultTable {
    private ResultTable() {}

    /**
     * The output formats that {@code --format} selects.
     *
     * @hidden
     */
    @Internal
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

    /** Formats the rows. The text ends in a newline. */
    public static String of(List<Summary.Row> rows, Format format) {
        return of(rows, format, List.of());
    }

    /** Formats the rows with additional notes, which only {@link Format#TABLE} prints. */
    public static String of(List<Summary.Row> rows, Format format, List<String> notes) {
        return switch (format) {
            case TABLE ->
                TerminalTable.of(
                        rows,
                        Stream.concat(ResultNotes.of(rows).stream(), notes.stream())
                                .toList());
            case CSV -> csv(rows);
            case JSON -> json(rows);
            case MARKDOWN -> markdown(rows);
        };
    }

    static List<String> axes(List<Summary.Row> rows) {
        return rows.isEmpty()
                ? List.of()
                : List.copyOf(rows.get(0).point().values().keySet());
    }

    /** Returns the quantities that tables show, which are those with a column heading. */
    static List<ResultColumn> shown(List<Summary.Row> rows) {
        return Summary.columns(rows).stream()
                .filter(column -> !column.heading().isEmpty())
                .toList();
    }

    static String costHeader(List<Summary.Row> rows) {
        if (!rows.isEmpty() && rows.stream().allMatch(row -> Treatment.widerIsBetter(row.metric()))) {
            return "mean bandwidth";
        }
        return rows.stream().anyMatch(ResultNotes::isPenalised) ? "cost with penalty" : "mean cost";
    }

    static String withInterval(Interval figure, int decimals) {
        String mean = Numbers.fixed(figure.mean(), decimals);
        return Double.isNaN(figure.halfWidth()) ? mean : mean + " +-" + Numbers.fixed(figure.halfWidth(), decimals);
    }

    /** Returns the name of the row's metric, followed by its unit if it has one. */
    static String metric(Summary.Row row) {
        String unit = Treatment.unit(row.metric());
        return row.metric() + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    private static String markdown(List<Summary.Row> rows) {
        List<String> headers = new ArrayList<>(axes(rows));
        headers.addAll(
                List.of("metric", "n", "k", "policy", "seeds", costHeader(rows), "+-95 %", "ratio to BR", "+-95 %"));
        shown(rows).forEach(column -> headers.add(column.heading()));
        headers.addAll(List.of("paths only", "no path %", "links", "verdict on path cost"));
        StringBuilder text = new StringBuilder(MarkdownText.header(headers.toArray(String[]::new)));
        List<Verdict> verdicts = Verdict.of(rows, ResultColumn.COST);
        for (int i = 0; i < rows.size(); i++) {
            text.append(MarkdownText.row(cells(rows.get(i), verdicts.get(i))));
        }
        return text.toString();
    }

    private static String[] cells(Summary.Row row, Verdict verdict) {
        List<String> cells = new ArrayList<>(row.point().values().values());
        cells.addAll(List.of(
                metric(row),
                Integer.toString(row.peers()),
                Integer.toString(row.degree()),
                row.policy() + (verdict == Verdict.BEST ? " *" : ""),
                Integer.toString(row.cost().count()),
                Numbers.fixed(row.cost().mean(), 2),
                Numbers.fixed(row.cost().halfWidth(), 2),
                Numbers.fixed(row.ratio().mean(), 3),
                Numbers.fixed(row.ratio().halfWidth(), 3)));
        shown(List.of(row)).forEach(column -> cells.add(withInterval(row.figure(column), column.decimals())));
        cells.addAll(List.of(
                withInterval(row.figure(ResultColumn.PATH_COST), 2),
                Numbers.fixed(100 * row.value(ResultColumn.UNREACHABLE_SHARE), 3),
                Numbers.fixed(row.value(ResultColumn.DIRECTED_LINKS), 0),
                verdict.word()));
        return cells.toArray(String[]::new);
    }

    private static String csv(List<Summary.Row> rows) {
        StringWriter text = new StringWriter();
        try (CsvWriter writer =
                CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(text)) {
            ResultFiles.writeSummary(writer, axes(rows), rows);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return text.toString();
    }

    private static String json(List<Summary.Row> rows) {
        List<Map<String, Object>> list = new ArrayList<>();
        for (Summary.Row row : rows) {
            Map<String, Object> object = new LinkedHashMap<>();
            object.put("policy", row.policy());
            object.put("k", row.degree());
            object.put("n", row.peers());
            object.put("metric", row.metric());
            row.point().values().forEach(object::put);
            object.put("seeds", row.cost().count());
            put(object, "cost_mean", row.cost().mean());
            put(object, "cost_ci95", row.cost().halfWidth());
            put(object, "ratio_to_br", row.ratio().mean());
            put(object, "ratio_ci95", row.ratio().halfWidth());
            row.figures().forEach((column, value) -> put(object, column.summaryColumn(), value.mean()));
            row.figures().forEach((column, value) -> {
                if (column.isCompared()) {
                    put(object, column.intervalColumn(), value.halfWidth());
                }
            });
            list.add(object);
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("version", 1);
        document.put("summary", list);
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
    }

    private static void put(Map<String, Object> object, String key, double value) {
        object.put(key, Double.isNaN(value) ? null : new BigDecimal(Numbers.text(value)));
    }
}
