package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.KeyPath;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Setting;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultFile;
import egoist.sim.sweep.Condition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the {@code sweep:} block of a scenario, which lists several values for some settings, and the {@code where}
 * condition, which selects the combinations of values to simulate. For example, it rejects a setting that cannot be
 * varied, and more than 10,000 combinations.
 */
final class SweepChecks {
    private static final long MAX_POINTS = 10_000;

    /** The keys that cannot be swept, because they already accept a list of values or do not affect the simulation. */
    private static final Set<String> NOT_SWEPT = Set.of(
            "name",
            "description",
            "assert",
            "peers",
            "k",
            "metric",
            "seeds",
            "policies",
            TodaysLinks.KEY,
            PresentOverlay.DIRECTION_KEY,
            AlternativePolicies.BOTH_WAYS_KEY,
            TodaysLinks.CHANGES_KEY,
            PresentOverlay.NEW_DEGREE_KEY,
            "sweep",
            "where");

    private SweepChecks() {}

    static List<Problem> problems(Section scenario) {
        List<Problem> problems = new ArrayList<>();
        if (scenario.has("sweep") && !scenario.sound("sweep")) {
            return problems;
        }
        List<Axis> axes = Modes.axes(scenario);
        long points = 1;
        for (Axis axis : axes) {
            points = Math.min(MAX_POINTS + 1, points * axis.values().size());
            axis(axis, problems);
        }
        if (points > MAX_POINTS) {
            problems.add(scenario.problem(
                    ScenarioCodes.TOO_MANY_POINTS,
                    "sweep",
                    "the axes have more than " + MAX_POINTS + " combinations of values"));
        }
        if (scenario.sound("where")) {
            where(scenario, axes, problems);
        }
        return problems;
    }

    /**
     * Reports each axis that changes only keys which all of the sweep's modes ignore. All its values would give the
     * same results.
     */
    static Stream<Problem> idleAxes(Sweep sweep) {
        Collection<Scenario> points = sweep.scenarios().values();
        Scenario first = points.iterator().next();
        RunKind kind = RunKind.of(first);
        return sweep.base().axes().stream()
                .filter(axis -> !axis.key().equals(Mode.KEY) && isIdle(axis, points))
                .map(axis -> Problem.of(
                        ScenarioCodes.NO_SUCH_AXIS,
                        axis.origin(),
                        KeyPath.ROOT.child("sweep").child(axis.name()),
                        kind.text + " does not use '" + axis.key() + "', so all its values would give the same results",
                        "remove this axis, or "
                                + (axis.key().startsWith("game") ? "set 'mode: game'" : kind.alternative(first))));
    }

    private static boolean isIdle(Axis axis, Collection<Scenario> points) {
        Predicate<String> below = UnusedRules.below(Pattern.quote(axis.key())).asMatchPredicate();
        List<String> varied = points.stream()
                .flatMap(point -> point.settings().stream().map(Setting::path).filter(below))
                .distinct()
                .filter(path -> points.stream()
                                .map(point -> point.setting(path))
                                .distinct()
                                .count()
                        > 1)
                .toList();
        return !varied.isEmpty()
                && points.stream()
                        .allMatch(point -> varied.stream().allMatch(ModeSupport.ignoredKeys(RunKind.of(point), point)));
    }

    private static void axis(Axis axis, List<Problem> problems) {
        KeyPath path = KeyPath.ROOT.child("sweep").child(axis.name());
        if (NOT_SWEPT.contains(axis.key()) || axis.key().startsWith(ComparisonSettings.KEY)) {
            boolean grid = List.of("peers", "k", "metric").contains(axis.key());
            String help = grid
                    ? "write '" + axis.key() + ": [...]' at the top level"
                    : "'egoist sim explain E110' gives the reason";
            problems.add(Problem.of(
                    ScenarioCodes.NO_SUCH_AXIS, axis.origin(), path, "'" + axis.key() + "' cannot be an axis", help));
        } else if (ResultFile.KEYS.contains(axis.name()) || axis.name().chars().anyMatch(Character::isISOControl)) {
            problems.add(Problem.of(
                    ScenarioCodes.NO_SUCH_AXIS,
                    axis.origin(),
                    path,
                    "'" + axis.name() + "' is already a column of the result files",
                    "give the axis another name: {my-name: {key: " + axis.key() + ", values: ...}}"));
        }
    }

    private static void where(Section scenario, List<Axis> axes, List<Problem> problems) {
        try {
            Set<String> known = new TreeSet<>(List.of("policy", "k", "n", "metric"));
            axes.forEach(axis -> known.add(axis.name()));
            for (String name :
                    Condition.parse(scenario.parameters().text("where")).names()) {
                if (!known.contains(name)) {
                    throw new RefusalException(
                            "there is no '" + name + "' to select by; there are " + String.join(", ", known));
                }
            }
        } catch (RefusalException e) {
            problems.add(scenario.problem(ScenarioCodes.NO_CONDITION, "where", String.valueOf(e.getMessage())));
        }
    }
}
