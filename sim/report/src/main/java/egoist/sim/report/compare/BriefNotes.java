package egoist.sim.report.compare;

import egoist.io.TextWidth;
import egoist.sim.report.Paragraphs;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

    /** The start of a clause that explains or continues a statement. */
    private static final Pattern CLAUSE = Pattern.compile("; |, (because|so|which|although) ");

    private static final Pattern WORD = Pattern.compile("\\s");

    private static final String REMARK = " \\([^()]*\\)";

    /** Marks a cut within a clause. A note that only lacks whole clauses is still a sentence, and needs no mark. */
    private static final String CUT = " ...";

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

    /**
     * Returns the longest form of a note that fits. It loses lists of policies and remarks in parentheses first, and
     * then its explanations, so that the fact and the advice remain.
     */
    private static String line(Note note) {
        String whole = PREFIX + note.summary();
        if (fits(whole)) {
            return whole;
        }
        List<String> policies = note.scope().policies();
        UnaryOperator<String> counted = text ->
                policies.size() > 2 ? text.replace(String.join(", ", policies), policies.size() + " policies") : text;
        String statement = PREFIX + counted.apply(note.advising(Remedy.NONE).summary());
        String remedy = counted.apply(note.remedy().text());
        String advice = remedy.isEmpty() ? "" : "; " + remedy;
        List<String> forms = new ArrayList<>(List.of(statement + advice));
        forms.add(statement.replaceFirst(REMARK + "$", "") + advice);
        String plain = statement.replaceAll(REMARK, "");
        forms.add(plain + advice);
        // A note that is only text, such as a stored one, ends with its advice.
        int end = remedy.isEmpty() && plain.contains("; ") ? plain.lastIndexOf("; ") : plain.length();
        starts(plain.substring(0, end), CLAUSE).forEach(start -> forms.add(start + plain.substring(end) + advice));
        forms.add(plain + SEE_DETAILS);
        starts(plain, CLAUSE).forEach(start -> forms.add(start + SEE_DETAILS));
        starts(plain, WORD).forEach(start -> forms.add(start + CUT + SEE_DETAILS));
        return forms.stream().filter(BriefNotes::fits).findFirst().orElseThrow();
    }

    /** Returns the parts of a text that end before a boundary and may fit, the longest first. */
    private static Stream<String> starts(String text, Pattern boundary) {
        return boundary.matcher(text)
                .results()
                .map(MatchResult::start)
                .takeWhile(length -> length <= MAX_LINES * RankingTable.USUAL_WIDTH)
                .sorted(Comparator.reverseOrder())
                .map(length -> text.substring(0, length));
    }

    /** The terminal itself breaks a word that is longer than a line. */
    private static boolean fits(String line) {
        return Paragraphs.fitted(List.of(line), RankingTable.USUAL_WIDTH)
                        .lines()
                        .mapToInt(part -> 1 + (TextWidth.of(part) - 1) / RankingTable.USUAL_WIDTH)
                        .sum()
                <= MAX_LINES;
    }
}
