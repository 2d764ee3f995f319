package egoist.sim.scenario;

import egoist.config.ConfigReader;
import egoist.config.GivenSetting;
import egoist.config.Setting;
import egoist.config.Source;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of settings that the user has given in a scenario, but that have no effect on its simulations. These settings
 * are not errors, because the same scenario may be run with other overrides or in another mode, where they do have an
 * effect.
 */
public final class Unused {
    /**
     * The keys that describe what is simulated. If a sweep has several modes, a reader expects these to apply in all, unlike
     * {@code game.epochs} or {@code duration}, which say how one mode runs.
     */
    private static final Pattern CONDITIONS = UnusedRules.below("network|groups|messages|misbehaviour|preferences");

    private static final String NO_ADVICE = "; the simulation ran as if that were not set";

    /** The values by which the scenario of {@code what-if} lifts a limit or follows the nodes, on its user's behalf. */
    private static final Map<String, String> WHAT_IF =
            Map.of("game.epochs", "0", "network.latency.coverage", "0", "protocol.defaults", "node");

    private record Sentence(String subject, String advice) {}

    private record Finding(UnusedRules.Rule rule, Setting setting, RunKind kind) {
        boolean isOfMode() {
            return rule.subject().equals(kind.text)
                    && CONDITIONS.matcher(setting.path()).matches();
        }
    }

    /** Holds the default values, which are read only if a setting has no effect. */
    private static final class Usual {
        static final Map<String, String> VALUES = new ConfigReader(
                        ScenarioFormat.of(ScenarioRegistries.standard()), section -> List.of())
                .readGiven(GivenSetting.sets(List.of("k=1", "policies=k-random"))).orThrow().settings().stream()
                        .filter(setting -> setting.origin().isDefault())
                        .collect(Collectors.toMap(Setting::path, Setting::value));
    }

    private Unused() {}

    /**
     * Returns the notes about settings that have no effect in a sweep. A setting counts as used if it has an effect
     * for at least one combination of the swept values, except that each mode is judged separately on {@link #CONDITIONS}.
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
                        leftOut(sweep.base(), points),
                        ignored(points, Setting::path, NO_ADVICE),
                        sweep.comparisonNotes())
                .flatMap(List::stream)
                .map(NoteKind.NO_EFFECT::note)
                .toList();
    }

    /** Returns the keys of the network, given or not, that have no effect at any of some points of a sweep. */
    public static List<String> networkKeys(Sweep sweep, Collection<Scenario> points) {
        List<List<UnusedRules.Rule>> rules =
                points.stream().map(UnusedRules::of).toList();
        return sweep.base().settings().stream()
                .map(Setting::path)
                .filter(path -> path.startsWith("network.")
                        && rules.stream()
                                .allMatch(each ->
                                        UnusedRules.ofWholeRun(each, path).isPresent()))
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
        Map<String, Set<RunKind>> users = new HashMap<>();
        for (Scenario point : points) {
            List<UnusedRules.Rule> rules = UnusedRules.of(point);
            RunKind kind = RunKind.of(point);
            for (Setting setting : point.settings()) {
                if (!setting.origin().isDefault()) {
                    List<UnusedRules.Rule> reasons = reasons(setting, rules);
                    if (reasons.stream().noneMatch(UnusedRules.Rule::whole)) {
                        users.computeIfAbsent(setting.path(), path -> new HashSet<>())
                                .add(kind);
                    }
                    if (!reasons.isEmpty() && isAskedFor(setting) && !isPresetOfWhatIf(point, setting)) {
                        reasons.forEach(rule -> findings.add(new Finding(rule, setting, kind)));
                    }
                }
            }
        }
        Map<Sentence, Set<String>> keys = new LinkedHashMap<>();
        for (Finding finding : findings) {
            UnusedRules.Rule rule = finding.rule;
            Set<RunKind> kinds = users.getOrDefault(finding.setting.path(), Set.of());
            boolean inOneMode = !kinds.isEmpty() && finding.isOfMode() && !kinds.contains(finding.kind);
            if (!rule.whole() || kinds.isEmpty() || inOneMode) {
                String advice = inOneMode && rule.advice().isEmpty() ? "only the other simulations do" : rule.advice();
                keys.computeIfAbsent(new Sentence(rule.subject(), advice), sentence -> new LinkedHashSet<>())
                        .add(name.apply(finding.setting));
            }
        }
        List<String> notes = new ArrayList<>();
        keys.forEach((sentence, paths) -> notes.add(sentence.subject + " does not use " + String.join(", ", paths)
                + (sentence.advice.isEmpty() ? otherwise : "; " + sentence.advice)));
        return notes;
    }

    /** A file that only spells out a default, as that of {@code init --all} does, has asked for nothing. */
    static boolean isAskedFor(Setting setting) {
        return !setting.origin().isDefault() && !setting.value().equals(Usual.VALUES.get(setting.path()));
    }

    /** Recognises the scenario by its content, because the stored notes must not depend on its path. */
    private static boolean isPresetOfWhatIf(Scenario point, Setting setting) {
        return setting.value().equals(WHAT_IF.get(setting.path()))
                && setting.origin().source().kind() == Source.Kind.FILE
                && point.setting(TodaysLinks.KEY).equals("true");
    }

    /** Returns the reason why the whole run ignores a setting, or else one reason for each part of the run that does. */
    private static List<UnusedRules.Rule> reasons(Setting setting, List<UnusedRules.Rule> rules) {
        return UnusedRules.ofWholeRun(rules, setting.path())
                .map(List::of)
                .orElseGet(() -> rules.stream()
                        .filter(rule -> rule.keys().matcher(setting.path()).matches())
                        .toList());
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
