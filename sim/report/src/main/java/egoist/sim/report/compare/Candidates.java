package egoist.sim.report.compare;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads the alternatives that a ranking compares, such as the neighbour selection policies, from the results of an
 * experiment. Some results are measured separately for each group of peers, each simulated application or each class of
 * messages. Each such group, application or class becomes an alternative of its own if the user asks to compare them,
 * or if the experiment has no combined result.
 */
final class Candidates {
    private final ObservationTable observations;
    private final ComparisonSettings comparison;
    private final String by;
    private final List<String> groups;

    /** The labels to put before the outcome; empty if they are not an axis. */
    private final List<String> labels;

    private final boolean byGroup;

    Candidates(ObservationTable observations, ComparisonSettings comparison) {
        this.observations = observations;
        this.comparison = comparison;
        this.by = Outcomes.figure(comparison.by())
                .or(() -> GroupColumns.called(comparison.by()))
                .map(ResultColumn::name)
                .orElse(comparison.by());
        List<String> swept = observations.axes();
        boolean ofAllPeers = observations.names().stream()
                .anyMatch(name -> MeasureLabels.plain(name).equals(MeasureLabels.plain(by)));
        this.byGroup = comparison.isAmong(ComparisonSettings.GROUP, swept)
                || (comparison.group().isEmpty()
                        && !ofAllPeers
                        && GroupColumns.called(by).isPresent()
                        && !observations.groups().isEmpty());
        if (byGroup || !comparison.group().isEmpty()) {
            comparison.checkGroups(observations.groups(), observations.names());
        }
        this.groups = !byGroup
                ? List.of(comparison.group())
                : observations.groups().stream()
                        .filter(group -> comparison.group().isEmpty()
                                || group.equals(comparison.group())
                                || group.equals(comparison.against()))
                        .toList();
        boolean byLabel = comparison.isAmong(comparison.labelAxis(), swept)
                || (!readsGroupTimes() && !observations.names().contains(name("", groups.get(0))));
        String family = by.replaceFirst("^reception", "propagation").replaceFirst("[-:].*", "");
        List<String> found = observations.treatments().stream()
                .flatMap(treatment -> observations.names(treatment).stream())
                .filter(name -> byLabel && MeasureLabels.plain(name).startsWith(family))
                .map(MeasureLabels::label)
                .distinct()
                .toList();
        this.labels = comparison.isAmong(comparison.labelAxis(), swept)
                        || found.stream().anyMatch(label -> !label.isEmpty())
                ? found
                : List.of();
    }

    /** Without a label, a time of {@code groups.csv} is that of the first application. */
    private boolean readsGroupTimes() {
        return !groups.contains("")
                && by.endsWith("-ms")
                && GroupColumns.called(by).isPresent();
    }

    private String name(String label, String group) {
        return MeasureLabels.labelled(label, by) + (group.isEmpty() ? "" : ObservationTable.OF_GROUP + group);
    }

    /**
     * Returns a candidate for each treatment, even if it lacks the outcome.
     *
     * @throws ComparisonSettings.InvalidException if none has it
     */
    List<Candidate> all() {
        String omits = observations.outcome(by).omits();
        Map<String, String> noEffect = new HashMap<>();
        observations.limits().stream()
                .filter(limit -> limit.scope().axis().equals(comparison.among()))
                .forEach(limit -> limit.scope().points().forEach(point -> noEffect.put(point, limit.text())));
        List<Candidate> all = new ArrayList<>();
        boolean any = false;
        for (Treatment treatment : observations.treatments()) {
            for (String group :
                    groups.stream().filter(group -> hasPeers(treatment, group)).toList()) {
                for (String label : labels.isEmpty()
                        ? List.of(readsGroupTimes() ? observations.labelOfGroupTimes(treatment) : "")
                        : labels) {
                    OutcomeValues outcome = new OutcomeValues(observations, treatment, name(label, group));
                    any |= outcome.exists();
                    all.add(outcome.candidate(
                            withAxes(treatment, label, group),
                            omits,
                            noEffect.getOrDefault(treatment.point().toString(), "")));
                }
            }
        }
        if (!any) {
            throw new ComparisonSettings.InvalidException(
                    "by",
                    Outcomes.figure(by).isPresent()
                            ? "there is no value of " + by
                            : ComparisonSettings.unknown("measure", by, observations.names()));
        }
        return all;
    }

    /**
     * Gives the candidates of a setting the same seeds, so that their means and their paired tests agree. A seed that a run should
     * have had counts as missing. One that only the longer of two runs was meant to have is left out, with a note.
     */
    static List<Candidate> aligned(List<Candidate> setting, Judge judge, Set<Note> notes) {
        Set<Integer> seeds = new TreeSet<>();
        setting.forEach(each -> seeds.addAll(each.values().bySeed().keySet()));
        List<Candidate> required =
                setting.stream().map(each -> each.among(seeds)).toList();
        List<Integer> shared = seeds.stream()
                .filter(seed -> required.stream()
                        .allMatch(each -> each.values().bySeed().containsKey(seed)))
                .toList();
        if (shared.isEmpty()
                || shared.size() == seeds.size()
                || !judge.pairing().apply(setting.get(0).treatment(), shared).paired()) {
            return required;
        }
        notes.add(NoteKind.DIFFERENT_RUNS.note(
                "only the seeds that all values have are compared: " + shared.size() + " of " + seeds.size()));
        return required.stream().map(each -> each.only(shared)).toList();
    }

    /**
     * Leaves out the policies whose results an axis does not change, unless it changes none. A sweep over the parameter
     * of one policy would otherwise test each of the others against itself, which weakens the true tests.
     */
    static List<Candidate> affectedBy(ComparedAxis axis, List<Candidate> all) {
        Map<Treatment, SeedValues> first = new HashMap<>();
        Set<String> affected = new HashSet<>();
        for (Candidate each : all) {
            SeedValues before = first.putIfAbsent(axis.with("", each.treatment()), each.values());
            if (!each.values().isComplete() || each.cutOff() || (before != null && !before.equals(each.values()))) {
                affected.add(each.treatment().policy());
            }
        }
        return all.stream()
                .filter(each ->
                        affected.isEmpty() || affected.contains(each.treatment().policy()))
                .toList();
    }

    private boolean hasPeers(Treatment treatment, String group) {
        Set<String> names = observations.names(treatment);
        return group.isEmpty()
                || names.isEmpty()
                || names.contains(GroupColumns.PEERS.name() + ObservationTable.OF_GROUP + group);
    }

    private Treatment withAxes(Treatment treatment, String label, String group) {
        String axis = comparison.isAmong(comparison.labelAxis(), observations.axes())
                ? comparison.labelAxis()
                : by.startsWith("messages-") ? ComparisonSettings.CLASS : ComparisonSettings.APPLICATION;
        Treatment labelled = labels.isEmpty()
                ? treatment
                : new ComparedAxis(axis).with(ComparisonSettings.application(name(label, "")), treatment);
        return byGroup ? new ComparedAxis(ComparisonSettings.GROUP).with(group, labelled) : labelled;
    }
}
