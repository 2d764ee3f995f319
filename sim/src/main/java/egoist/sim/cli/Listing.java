package egoist.sim.cli;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.cli.Columns;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.report.MarkdownText;
import egoist.sim.report.ResultTable;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * A table of strings that can be printed in every output format.
 *
 * @param title the key of the list in JSON, for example {@code policies}
 * @param columns the column names
 */
record Listing(String title, List<String> columns, List<List<String>> rows) {
    Listing {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /**
     * Formats the rows as text that ends in a newline. For the format {@code TABLE}, returns {@code table} unchanged.
     */
    String as(ResultTable.Format format, String table) {
        return switch (format) {
            case TABLE -> table;
            case CSV -> csv();
            case JSON -> json();
            case MARKDOWN -> markdown();
        };
    }

    /** Formats the rows in aligned columns, without a header. */
    String aligned(int width) {
        Columns text = new Columns(columns.toArray(String[]::new));
        rows.forEach(row -> text.row(row.toArray(String[]::new)));
        return text.lines(width, 1).stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private String csv() {
        StringWriter text = new StringWriter();
        try (CsvWriter writer =
                CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(text)) {
            writer.writeRecord(columns);
            rows.forEach(row -> writer.writeRecord(SpreadsheetText.of(row)));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return text.toString();
    }

    private String json() {
        List<Map<String, String>> list = new ArrayList<>();
        for (List<String> row : rows) {
            Map<String, String> object = new LinkedHashMap<>();
            for (int i = 0; i < columns.size(); i++) {
                object.put(columns.get(i), row.get(i));
            }
            list.add(object);
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("version", 1);
        document.put(title, list);
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
    }

    private String markdown() {
        StringBuilder text = new StringBuilder(MarkdownText.header(columns.toArray(String[]::new)));
        rows.forEach(row -> text.append(MarkdownText.row(row.toArray(String[]::new))));
        return text.toString();
    }
}
