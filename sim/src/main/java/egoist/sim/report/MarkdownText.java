package egoist.sim.report;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Rows of tables in Markdown: a bar in a name of the user ends no cell, and nothing in it is markup. */
public final class MarkdownText {
    private MarkdownText() {}

    /** A row and its line end. */
    public static String row(String... cells) {
        return Arrays.stream(cells)
                .map(cell -> cell.replace("\\", "\\\\").replace("|", "\\|").replace("<", "&lt;"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
