package egoist.sim.report;

import egoist.protocol.annotation.Internal;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Writes Markdown tables. Backslashes, vertical bars and {@code <} are escaped, so that users' text cannot end a cell
 * or insert HTML.
 *
 * @hidden
 */
@Internal
public final class MarkdownText {
    private MarkdownText() {}

    /** Returns the header row of a table and the delimiter row below it, ending in a newline. */
    public static String header(String... names) {
        return row(names) + "|" + " --- |".repeat(names.length) + "\n";
    }

    /** Returns one table row, ending in a newline. */
    public static String row(String... cells) {
        return Arrays.stream(cells)
                .map(cell -> cell.replace("\\", "\\\\").replace("|", "\\|").replace("<", "&lt;"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
