package egoist.sim.report.compare.internal;

import egoist.sim.report.internal.ResultNotes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import egoist.sim.report.results.internal.ObservationTable;
import egoist.sim.result.internal.Limit;
import egoist.sim.result.internal.Question;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Selects the notes that limit an answer, so that each describes the treatments that the answer shows. */
final class ShownLimits {
    /** The stored notes that cover all settings of a run, and are written again for those that are shown. */
    private static final Pattern REWRITTEN = Pattern.compile(
            "some peers were unreachable, so a ring|the ring holds up to|a ring that keeps|The policies differ in links|there are over 5 % fewer links");

    /** These notes come first, so that others give way if there is no room for all. */
    private static final Pattern UNEQUAL_TERMS = Pattern.compile(
            "The policies differ in|[Aa] peer knows|links carry|peers choose their|there are over|.* loses .* of its links|a ring that keeps");

    private static final Pattern DEGREE = Pattern.compile("(?:Warning: )?(?:at )?k = (\\d+) ");

    /** A smaller share of ring links is a routine note. */
    private static final double LARGE_RING_SHARE = 0.05;

    private final Set<Treatment> shown;
    private final boolean hasGroups;
    private final Set<String> points = new HashSet<>();
    private final Set<String> degrees = new HashSet<>();
    private final Set<String> policies = new HashSet<>();
    private final Set<String> hiddenPolicies = new HashSet<>();

    private ShownLimits(ObservationTable observations, List<Candidate> candidates, boolean groups) {
        List<String> axes = observations.axes();
        this.hasGroups = groups;
        this.shown = candidates.stream()
                .map(each -> onlyWith(axes, each.treatment()))
                .collect(Collectors.toSet());
        for (Treatment each : observations.treatments()) {
            if (shown.contains(each)) {
                points.add(each.point().toString());
                degrees.add(Integer.toString(each.degree()));
            }
            (shown.contains(each) ? policies : hiddenPolicies).add(each.policy());
        }
    }

    /** @param among the compared axis */
    static List<String> of(
            ResultFolder folder, ObservationTable observations, List<Candidate> candidates, String among) {
        ShownLimits limits =
                new ShownLimits(observations, candidates, !folder.groups().isEmpty());
        List<String> notes = new ArrayList<>();
        observations.limits().stream()
                .filter(limit -> limit.axis().isEmpty() || limit.axis().equals(among))
                .filter(limits::applies)
                // Results of 0.8 and earlier have this prefix.
                .forEach(limit -> notes.add(limit.note().replaceFirst("^Warning: ", "")));
        if (among.equals(Question.POLICY)) {
            notes.addAll(ResultNotes.unequalTerms(
                    folder.summary().stream()
                            .filter(row -> limits.shown.contains(Verdict.treatment(row)))
                            .toList(),
                    policy -> notes.stream().anyMatch(note -> note.startsWith(policy + " loses "))));
        }
        notes.addAll(ResultNotes.ring(
                folder.measureMeans().stream().filter(mean -> limits.shown.contains(mean.treatment())),
                LARGE_RING_SHARE));
        return notes.stream()
                .distinct()
                .sorted(Comparator.comparing(
                        note -> !UNEQUAL_TERMS.matcher(note).lookingAt()))
                .toList();
    }

    /** Removes the axes that a question has added, such as that of the groups. */
    private static Treatment onlyWith(List<String> axes, Treatment of) {
        Map<String, String> point = new LinkedHashMap<>(of.point().values());
        point.keySet().retainAll(axes);
        return new Treatment(of.policy(), of.degree(), of.peers(), of.metric(), new Point(point));
    }

    private boolean applies(Limit limit) {
        Matcher degree = DEGREE.matcher(limit.note());
        // The k of a group is not that of its treatment.
        boolean otherDegree = degree.lookingAt() && !hasGroups && !degrees.contains(degree.group(1));
        return !REWRITTEN.matcher(limit.note()).lookingAt()
                && !otherDegree
                && (limit.points().isEmpty() || limit.points().stream().anyMatch(points::contains))
                && (namesAny(limit.note(), policies) || !namesAny(limit.note(), hiddenPolicies));
    }

    private static boolean namesAny(String note, Set<String> labels) {
        return labels.stream()
                .anyMatch(label -> Pattern.compile("(^| )" + Pattern.quote(label) + "[,.:;]?( |$)")
                        .matcher(note)
                        .find());
    }
}
