package egoist.sim.data;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Escapes text for CSV files that a user may open in a spreadsheet program. Such a program would evaluate a name like
 * {@code =A1+1} as a formula, so this class puts an apostrophe in front of it. Numbers are not escaped.
 */
public final class SpreadsheetText {
    private static final Pattern NUMBER = Pattern.compile("[+-]([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?");
    private static final String STARTS = "=+-@\t\r";

    private SpreadsheetText() {}

    /** Escapes the cells of a row. */
    public static List<String> of(List<String> cells) {
        List<String> escaped = new ArrayList<>(cells);
        escaped.replaceAll(SpreadsheetText::of);
        return escaped;
    }

    /** Escapes a cell. */
    public static String of(String text) {
        return isFormula(text) ? "'" + text : text;
    }

    /** Reverses {@link #of(String)}. Other cells are returned unchanged. */
    public static String read(String cell) {
        return cell.startsWith("'") && isFormula(cell) ? cell.substring(1) : cell;
    }

    /**
     * Returns whether a text must be escaped because it looks like a formula. Leading apostrophes are ignored in this
     * test, so that a text such as {@code '=A1} also gets an extra apostrophe and is restored exactly when read.
     */
    private static boolean isFormula(String text) {
        int start = 0;
        while (start < text.length() && text.charAt(start) == '\'') {
            start++;
        }
        return start + 1 < text.length()
                && STARTS.indexOf(text.charAt(start)) >= 0
                && !(start == 0 && NUMBER.matcher(text).matches());
    }
}
