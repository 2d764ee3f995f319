package egoist.sim.report.compare;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.report.results.FolderNames;
import egoist.sim.report.results.InvalidResultsException;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.SampledOutages;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that two experiments measured a quantity in the same way, before their results are compared. It warns if they
 * used different versions of a user's analysis program, or if only one predates a change in how the simulator counts
 * missing paths. It refuses the comparison if the units differ, or if the experiments disagree on whether more is
 * better.
 */
final class MeasureVersions {
    private MeasureVersions() {}

    /**
     * Returns a note if the runs computed an outcome with different programs, or by different definitions.
     *
     * @throws InvalidResultsException if its unit or its direction differs too, so that no table could show both runs
     */
    static List<Note> notes(ResultFolder a, ResultFolder b, String outcome) {
        String name = outcome.split(":", 2)[0];
        Map<String, OwnOutcome> ofB = OwnOutcome.in(b.manifest());
        List<Note> notes = new ArrayList<>();
        if (SampledOutages.affect(name) && (hasOnlySamples(a, b) || hasOnlySamples(b, a))) {
            notes.add(NoteKind.DIFFERENT_RUNS.note(FolderNames.shown(SampledOutages.areIn(a) ? a : b)
                    + " was simulated before version 0.12 and saw missing paths only at its samples,"
                    + " which alone may explain a difference; run it again"));
        }
        for (OwnOutcome first : OwnOutcome.in(a.manifest()).values()) {
            OwnOutcome second = ofB.get(first.name());
            if (second == null
                    || !(first.name().equals(name)
                            || MeasureLabels.plain(first.name()).equals(name))) {
                continue;
            }
            if (!scale(first).equals(scale(second))) {
                throw new InvalidResultsException("the measure " + first.name() + " has " + scale(first) + " in "
                        + FolderNames.shown(a) + ", but " + scale(second) + " in " + FolderNames.shown(b)
                        + "; repeat one run with the other's version of the measure");
            }
            if (!identities(a, first).equals(identities(b, second))) {
                notes.add(NoteKind.DIFFERENT_RUNS.note("the runs have different versions of the measure " + first.name()
                        + ", which alone may explain a difference"));
            }
        }
        return notes;
    }

    /**
     * Returns whether the outcome is the cost, and has a penalty in only one of the runs.
     *
     * @throws InvalidResultsException if that is so for a result that is derived from the cost, because it has no
     *     counterpart without the penalty
     */
    static boolean differInPenalty(ResultFolder a, ResultFolder b, String outcome) {
        boolean isCost = ResultColumn.COST.isCalled(outcome);
        if (!(isCost || outcome.matches("cost.(range|sampling.error)|penalty.share|.*-cost-to-honest"))
                || lackingPenalty(a).equals(lackingPenalty(b))) {
            return false;
        }
        if (!isCost) {
            throw new InvalidResultsException(outcome + " depends on the penalty for missing paths, which only one of "
                    + FolderNames.shown(a) + " and " + FolderNames.shown(b) + " has; give both the same 'penalty'");
        }
        return true;
    }

    /** A sweep over the penalty has both answers. */
    private static Set<Boolean> lackingPenalty(ResultFolder run) {
        return run.runs().stream()
                .map(each -> ResultColumn.lacksPenalty(each::value))
                .collect(Collectors.toSet());
    }

    /** Returns whether a simulation is older than the checks for missing paths, and a newer run shows that this matters. */
    private static boolean hasOnlySamples(ResultFolder run, ResultFolder newer) {
        return SampledOutages.areIn(run)
                && !SampledOutages.areIn(newer)
                && newer.runs().stream().anyMatch(each -> each.value(ResultColumn.UNREACHABLE_SHARE) > 0);
    }

    private static String scale(OwnOutcome outcome) {
        return (outcome.unit().isEmpty() ? "no unit" : "the unit '" + outcome.unit() + "'")
                + (outcome.moreIsBetter() ? " (more is better)" : " (less is better)");
    }

    /** Returns the hashes of the user's own files. Another version of Egoist or of Python makes no other measure. */
    private static Set<String> identities(ResultFolder run, OwnOutcome outcome) {
        return run.manifest()
                .path("programs")
                .valueStream()
                .filter(program ->
                        ("/" + program.path("file").asString("").replace('\\', '/')).endsWith("/" + outcome.program()))
                .flatMap(program -> program.path("identity").properties().stream())
                .filter(part -> !part.getKey().matches("language|questions|driver|package .*"))
                .map(part -> part.getValue().asString(""))
                .collect(Collectors.toSet());
    }
}
