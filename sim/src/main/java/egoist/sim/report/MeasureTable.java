package egoist.sim.report;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import egoist.protocol.annotation.Internal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Formats the measurements other than costs as a terminal table. Measures with many values, such as distributions,
 * appear only in the CSV files.
 *
 * @hidden
 */
@Internal
public final class MeasureTable {
    private static final int COLUMNS = 8;
    private static final int DIGITS = 4;
    private static final int MAX_DECIMALS = 6;

    private MeasureTable() {}

    /** Returns the table, ending in a newline, or an empty string if there is nothing to show. */
    public static String of(List<MeasureSummary.Row> rows) {
        List<MeasureSummary.Row> shown = rows.stream()
                .filter(row -> row.at().isEmpty() && row.value().count() > 0)
                .toList();
        Map<String, Double> greatest = new HashMap<>();
        shown.forEach(row -> greatest.merge(row.measure(), Math.abs(row.value().mean()), Math::max));
        String[][] data = shown.stream()
                .map(row -> cells(row, decimals(greatest.getOrDefault(row.measure(), 0.0))))
                .toArray(String[][]::new);
        if (data.length == 0) {
            return "";
        }
        String[] headers = {"measure", "n", "k", "policy", "mean", "+-95 %", "ratio to BR", "+-95 %"};
        Column[] columns = new Column[COLUMNS];
        for (int i = 0; i < COLUMNS; i++) {
            columns[i] = new Column()
                    .header(headers[i])
                    .headerAlign(HorizontalAlign.CENTER)
                    .dataAlign(i == 0 || i == 3 ? HorizontalAlign.LEFT : HorizontalAlign.RIGHT);
        }
        return AsciiTable.getTable(AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS, columns, data) + "\n";
    }

    /** Returns the number of decimals that gives the largest mean of a measure four significant digits. */
    private static int decimals(double greatest) {
        int before = greatest == 0 ? 0 : (int) Math.floor(Math.log10(greatest));
        return Math.max(0, Math.min(MAX_DECIMALS, DIGITS - 1 - before));
    }

    private static String[] cells(MeasureSummary.Row row, int decimals) {
        return new String[] {
            row.measure(),
            Integer.toString(row.peers()),
            Integer.toString(row.degree()),
            row.policy()
                    + (row.point().values().isEmpty() ? "" : " (" + row.point() + ")")
                    + (row.value().count() < row.seeds()
                            ? " (" + row.value().count() + " of " + row.seeds() + " seeds)"
                            : ""),
            Numbers.fixed(row.value().mean(), decimals),
            Numbers.fixed(row.value().halfWidth(), decimals),
            Numbers.fixed(row.ratio().mean(), 3),
            Numbers.fixed(row.ratio().halfWidth(), 3)
        };
    }
}
