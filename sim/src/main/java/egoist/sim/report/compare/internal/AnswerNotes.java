package egoist.sim.report.compare.internal;

import egoist.sim.report.results.internal.MessageAdvice;
import egoist.sim.report.results.internal.Trend;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Words and selects the notes of an answer. The first sentence of a note gives the cause, and after a semicolon the remedy, or why
 * there is none. It starts in lower case, and quotes a setting as a scenario has it.
 */
public record AnswerNotes(Answer answer) {
    /** Finds the policies that a note shows to be at a disadvantage. */
    private static final Pattern HANDICAP = Pattern.compile(
            "(?:a peer knows .*? (?:than|least) with|there are over 5 % fewer links with) (.*?)(?:;| than )");

    /** Returns all that limits the answer. */
    public List<String> all() {
        return Stream.concat(answer.limits().stream(), onValues(entry -> true).stream())
                .toList();
    }

    /** Returns the notes that can affect the answer. Those on the compared values matter most, and come first. */
    public List<String> brief() {
        return Stream.concat(
                        onValues(this::trendMatters).stream(),
                        answer.limits().stream().filter(this::matters))
                .toList();
    }

    private boolean matters(String limit) {
        Matcher handicap = HANDICAP.matcher(limit);
        if (handicap.lookingAt()) {
            return !answer.settings().stream()
                    .map(setting -> setting.entries().get(0))
                    .allMatch(leader ->
                            leader.verdict() == Verdict.BEST && leader.name().equals(handicap.group(1)));
        }
        // Where the start still shows in a cost, that cost has not settled.
        return !limit.startsWith("peers choose their first links")
                || !ResultColumn.COST.isCalled(answer.outcome().name());
    }

    /** A trend is harmless if it is known to leave the leader alone, and the answer does not quote its figure. */
    private boolean trendMatters(Answer.Entry entry) {
        return !entry.doubts().isEmpty()
                || !entry.trend().figure().isCalled(answer.outcome().name())
                || !answer.question().against().isEmpty()
                || answer.settings().stream()
                        .anyMatch(setting -> setting.entries().stream().limit(2).anyMatch(entry::equals));
    }

    private List<String> onValues(Predicate<Answer.Entry> trendMatters) {
        List<String> notes = new ArrayList<>();
        add(
                notes,
                entry -> entry.candidate().paths().missingPercent() > 0,
                "some pairs have no path with ",
                ", because links are too few or have failed; "
                        + (ResultColumn.UNREACHABLE_SHARE.isCalled(
                                        answer.outcome().name())
                                ? "that is what this answer compares"
                                : "set 'compare.by: unreachable-share' to compare how many"));
        for (boolean inGame : new boolean[] {true, false}) {
            addSettling(
                    notes,
                    entry -> entry.trend().period().inGame() == inGame
                            && entry.trend().isUnsettled()
                            && trendMatters.test(entry));
        }
        add(
                notes,
                entry -> entry.candidate().mean(Beside.NO_PATH) > 0
                        && entry.candidate().mean(Beside.DELIVERED) < 100,
                "the penalty is so small that it rewards missing paths with ",
                "; remove 'penalty' to get the default");
        add(
                notes,
                entry -> entry.verdict() == Verdict.INCOMPLETE,
                "not ranked, because some seeds have no value: ",
                "; run any missing cells, or compare by a measure that all seeds have");
        add(
                notes,
                entry -> entry.verdict() == Verdict.DELIVERS_LESS,
                "not ranked, because another value delivers more: ",
                "; compare the shares that they deliver instead");
        add(
                notes,
                Answer.Entry::excused,
                "ranked although another value delivers more: ",
                "; the shortfall explains no lead");
        add(
                notes,
                entry -> entry.candidate().mean(Beside.SKIPPED) > 0,
                "sources skipped messages that they could not send in time, with ",
                "; " + lowerRate());
        add(
                notes,
                entry -> entry.candidate().cutOff(),
                "the deadline cut off the time, so the true one is longer with ",
                "; " + longerDeadline());
        SeedsNeeded.note(answer).ifPresent(notes::add);
        return notes;
    }

    private String lowerRate() {
        return answer.entries()
                .map(Answer.Entry::candidate)
                .filter(each -> each.mean(Beside.SKIPPED) > 0)
                .max(Comparator.comparingDouble(each -> each.mean(Beside.SKIPPED)))
                .map(worst -> worst.advice().lowerRate(1 - worst.mean(Beside.SKIPPED) / 100))
                .orElse("");
    }

    private String longerDeadline() {
        return answer.entries()
                .map(Answer.Entry::candidate)
                .filter(Candidate::cutOff)
                .map(Candidate::advice)
                .max(Comparator.comparingLong(MessageAdvice::deadlineMicros))
                .map(MessageAdvice::longerDeadline)
                .orElse("");
    }

    private void addSettling(List<String> notes, Predicate<Answer.Entry> applies) {
        answer.entries()
                .filter(applies)
                .max(Comparator.comparingDouble(entry -> entry.trend().period().end()))
                .ifPresent(longest -> {
                    Trend trend = longest.trend();
                    add(
                            notes,
                            applies,
                            "the " + new AnswerText(answer).trendTitle(longest) + " has not settled with ",
                            (trend.isHeuristic() ? " (a heuristic below five seeds)" : "") + "; set "
                                    + trend.period().longer() + " to give it more time");
                });
    }

    private void add(List<String> notes, Predicate<Answer.Entry> applies, String start, String end) {
        long settings = answer.settings().stream()
                .filter(setting -> setting.entries().stream().anyMatch(applies))
                .count();
        if (settings > 0) {
            notes.add(start
                    + new AnswerText(answer)
                            .names(answer.entries().filter(applies).sorted(Comparator.comparing(Answer.Entry::name)))
                    + (answer.settings().size() > 1
                            ? " in " + settings + " of " + answer.settings().size() + " settings"
                            : "")
                    + end);
        }
    }
}
