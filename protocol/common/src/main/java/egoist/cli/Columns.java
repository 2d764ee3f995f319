package egoist.cli;

import egoist.protocol.annotation.Internal;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A plain-text table whose columns are at least two spaces apart, so that other programs can split it.
 *
 * @hidden
 */
@Internal
public final class Columns {
    private final String[] titles;
    private final List<String[]> rows = new ArrayList<>();

    /** @param titles a title that starts with {@code >} aligns its column to the right */
    public Columns(String... titles) {
        this.titles = titles.clone();
    }

    /** Adds a row. */
    public void row(String... cells) {
        rows.add(cells.clone());
    }

    /** Prints the titles and then one line for each row. */
    public void print(PrintWriter out) {
        String[] head = new String[titles.length];
        Arrays.setAll(head, this::title);
        rows.add(0, head);
        lines().forEach(out::println);
        rows.remove(0);
    }

    /** Returns one line for each row, without the titles. */
    public List<String> lines() {
        int[] widths = new int[titles.length];
        for (String[] row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row[i].codePointCount(0, row[i].length()));
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private String title(int column) {
        return titles[column].startsWith(">") ? titles[column].substring(1) : titles[column];
    }

    private String line(String[] cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.length; i++) {
            String blanks = " ".repeat(widths[i] - cells[i].codePointCount(0, cells[i].length()));
            line.append(i == 0 ? "" : "  ");
            line.append(titles[i].startsWith(">") ? blanks + cells[i] : cells[i] + blanks);
        }
        return line.toString().stripTrailing();
    }
}
