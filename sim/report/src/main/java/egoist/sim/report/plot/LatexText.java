package egoist.sim.report.plot;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Converts any text to ASCII that pdfLaTeX can typeset without packages. Characters that LaTeX's default fonts lack,
 * such as Cyrillic or Chinese ones, are written as code points like {@code <U+4E2D>}.
 */
final class LatexText {
    /**
     * LaTeX commands for the Greek letters from alpha to omega. Letters without a command use the Latin letter of the
     * same shape.
     */
    private static final List<String> GREEK = List.of(
            ("\\alpha \\beta \\gamma \\delta \\epsilon \\zeta \\eta \\theta \\iota \\kappa \\lambda \\mu \\nu \\xi o"
                            + " \\pi \\rho \\varsigma \\sigma \\tau \\upsilon \\phi \\chi \\psi \\omega")
                    .split(" "));

    private static final List<String> GREEK_CAPITALS = List.of(
            ("A B \\Gamma \\Delta E Z H \\Theta I K \\Lambda M N \\Xi O \\Pi P \\Sigma \\Sigma T \\Upsilon \\Phi X"
                            + " \\Psi \\Omega")
                    .split(" "));

    /** LaTeX's accent command for each combining mark from U+0300 on; a space if there is none. */
    private static final String ACCENTS = "`'^~= u.\" rHv";

    private static final char CEDILLA = 0x327;

    private static final Map<String, String> COMMANDS = commands();

    private LatexText() {}

    private static Map<String, String> commands() {
        Map<String, String> commands = new HashMap<>();
        "{}$&#%_".chars().mapToObj(Character::toString).forEach(each -> commands.put(each, "\\" + each));
        String text = "\\textbackslash ^textasciicircum ~textasciitilde <textless >textgreater |textbar ßss æae ÆAE œoe"
                + " ŒOE øo ØO łl ŁL ıi –textendash —textemdash ‘textquoteleft ’textquoteright “textquotedblleft"
                + " ”textquotedblright …dots";
        for (String entry : text.split(" ", -1)) {
            commands.put(entry.substring(0, 1), "\\" + entry.substring(1) + "{}");
        }
        for (String entry : "µmu ±pm ×times ·cdot ≤le ≥ge ≠ne ≈approx ∞infty →to ←gets".split(" ", -1)) {
            commands.put(entry.substring(0, 1), "$\\" + entry.substring(1) + "$");
        }
        for (int i = 0; i < GREEK.size(); i++) {
            commands.put(Character.toString('α' + i), "$" + GREEK.get(i) + "$");
            commands.put(Character.toString('Α' + i), "$\\mathrm{" + GREEK_CAPITALS.get(i) + "}$");
        }
        // Only the typewriter font has a straight quotation mark; a backtick would form a ligature with ! and ?.
        commands.put("\"", "\\texttt{\\char34}");
        commands.put("`", "{}`");
        commands.put("\u00a0", "~");
        return Map.copyOf(commands);
    }

    static String of(String text) {
        StringBuilder escaped = new StringBuilder();
        Normalizer.normalize(text, Normalizer.Form.NFC).codePoints().forEach(each -> escaped.append(character(each)));
        // At the start of a row, LaTeX would read [ or * as an argument of the preceding line break.
        String guard =
                text.stripLeading().startsWith("[") || text.stripLeading().startsWith("*") ? "{}" : "";
        return guard + escaped.toString().replaceAll("-(?=-)", "-{}");
    }

    private static String character(int codePoint) {
        String character = Character.toString(codePoint);
        String command = COMMANDS.get(character);
        if (command != null) {
            return command;
        }
        if (codePoint >= ' ' && codePoint <= '~') {
            return character;
        }
        String parts = Normalizer.normalize(character, Normalizer.Form.NFD);
        if (parts.matches("[A-Za-z].")) {
            int mark = parts.charAt(1) - 0x300;
            char accent = parts.charAt(1) == CEDILLA ? 'c' : mark < ACCENTS.length() ? ACCENTS.charAt(mark) : ' ';
            if (accent != ' ') {
                return "\\" + accent + "{" + parts.charAt(0) + "}";
            }
        }
        return String.format(Locale.ROOT, "\\textless{}U+%04X\\textgreater{}", codePoint);
    }
}
