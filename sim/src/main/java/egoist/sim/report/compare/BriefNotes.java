package egoist.sim.report.compare;

import egoist.sim.report.Paragraphs;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Formats the short warnings that the simulator prints below a ranking of its results, for example that some peers were
 * unreachable. Each warning says what is wrong and what the user can do. Longer explanations are left to the option
 * {@code --details}. If the warnings do not fit on one screen, the last line says how many were omitted.
 */
public final class BriefNotes {
    /** The most notes below a table. */
    private static final int MAX_NOTES = 10;

    /** The most lines of a note in a terminal of the usual width. */
    private static final int MAX_LINES = 2;

    private static final int MAX_URGENT = 2;

    private static final Set<NoteKind> ON_STUDY = EnumSet.of(
            NoteKind.MISSING_RESULTS,
            NoteKind.LATE_JOINS,
            NoteKind.NO_COMMON_NODE,
            NoteKind.MATCHED_NAMES,
            NoteKind.BARE_SHARE,
            NoteKind.FAULT_PEERS,
            NoteKind.DISTORTED,
            NoteKind.ESTIMATED_DELAYS,
            NoteKind.FAILING_SHORTFALL,
            NoteKind.NO_EFFECT,
            NoteKind.UNSEEN_FAULT,
            NoteKind.SHORT_TIMEOUT);

    /** The routine caveats on results. Other notes name a mistake or quote an error, and are useless in part. */
    private static final Set<NoteKind> SHORTENED = EnumSet.of(
            NoteKind.DOUBTFUL_ORDER,
            NoteKind.NO_PATH,
            NoteKind.UNSETTLED,
            NoteKind.UNRANKED,
            NoteKind.CUT_OFF,
            NoteKind.FEW_SEEDS,
            NoteKind.START_CUT,
            NoteKind.LOST_LINKS,
            NoteKind.FEWER_LINKS,
            NoteKind.RING,
            NoteKind.SMALL_DEGREE);

    private static final String PREFIX = "note: ";
    private static final String SEE_DETAILS = "; see --details";

    private BriefNotes() {}

    /** Returns as many notes as fit below a table. If they are more, the last line counts the rest. */
    public static String of(List<Note> notes, int columns) {
        List<String> lines = first(notes, notes.size() <= MAX_NOTES ? MAX_NOTES : MAX_NOTES - 1);
        int rest = notes.size() - lines.size();
        return Paragraphs.fitted(lines, columns) + (rest == 0 ? "" : PREFIX + more(rest));
    }

    /** Returns only the notes that even the shortest form of a ranking must keep. */
    public static String ofNeverHidden(List<Note> notes, int columns) {
        return of(notes.stream().filter(BriefNotes::isNeverHidden).toList(), columns);
    }

    private static boolean isNeverHidden(Note note) {
        return note.kind() == NoteKind.NO_EFFECT || note.kind() == NoteKind.ESTIMATED_DELAYS;
    }

    /**
     * Returns the two most urgent notes, and counts the rest. A warning that the study differs from what the user meant
     * is more urgent than a note on a policy.
     */
    static String urgent(List<Note> notes, int columns) {
        List<String> lines = first(
                notes.stream()
                        .sorted(Comparator.comparing(note -> !ON_STUDY.contains(note.kind())))
                        .toList(),
                MAX_URGENT);
        int rest = notes.size() - lines.size();
        return Paragraphs.fitted(lines, columns) + (rest == 0 ? "" : more(rest));
    }

    /** Returns the lines of the first notes, and of every later one that is never hidden. */
    private static List<String> first(List<Note> notes, int count) {
        return lines(IntStream.range(0, notes.size())
                .filter(i -> i < count || isNeverHidden(notes.get(i)))
                .mapToObj(notes::get)
                .toList());
    }

    private static String more(int count) {
        return "--details prints " + count + (count == 1 ? " more note\n" : " more notes\n");
    }

    /** Returns a line for each note. */
    public static List<String> lines(List<Note> notes) {
        return notes.stream().map(BriefNotes::line).toList();
    }

    /** A long note loses the names of many policies first, then its remedy, and then the end of its statement. */
    private static String line(Note note) {
        List<String> policies = note.scope().policies();
        UnaryOperator<String> counted = text ->
                policies.size() > 2 ? text.replace(String.join(", ", policies), policies.size() + " policies") : text;
        for (String whole : List.of(PREFIX + note.summary(), PREFIX + counted.apply(note.summary()))) {
            if (fits(whole) || !SHORTENED.contains(note.kind())) {
                return whole;
            }
        }
        String start = PREFIX + counted.apply(note.advising(Remedy.NONE).summary());
        if (fits(start)) {
            return fits(start + SEE_DETAILS) ? start + SEE_DETAILS : start;
        }
        while (!fits(start + " ..." + SEE_DETAILS)) {
            start = start.substring(0, start.lastIndexOf(' '));
        }
        return start + " ..." + SEE_DETAILS;
    }

    private static boolean fits(String line) {
        return Paragraphs.fitted(List.of(line), RankingTable.USUAL_WIDTH)
                        .lines()
                        .count()
                <= MAX_LINES;
    }
}
