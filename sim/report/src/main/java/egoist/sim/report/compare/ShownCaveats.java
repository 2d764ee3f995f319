package egoist.sim.report.compare;

import egoist.sim.application.registry.Applications;
import egoist.sim.messages.MessageLoad;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Outcomes;
import egoist.sim.result.Remedy;
import egoist.sim.result.StoredNotes;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the warnings to print with a ranking of simulation results. An experiment stores warnings for all its
 * simulations, but a ranking may show only some of the simulations. This class drops the warnings that concern only the
 * others.
 *
 * <p>A few warnings summarize many simulations, such as the warning that one policy opened fewer links than another.
 * These are computed anew from the simulations that are shown.
 */
final class ShownCaveats {

    private final Set<Treatment> shown;
    private final boolean hasGroups;
    private final Set<String> points = new HashSet<>();
    private final Set<Integer> degrees = new HashSet<>();
    private final Set<String> policies = new HashSet<>();
    private final Set<String> hiddenPolicies = new HashSet<>();

    private ShownCaveats(ObservationTable observations, List<Candidate> candidates, boolean groups) {
        List<String> axes = observations.axes();
        this.hasGroups = groups;
        this.shown = candidates.stream()
                .map(each -> onlyWith(axes, each.treatment()))
                .collect(Collectors.toSet());
        for (Treatment each : observations.treatments()) {
            if (shown.contains(each)) {
                points.add(each.point().toString());
                degrees.add(each.degree());
            }
            (shown.contains(each) ? policies : hiddenPolicies).add(each.policy());
        }
    }

    /** @param among the compared axis */
    static List<Note> of(ResultFolder folder, ObservationTable observations, List<Candidate> candidates, String among) {
        ShownCaveats limits =
                new ShownCaveats(observations, candidates, !folder.groups().isEmpty());
        List<Note> notes = new ArrayList<>();
        observations.limits().stream()
                .filter(note -> !note.kind().isRecomputed() && limits.overlaps(note.scope(), among))
                .forEach(notes::add);
        folder.manifest()
                .path(StoredNotes.FAULTS)
                .valueStream()
                .map(StoredNotes::read)
                .filter(note -> limits.overlaps(note.scope(), among))
                .forEach(notes::add);
        if (among.equals(ComparisonSettings.POLICY)) {
            notes.addAll(ResultNotes.unequalTerms(
                    folder.summary().stream()
                            .filter(row -> limits.shown.contains(row.treatment()))
                            .toList(),
                    policy -> notes.stream()
                            .anyMatch(note -> note.kind() == NoteKind.LOST_LINKS
                                    && note.scope().policies().contains(policy))));
        }
        notes.addAll(ResultNotes.ring(
                folder.measureMeans().stream().filter(mean -> limits.shown.contains(mean.treatment()))));
        return notes;
    }

    /** Returns a note that points to the key {@code compare}, if a run has messages or applications. */
    static Optional<Note> suggestedComparison(ResultFolder folder, String figure) {
        Set<String> sources = new HashSet<>(Applications.registry().names());
        sources.add(MessageLoad.KEY);
        return folder.measureMeans().stream()
                .map(mean -> mean.measure() + (mean.at().isEmpty() ? "" : ":" + mean.at()))
                .distinct()
                .filter(name -> Outcomes.find(name)
                        .filter(declared -> sources.contains(declared.source().split(" ", 2)[0]))
                        .isPresent())
                .min(Comparator.comparing(name -> !name.endsWith("-p90-ms")))
                .map(name -> NoteKind.NO_QUESTION
                        .note("the verdict is on the "
                                + Outcomes.describe(figure).title())
                        .advising(new Remedy(
                                "for another, add 'compare: {by: " + name + "}'", Map.of("compare.by", name)))
                        .withDetail("That compares the "
                                + Outcomes.column(name, false).title()));
    }

    /** Removes the axes that a comparison has added, such as that of the groups. */
    private static Treatment onlyWith(List<String> axes, Treatment of) {
        Map<String, String> point = new LinkedHashMap<>(of.point().values());
        point.keySet().retainAll(axes);
        return new Treatment(of.policy(), of.degree(), of.peers(), of.metric(), new Point(point));
    }

    private boolean overlaps(Note.Scope scope, String among) {
        // The k and the policy of a group are not those of its treatment.
        return (scope.axis().isEmpty() || scope.axis().equals(among))
                && (scope.degrees().isEmpty() || hasGroups || !Collections.disjoint(scope.degrees(), degrees))
                && (scope.points().isEmpty() || !Collections.disjoint(scope.points(), points))
                && (!Collections.disjoint(scope.policies(), policies)
                        || Collections.disjoint(scope.policies(), hiddenPolicies));
    }
}
