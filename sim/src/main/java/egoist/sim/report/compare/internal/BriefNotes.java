package egoist.sim.report.compare.internal;

import egoist.sim.report.internal.Paragraphs;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shortens notes to one line each, so that they and the answer fit below a table. */
public final class BriefNotes {
    /** The lines below a table, with those of the answer. */
    static final int MAX_LINES = 10;

    private static final String PREFIX = "note: ";
    private static final String CUT = " ...";

    private BriefNotes() {}

    /** Returns at most the given number of lines. If the notes are more, the last line counts the rest. */
    public static String of(List<String> notes, int room) {
        List<String> lines = notes.stream().map(BriefNotes::line).distinct().toList();
        int shown = lines.size() <= room ? lines.size() : Math.max(0, room - 1);
        String rest =
                shown == lines.size() ? "" : PREFIX + "--details prints " + (lines.size() - shown) + " more notes\n";
        return lines.stream().limit(shown).map(line -> line + "\n").collect(Collectors.joining()) + rest;
    }

    /** Returns as many lines as fit below a table without an answer. */
    public static String of(List<String> notes) {
        return of(notes, MAX_LINES - 2);
    }

    /** The first sentence of a note must therefore stand alone. */
    private static String line(String note) {
        String line = PREFIX + note.lines().findFirst().orElse("").replaceFirst("\\. .*", ".");
        if (line.length() <= Paragraphs.WIDTH) {
            return line;
        }
        String start = line.substring(0, Paragraphs.WIDTH - CUT.length() + 1);
        int clause =
                Stream.of("; ", ", ", " (").mapToInt(start::lastIndexOf).max().orElse(-1);
        return start.substring(0, clause > start.length() / 2 ? clause : start.lastIndexOf(' ')) + CUT;
    }
}
