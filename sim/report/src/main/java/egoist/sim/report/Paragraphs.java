package egoist.sim.report;

import egoist.cli.Terminal;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Wraps paragraphs of text at the width of a terminal, with a hanging indent. */
public final class Paragraphs {
    public static final int WIDTH = 100;

    private Paragraphs() {}

    /** Wraps each paragraph at {@value #WIDTH} characters, or at the width of a narrower terminal. */
    public static String fitted(Collection<String> paragraphs, int columns) {
        return wrapped(paragraphs, columns == Terminal.NONE ? WIDTH : Math.min(WIDTH, columns));
    }

    /** Wraps each paragraph at a number of characters, with a hanging indent. */
    public static String wrapped(Collection<String> paragraphs, int width) {
        StringBuilder text = new StringBuilder();
        for (String line : paragraphs.stream().flatMap(String::lines).toList()) {
            text.append(Terminal.fitted(line, width, line.startsWith(" ") ? 4 : 2))
                    .append('\n');
        }
        return text.toString();
    }

    /** Joins texts that end in a newline, with an empty line between them. Empty texts are left out. */
    public static String blocks(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining("\n"));
    }
}
