package egoist.sim.data;

import java.util.Locale;
import java.util.Set;

/**
 * Recognizes the texts that mean "not measured" in a data file, such as {@code NaN}, {@code n/a}, {@code timeout} or an
 * empty field. Negative numbers also mean "not measured", but callers check for those themselves.
 */
public final class MissingValues {
    private static final Set<String> WORDS = Set.of(
            "",
            "nan",
            "na",
            "n/a",
            "#n/a",
            "n.a.",
            "<na>",
            "null",
            "none",
            "nil",
            "-",
            "--",
            "---",
            "\u2013",
            "\u2014",
            "*",
            "?",
            ".",
            "inf",
            "+inf",
            "infinity",
            "+infinity",
            "\u221e",
            "-inf",
            "-infinity",
            "timeout",
            "unreachable",
            "missing",
            "#div/0!",
            "#value!",
            "#ref!",
            "#num!",
            "#name?",
            "#null!",
            "#nv",
            "-nan",
            "-nan(ind)",
            "\\n");

    private MissingValues() {}

    /** Returns whether a line that starts with {@code #} is a comment rather than a spreadsheet's error value such as {@code #N/A}. */
    static boolean isComment(String line) {
        return line.startsWith("#")
                && WORDS.stream()
                        .noneMatch(word -> word.startsWith("#") && line.regionMatches(true, 0, word, 0, word.length()));
    }

    public static boolean contains(String cell) {
        return cell.length() <= 12 && WORDS.contains(cell.toLowerCase(Locale.ROOT));
    }
}
