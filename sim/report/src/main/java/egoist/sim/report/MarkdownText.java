package egoist.sim.report;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Writes Markdown tables. Backslashes, vertical bars and {@code <} are escaped, so that users' text cannot end a cell
 * or insert HTML.
 */
final class MarkdownText {
    private MarkdownText() {}

    /** Returns the header row of a table and the delimiter row below it, ending in a newline. */
    static String header(String... names) {
        return row(names) + "|" + " --- |".repeat(names.length) + "\n";
    }

    /** Returns one table row, ending in a newline. */
    static String row(String... cells) {
        return Arrays.stream(cells)
                .map(cell -> cell.replace("\\", "\\\\").replace("|", "\\|").replace("<", "&lt;"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
