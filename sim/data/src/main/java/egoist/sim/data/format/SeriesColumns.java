package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.Table;
import egoist.sim.data.TableBuilder;
import egoist.sim.data.ValueScale;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts a table with one column for each time series, as Grafana exports it, to a table with one row for each
 * measurement. The first column, which holds the time, is ignored. Every other heading must name a sender and a
 * receiver, either with Prometheus labels ({@code rtt_seconds{source="a",target="b"}}) or with an arrow ({@code a ->
 * b}).
 */
final class SeriesColumns {
    private static final Pattern ARROW = Pattern.compile("\\s*(?:->|=>|\u2192)\\s*");

    private SeriesColumns() {}

    static boolean isIn(DataFile file) {
        String beginning = file.beginning();
        if (!(beginning.contains("{") || beginning.contains(">") || beginning.contains("\u2192"))) {
            return false;
        }
        try (Table table = new Table(file)) {
            return !series(table.next()).isEmpty();
        }
    }

    /**
     * Returns the labels, such as source and target, in the heading of each column after the first. The list is empty
     * if one of these headings does not describe a time series.
     */
    private static List<Map<String, String>> series(Table.@Nullable Row header) {
        List<Map<String, String>> series = new ArrayList<>();
        for (int column = 1; header != null && column < header.size(); column++) {
            String[] ends = ARROW.split(header.text(column), -1);
            Map<String, String> labels = PrometheusFormat.labels(header.text(column));
            if (labels.size() < 2 && ends.length == 2) {
                labels.put("from", ends[0]);
                labels.put("to", ends[1]);
            }
            if (labels.size() < 2) {
                return List.of();
            }
            series.add(labels);
        }
        return series;
    }

    static DataFile toRows(DataFile file) {
        TableBuilder rows = new TableBuilder(file);
        try (Table table = new Table(file)) {
            List<Map<String, String>> series = series(table.next());
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                for (int column = 1; column <= series.size(); column++) {
                    if (!row.text(column).isEmpty()) {
                        Map<String, String> cells = new LinkedHashMap<>(series.get(column - 1));
                        cells.put(
                                "value",
                                ValueScale.normalize(
                                        row.text(column), file.dialect().decimal()));
                        rows.add(cells);
                    }
                }
            }
        }
        return rows.build();
    }
}
