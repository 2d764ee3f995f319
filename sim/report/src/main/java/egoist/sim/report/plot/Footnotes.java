package egoist.sim.report.plot;

import egoist.sim.report.Treatment;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.RankingNotes;
import egoist.sim.result.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the footnotes for a chart or table of simulation results that is meant for a paper. A footnote warns that a
 * result may mislead, for example because some pairs of peers had no path. Each affected result is marked with a
 * letter, and a legend explains each letter in a few words.
 *
 * <p>The simulator's full warnings are not used, because they include advice on settings that is of no use to the
 * paper's readers.
 */
final class Footnotes {
    private final Map<Treatment, String> letters = new HashMap<>();
    private final List<String> legend = new ArrayList<>();

    Footnotes(ComparisonResult result, List<ComparisonResult.Entry> shown) {
        this(List.of(result), shown);
    }

    /** @param shown the results in the figure or table; a caveat on all of them needs no letter */
    Footnotes(List<ComparisonResult> results, List<ComparisonResult.Entry> shown) {
        Set<Treatment> all =
                shown.stream().map(ComparisonResult.Entry::treatment).collect(Collectors.toSet());
        Map<String, Set<Treatment>> qualified = new LinkedHashMap<>();
        for (ComparisonResult result : results) {
            for (Note note : new RankingNotes(result).brief()) {
                subjects(result, note).stream()
                        .map(ComparisonResult.Entry::treatment)
                        .filter(all::contains)
                        .forEach(qualified.computeIfAbsent(words(note), words -> new HashSet<>())::add);
            }
        }
        // Such a result has the better mean and an ordinary verdict, so nothing else says why it does not lead.
        qualified.put(
                "delivers too little to win",
                shown.stream()
                        .filter(ComparisonResult.Entry::isAheadByShortfall)
                        .map(ComparisonResult.Entry::treatment)
                        .collect(Collectors.toSet()));
        qualified
                .entrySet()
                .removeIf(
                        caveat -> caveat.getKey().isEmpty() || caveat.getValue().isEmpty());
        char next = 'a';
        for (Map.Entry<String, Set<Treatment>> caveat : qualified.entrySet()) {
            if (caveat.getValue().equals(all)) {
                legend.add("all: " + caveat.getKey());
            } else {
                String letter = String.valueOf(next++);
                caveat.getValue().forEach(each -> letters.merge(each, letter, (first, more) -> first + "," + more));
                legend.add("(" + letter + ") " + caveat.getKey());
            }
        }
    }

    /** Returns the letters of a result, such as {@code " (a,c)"}; empty if it has none. */
    String marks(Treatment treatment) {
        return letters.containsKey(treatment) ? " (" + letters.get(treatment) + ")" : "";
    }

    List<String> legend() {
        return List.copyOf(legend);
    }

    /** Returns the results that a note concerns, or all if it names none of them. */
    private static List<ComparisonResult.Entry> subjects(ComparisonResult result, Note note) {
        List<ComparisonResult.Entry> named =
                result.entries().filter(entry -> concerns(note, entry)).toList();
        return named.isEmpty() ? result.entries().toList() : named;
    }

    private static boolean concerns(Note note, ComparisonResult.Entry entry) {
        Note.Scope scope = note.scope();
        Treatment treatment = entry.treatment();
        return switch (note.kind()) {
            // A note's scope covers every combination of its policies and settings, so these kinds are checked on each
            // result itself.
            case UNSETTLED -> entry.candidate().paths().trend().isUnsettled();
            case NO_PATH -> entry.candidate().paths().missingPercent() > 0;
            default ->
                covers(scope.policies(), treatment.policy())
                        && covers(scope.degrees(), treatment.degree())
                        && covers(scope.points(), treatment.point().toString());
        };
    }

    private static <T> boolean covers(List<T> values, T value) {
        return values.isEmpty() || values.contains(value);
    }

    /** Returns nothing for a note that only advises, or that repeats a verdict. */
    private static String words(Note note) {
        return switch (note.kind()) {
            case ESTIMATED_DELAYS -> note.summary();
            case MISSING_RESULTS -> "some simulations are missing";
            case NO_EFFECT -> "a setting has no effect";
            case DIFFERENT_RUNS -> "the seeds or conditions differ";
            case LATE_JOINS -> "some peers joined late";
            case DISTORTED -> "distorted by the machine or the network";
            case NO_PATH -> "some pairs have no path";
            case UNSETTLED -> "had not settled";
            case SMALL_PENALTY -> "the penalty rewards missing paths";
            case SKIPPED_MESSAGES, SOURCE_DOWN -> "sources skipped messages";
            case CUT_OFF -> "the true time is longer";
            case UNHALVED_LINK -> "has twice its share of links";
            case FIRST_LINKS, JOIN_ORDER -> "depends on how the overlay started";
            case LOST_LINKS, FEWER_LINKS, NO_ROOM -> "has fewer links";
            case RING -> "some links only keep the overlay connected";
            case SMALL_DEGREE, FULL_PEERS, SLOW_DECISION, FAST_CLOCK, POLICY_INPUT -> "may not work as designed here";
            case RELAY_LIMIT -> "its limit on relays is not applied";
            case EXCEEDED_LIMIT -> "exceeds its limit on links or traffic";
            case UNSEEN_FAULT -> "the effect of a fault is not measured exactly";
            case SHORT_TIMEOUT -> "some round trips exceed a timeout";
            case FORESIGHT -> "knows of departures at once";
            case OVERLOAD -> "an uplink is overloaded";
            case SAMPLED_SOURCES, ESTIMATE -> "estimated from a sample";
            default -> "";
        };
    }
}
