package egoist.sim.report.internal;

import java.util.Collection;

/** Fits text to the width of a terminal. */
public final class Paragraphs {
    public static final int WIDTH = 100;

    private Paragraphs() {}

    /** Wraps each paragraph at {@value #WIDTH} characters, with a hanging indent. */
    public static String wrapped(Collection<String> paragraphs) {
        return wrapped(paragraphs, WIDTH);
    }

    /** Wraps each paragraph at a number of characters, with a hanging indent. */
    public static String wrapped(Collection<String> paragraphs, int width) {
        StringBuilder text = new StringBuilder();
        for (String line : paragraphs.stream().flatMap(String::lines).toList()) {
            String indent = line.startsWith(" ") ? "    " : "  ";
            String rest = line;
            int space = rest.lastIndexOf(' ', width);
            while (rest.length() > width && space > indent.length()) {
                text.append(rest, 0, space).append('\n');
                rest = indent + rest.substring(space + 1);
                space = rest.lastIndexOf(' ', width);
            }
            text.append(rest).append('\n');
        }
        return text.toString();
    }
}
