package egoist.sim.report.compare.internal;

import egoist.sim.report.internal.Paragraphs;
import egoist.sim.result.internal.Note;
import java.util.List;

/** Prints the short form of notes, so that they and the answer fit below a table. */
public final class BriefNotes {
    /** The notes below a table. Together with the lines of the answer, they should be no more either. */
    static final int MAX_NOTES = 10;

    private static final String PREFIX = "note: ";

    private BriefNotes() {}

    /** Returns as many notes as fit below a table. If they are more, the last line counts the rest. */
    public static String of(List<Note> notes, int columns) {
        List<String> lines = lines(notes);
        int shown = lines.size() <= MAX_NOTES ? lines.size() : MAX_NOTES - 1;
        String rest =
                shown == lines.size() ? "" : PREFIX + "--details prints " + (lines.size() - shown) + " more notes\n";
        return Paragraphs.fitted(lines.subList(0, shown), columns) + rest;
    }

    /** Returns a line for each note. */
    public static List<String> lines(List<Note> notes) {
        return notes.stream().map(note -> PREFIX + note.summary()).toList();
    }
}
