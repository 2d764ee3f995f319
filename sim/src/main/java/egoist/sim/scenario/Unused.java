package egoist.sim.scenario;

import egoist.config.Setting;
import egoist.protocol.annotation.Internal;
import egoist.sim.result.internal.Note;
import egoist.sim.result.internal.NoteKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reports settings that were given but have no effect. They are not errors, because one scenario may be run in several ways.
 *
 * @hidden
 */
@Internal
public final class Unused {
    /**
     * The default values that the command {@code init --all} writes into a new scenario. The user did not choose these
     * values, so they are not reported as having no effect.
     */
    private static final Map<String, String> TEMPLATE = Map.ofEntries(
            Map.entry("duration", "1h"),
            Map.entry("warmup", "10m"),
            Map.entry("sample", "60s"),
            Map.entry("join-over", "1s"),
            Map.entry("decision", "100ms"),
            Map.entry("engine", "quick"),
            Map.entry("penalty", "0.0"),
            Map.entry("preferences.model", "uniform"),
            Map.entry("faults[0].fault", "none"),
            Map.entry("network.latency.model", "geographic"),
            Map.entry("network.jitter.model", "none"),
            Map.entry("network.load.model", "synthetic"),
            Map.entry("network.bandwidth.model", "synthetic"),
            Map.entry("network.loss", "0.0"));

    private static final String NO_ADVICE = "; the simulation ran as if that were not set";

    private record Sentence(String subject, String advice) {}

    private record Finding(Sentence sentence, Setting setting, boolean whole) {}

    private Unused() {}

    /** Returns notes about the given settings that have no effect, with one sentence for each distinct reason. */
    public static List<String> notes(Scenario scenario) {
        return notes(scenario, List.of(scenario));
    }

    /**
     * Returns the notes about settings that have no effect in a sweep. A setting counts as used if it has an effect
     * for at least one combination of the swept values.
     */
    public static List<String> notes(Sweep sweep) {
        return notes(sweep.base(), sweep.scenarios().values());
    }

    /**
     * Returns the notes that are stored with the results of some points of a sweep. They do not say where a setting was given,
     * because results must not depend on the path of the scenario.
     */
    public static List<Note> stored(Sweep sweep, Collection<Scenario> points) {
        return Stream.of(
                        leftOut(sweep.base(), points), ignored(points, Setting::path, NO_ADVICE), sweep.questionNotes())
                .flatMap(List::stream)
                .map(NoteKind.NO_EFFECT::note)
                .toList();
    }

    private static List<String> notes(Scenario base, Collection<Scenario> points) {
        List<String> notes = new ArrayList<>(leftOut(base, points));
        points.stream().flatMap(MessageDefaults::notes).distinct().forEach(notes::add);
        notes.addAll(ignored(
                points, setting -> setting.path() + " (" + setting.origin().text() + ")", ""));
        return notes;
    }

    /** Returns the notes on values of k and on rows that the scenario asks for, but does not get. */
    private static List<String> leftOut(Scenario base, Collection<Scenario> points) {
        return Stream.concat(
                        droppedDegrees(base).stream(),
                        points.stream().flatMap(point -> TodaysLinks.notes(point).stream()))
                .distinct()
                .toList();
    }

    /**
     * Returns a sentence for each reason why settings are ignored.
     *
     * @param name names a setting
     * @param otherwise ends a sentence whose reason has no advice
     */
    private static List<String> ignored(Collection<Scenario> points, Function<Setting, String> name, String otherwise) {
        List<Finding> findings = new ArrayList<>();
        Set<String> used = new HashSet<>();
        for (Scenario point : points) {
            List<UnusedRules.Rule> rules = UnusedRules.of(point);
            for (Setting setting : point.settings()) {
                if (!setting.origin().isDefault()) {
                    List<Finding> found = findings(setting, rules);
                    if (found.stream().noneMatch(Finding::whole)) {
                        used.add(setting.path());
                    }
                    if (!setting.value().equals(TEMPLATE.get(setting.path()))) {
                        findings.addAll(found);
                    }
                }
            }
        }
        Map<Sentence, Set<String>> keys = new LinkedHashMap<>();
        for (Finding finding : findings) {
            Setting setting = finding.setting;
            if (!finding.whole || !used.contains(setting.path())) {
                keys.computeIfAbsent(finding.sentence, sentence -> new LinkedHashSet<>())
                        .add(name.apply(setting));
            }
        }
        List<String> notes = new ArrayList<>();
        keys.forEach((sentence, paths) -> notes.add(sentence.subject + " does not use " + String.join(", ", paths)
                + (sentence.advice.isEmpty() ? otherwise : "; " + sentence.advice)));
        return notes;
    }

    /**
     * Returns the reasons why a setting has no effect. If the whole run ignores the setting, only the first reason is
     * returned; otherwise there is one reason for each part of the run that ignores the setting.
     */
    private static List<Finding> findings(Setting setting, List<UnusedRules.Rule> rules) {
        List<Finding> found = rules.stream()
                .filter(rule -> rule.keys().matcher(setting.path()).matches())
                .map(rule -> new Finding(new Sentence(rule.subject(), rule.advice()), setting, rule.whole()))
                .toList();
        return found.stream().filter(Finding::whole).findFirst().map(List::of).orElse(found);
    }

    private static List<String> droppedDegrees(Scenario scenario) {
        return scenario.settings().stream()
                .filter(setting ->
                        setting.path().equals("k") && setting.origin().text().contains(MeasuredPeers.ORIGIN))
                .map(setting -> "only k = " + setting.value() + ", as the measured network has "
                        + scenario.peers().get(0) + " nodes to place peers on")
                .toList();
    }
}
