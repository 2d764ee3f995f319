package egoist.sim.report.compare;

import egoist.sim.report.NumberText;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The label that a ranking table gives to one alternative, such as a neighbour selection policy. It says whether the
 * alternative is significantly the best, significantly worse than the leading alternative, or neither. Further labels
 * say why an alternative cannot be ranked.
 *
 * <p>The order of the constants matters. The leading alternative is compared with each of the others, and these
 * comparisons may suggest different labels for it. The table then shows the label that is declared last.
 */
public enum Verdict {
    BEST("best", "significantly better than every other %s (paired t-tests, Holm's correction, p < %s)"),
    UNCLEAR("unclear", "neither wins nor loses significantly", "; more seeds may find a winner"),
    WORSE("worse", "significantly worse than the leading %s"),
    UNTESTED("1 seed", "a test for a winner needs at least two seeds"),
    CUT_OFF("cut off", "the deadline or the end of the run came first, so the true time is longer and cannot win"),
    CANNOT_DIFFER("cannot differ", "is the same run as another %s", "; the note gives the reason"),
    DELIVERS_LESS("delivers less", "so much less than another %s that this may explain its result, so it cannot win"),
    NEVER("never", "the event never happened in some seeds, or their result is infinite, so it ranks last"),
    INCOMPLETE(
            "incomplete",
            "some seeds have no value, as when a simulation failed or the measure does not apply, so it cannot win"),
    BOUND("bound", "links to all peers whatever k is, so it does not compete, and none has better paths"),
    REFERENCE("reference", "links to all peers whatever k is, so it does not compete, but it can be beaten"),
    /** No test is possible, because the treatment has no value or no competitor. */
    NONE("", "");

    private final String word;
    private final String meaning;

    /** Follows the meaning, except in a paper. */
    private final String advice;

    Verdict(String word, String meaning) {
        this(word, meaning, "");
    }

    Verdict(String word, String meaning, String advice) {
        this.advice = advice;
        this.word = word;
        this.meaning = meaning;
    }

    public String word() {
        return word;
    }

    /** Returns whether this is the verdict on a policy that links to all peers. */
    public boolean isOfMesh() {
        return this == BOUND || this == REFERENCE;
    }

    /** Returns whether a treatment with this verdict is ranked. */
    boolean competes() {
        return !isOfMesh() && this != INCOMPLETE && this != NEVER && this != DELIVERS_LESS;
    }

    /** Explains the verdicts that occur in a table, given a noun for what is compared and the mark of the winner. */
    static List<String> legend(Collection<Verdict> verdicts, String noun, double level, String mark, boolean advises) {
        return verdicts.stream()
                .filter(verdict -> verdict != NONE)
                .distinct()
                .sorted()
                .map(verdict -> (verdict == BEST ? mark : "") + verdict.word + ": "
                        + String.format(Locale.ROOT, verdict.meaning, noun, NumberText.text(level))
                        + (advises ? verdict.advice : ""))
                .toList();
    }

    public static Verdict in(Map<Treatment, Verdict> verdicts, Summary.Row row) {
        return verdicts.getOrDefault(row.treatment(), NONE);
    }
}
