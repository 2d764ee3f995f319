package egoist.sim.report.compare;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.report.results.Trend;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import egoist.sim.result.ResultColumn;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the caveats that follow from the numbers in a ranking of simulation results. For example, one caveat names the
 * neighbour selection policies that left some pairs of peers without a path. Other caveats say that a policy's results
 * were still changing at the end of the simulation, or that messages missed a deadline. Most caveats come with advice
 * on what to change.
 */
record ValueNotes(ComparisonResult result) {
    private static final int MAX_NAMED_SETTINGS = 3;

    List<Note> all() {
        return Stream.of(
                        bestPaths(),
                        reversed(),
                        staysSplit(),
                        splitBefore(),
                        noPath(),
                        unsettled(),
                        smallPenalty(),
                        incomplete(),
                        never(),
                        unclearShortfall(),
                        failingShortfall(),
                        excused(),
                        skipped(),
                        sourceDown(),
                        cutOff())
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Note> bestPaths() {
        return doubt(Caveat.BEST_PATHS, "missing paths decide the order: the existing paths are best with ")
                .map(note -> note.advising("'penalty: none' ranks only those"));
    }

    private Optional<Note> reversed() {
        // After a fault, a longer run proves nothing. If a result has not settled, its own note advises one.
        String advice = result.entries()
                .filter(entry -> entry.caveats().contains(Caveat.REVERSED))
                .map(entry -> entry.trend().period())
                .filter(period -> !period.hasFault()
                        && result.entries().noneMatch(entry -> entry.trend().isUnsettled()))
                .map(period -> period.longer().text())
                .findFirst()
                .orElse("see the report's chart over time");
        return doubt(Caveat.REVERSED, "in the last quarter of the measured time, the lead goes to ")
                .map(note -> note.advising(advice));
    }

    /** A ranking by the recovery says this in its note on the times that are cut off. */
    private Optional<Note> staysSplit() {
        return doubt(Caveat.STAYS_SPLIT, "the overlay stayed split in some seeds with ")
                .filter(note -> !result.ranksByRecovery())
                .map(note -> note.advising("the true recovery takes longer"));
    }

    private Optional<Note> splitBefore() {
        return doubt(Caveat.SPLIT_BEFORE, "paths were missing even before the fault with ")
                .map(note -> note.advising("recovery need not restore those"));
    }

    private Optional<Note> doubt(Caveat caveat, String start) {
        return note(NoteKind.DOUBTFUL_ORDER, entry -> entry.caveats().contains(caveat), start, "");
    }

    /** The results do not show why a path is missing, so this note gives no cause. */
    private Optional<Note> noPath() {
        Remedy remedy = ResultColumn.UNREACHABLE_SHARE.isCalled(result.outcome().name())
                ? Remedy.inWords("that is what this ranking compares")
                : result.comparison()
                        .changeTo(ResultColumn.UNREACHABLE_SHARE.name())
                        .followedBy(" to compare how many");
        return note(
                        NoteKind.NO_PATH,
                        entry -> entry.candidate().paths().missingPercent() > 0,
                        "some pairs have no path with ",
                        "")
                .map(note -> note.advising(remedy));
    }

    private Optional<Note> unsettled() {
        Predicate<ComparisonResult.Entry> applies = entry -> entry.trend().isUnsettled();
        // Mode game and the other modes have different keys for the length of a simulation.
        List<ComparisonResult.Entry> longest = Stream.of(true, false)
                .flatMap(inGame -> result
                        .entries()
                        .filter(applies.and(entry -> entry.trend().period().inGame() == inGame))
                        .max(Comparator.comparingDouble(
                                entry -> entry.trend().period().end()))
                        .stream())
                .toList();
        return longest.stream()
                .map(entry -> entry.trend().period().longer())
                .reduce(Remedy::and)
                .flatMap(remedy -> {
                    String start =
                            "the " + new RankingText(result).trendTitle(longest.get(0)) + " has not settled with ";
                    Trend trend = longest.get(0).trend();
                    String end = trend.cutShort()
                            ? " (a heuristic below three epochs)"
                            : trend.isHeuristic() ? " (a heuristic below five seeds)" : "";
                    return note(NoteKind.UNSETTLED, applies, start, end)
                            .map(note -> note.advising(remedy.followedBy(" to give it more time")));
                });
    }

    private Optional<Note> smallPenalty() {
        Predicate<ComparisonResult.Entry> applies = entry -> entry.candidate().mean(ExtraColumns.NO_PATH) > 0
                && entry.candidate().mean(ExtraColumns.DELIVERED) < 100;
        return note(NoteKind.SMALL_PENALTY, applies, "the penalty is so small that it rewards missing paths with ", "")
                .map(note -> note.advising(Remedy.set("penalty", 0).followedBy(" to get one that exceeds every path")));
    }

    private Optional<Note> never() {
        Predicate<ComparisonResult.Entry> applies = entry -> entry.verdict() == Verdict.NEVER;
        String name = MeasureLabels.plain(result.outcome().name());
        boolean converges = name.equals(ResultColumn.REST_EPOCH.name());
        String reason = converges
                ? "the peers never stopped changing links"
                : name.matches("(propagation|reception|broadcast)-.*")
                        ? "too many peers were never reached"
                        : "the result is infinite";
        String advice = converges
                ? "more 'game.epochs' show whether they stop later"
                : name.startsWith("propagation-p")
                        ? "propagation-reached gives the share that is reached"
                                + (name.contains(":")
                                        ? ""
                                        : ", and " + result.outcome().name()
                                                + ":median-source the time from a typical source")
                        : "";
        boolean always = result.entries()
                .filter(applies)
                .map(entry -> entry.candidate().values())
                .allMatch(values -> values.infinite() == values.seeds().size());
        return note(
                        NoteKind.UNRANKED,
                        applies,
                        "ranked last: ",
                        ", because " + reason + (always ? "" : " in some seeds"))
                .map(note -> advice.isEmpty() ? note : note.advising(advice));
    }

    private Optional<Note> incomplete() {
        String start = "the ranking leaves out ";
        return note(
                        NoteKind.UNRANKED,
                        entry -> entry.verdict() == Verdict.INCOMPLETE,
                        start,
                        ", because some seeds have no value")
                .map(note -> note.advising("run any missing simulations, or compare by a measure that all seeds have"));
    }

    private Optional<Note> unclearShortfall() {
        String start = "a shortfall in delivery that is large but not significant takes the lead from ";
        return note(NoteKind.UNRANKED, ComparisonResult.Entry::isAheadByShortfall, start, "")
                .map(note -> note.advising("more seeds may decide it"));
    }

    /** Explains why a comparison fails with an exit code although no verdict says so. */
    private Optional<Note> failingShortfall() {
        Set<Treatment> failing = result.alternativesWith(
                        (reference, alternative) -> result.fallsShort(alternative, reference))
                .filter(entry ->
                        entry.change() == null || !entry.change().verdict().isRegression())
                .map(ComparisonResult.Entry::treatment)
                .collect(Collectors.toSet());
        return note(
                NoteKind.FAILING_SHORTFALL,
                entry -> failing.contains(entry.treatment()),
                "",
                " counts as worse than " + result.comparison().against()
                        + ", because it delivers over one point less in every seed, or over ten on average");
    }

    private Optional<Note> excused() {
        return note(
                        NoteKind.EXCUSED,
                        ComparisonResult.Entry::excused,
                        "the ranking includes ",
                        ", although another value delivers more")
                .map(note -> note.advising("the shortfall explains no lead"));
    }

    private Optional<Note> skipped() {
        Predicate<ComparisonResult.Entry> applies = entry -> throttledPercent(entry.candidate()) > 0;
        Remedy remedy = result.entries()
                .filter(applies)
                .map(ComparisonResult.Entry::candidate)
                .max(Comparator.comparingDouble(ValueNotes::throttledPercent))
                .map(worst -> worst.advice().lowerRate(1 - throttledPercent(worst) / 100))
                .orElse(Remedy.NONE);
        String start = "sources skipped messages that they could not send in time, with ";
        return note(NoteKind.SKIPPED_MESSAGES, applies, start, "").map(note -> note.advising(remedy));
    }

    private static double throttledPercent(Candidate candidate) {
        double down = candidate.mean(ExtraColumns.SOURCE_DOWN);
        return candidate.mean(ExtraColumns.SKIPPED) - (down > 0 ? down : 0);
    }

    private Optional<Note> sourceDown() {
        String start = "messages were skipped while every source was offline or paused, with ";
        return note(NoteKind.SOURCE_DOWN, entry -> entry.candidate().mean(ExtraColumns.SOURCE_DOWN) > 0, start, "")
                .map(note -> note.advising("they count as not delivered"));
    }

    private Optional<Note> cutOff() {
        Predicate<ComparisonResult.Entry> applies = entry -> entry.candidate().cutOff();
        if (result.outcome().name().equals(RecoveryMeasures.RECOVERY)) {
            return note(
                            NoteKind.CUT_OFF,
                            applies,
                            "the run ended before the recovery, so the true time is longer with ",
                            "")
                    .map(note -> note.advising("if the fault ends or can be repaired, a longer 'duration' shows when"));
        }
        Remedy remedy = result.entries()
                .filter(applies)
                .map(entry -> entry.candidate().advice())
                .max(Comparator.comparingLong(MessageAdvice::deadlineMicros))
                .map(MessageAdvice::longerDeadline)
                .orElse(Remedy.NONE);
        return note(NoteKind.CUT_OFF, applies, "the deadline cut off the time, so the true one is longer with ", "")
                .map(note -> note.advising(remedy));
    }

    /** Counts the settings to which a note applies, and names the first unless they are all. */
    private String where(List<String> settings) {
        int all = result.settings().size();
        String count = all > 1 ? " in " + settings.size() + " of " + all + " settings" : "";
        if (settings.size() == all) {
            return count;
        }
        String named = settings.stream().limit(MAX_NAMED_SETTINGS).collect(Collectors.joining("; "));
        return count + " (" + named + (settings.size() > MAX_NAMED_SETTINGS ? "; and others)" : ")");
    }

    /** Returns a note that names its entries between two texts; empty if it has no entry. */
    private Optional<Note> note(NoteKind kind, Predicate<ComparisonResult.Entry> applies, String start, String end) {
        List<ComparisonResult.Entry> entries = result.entries().filter(applies).toList();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        Set<Treatment> treatments =
                entries.stream().map(ComparisonResult.Entry::treatment).collect(Collectors.toSet());
        RankingText text = new RankingText(result);
        List<String> settings = result.settings().stream()
                .filter(setting -> setting.entries().stream().anyMatch(entry -> treatments.contains(entry.treatment())))
                .map(text::label)
                .toList();
        String names = text.names(entries.stream().sorted(Comparator.comparing(ComparisonResult.Entry::name)));
        return Optional.of(kind.note(start + names + where(settings) + end)
                .onFigures(List.of(MeasureLabels.plain(result.outcome().name())))
                .onPolicies(treatments.stream().map(Treatment::policy).toList())
                .atDegrees(treatments.stream().map(Treatment::degree).toList())
                .atPoints(treatments.stream()
                        .map(simulation -> simulation.point().toString())
                        .sorted()
                        .toList()));
    }
}
