package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.ConfigReader;
import egoist.config.GivenSetting;
import egoist.config.Key;
import egoist.config.KeyPath;
import egoist.config.Origin;
import egoist.config.Problem;
import egoist.config.Setting;
import egoist.config.Shape;
import egoist.config.Source;
import egoist.config.YamlValue.YamlScalar;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Outcomes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Declares, reads and checks the {@code compare:} block of a scenario file. The block says which alternatives to rank,
 * such as neighbour selection policies, and by which result, such as the path cost. This class also checks the
 * scenario's {@code assert} key, whose conditions on the results may refer to settings that the experiment varies.
 *
 * <p>A command-line override ({@code --set}) may remove something that the block refers to, such as one of the
 * policies. This is not an error, because the user has asked for a different experiment. The affected part of the block
 * is then ignored, and the user gets a warning.
 */
final class CompareBlock {
    private static final String PREFIX = ComparisonSettings.KEY + ".";

    private final Sweep sweep;
    private final List<ComparisonSettings.InvalidException> errors = new ArrayList<>();
    private final ComparisonSettings stated;
    private final Optional<ComparisonSettings> comparison;

    CompareBlock(Sweep sweep) {
        this.sweep = sweep;
        ComparisonSettings written = ComparisonSettings.of(key -> sweep.base().setting(PREFIX + key));
        String axis = sweep.base().axes().stream()
                .filter(each -> each.key().equals(written.among()))
                .map(Axis::name)
                .findFirst()
                .orElse(written.among());
        this.stated = written.with("among", axis);
        this.comparison = given(PREFIX).isPresent() ? usable(stated) : Optional.empty();
    }

    static Key key() {
        return Key.block(
                ComparisonSettings.KEY,
                Shape.Block.of(ComparisonSettings.PARAMETERS),
                "what the study compares, and by which result; the output and the report begin with that ranking");
    }

    /**
     * Returns the overrides, followed by one that resets {@code more-is-better} if they replace the result for which
     * that flag was given. A flag in a file refers to the {@code by} of that file. A flag in an override refers to the
     * {@code by} of the overrides up to that one.
     */
    static List<GivenSetting> withoutStaleDirection(ConfigReader reader, Source file, List<GivenSetting> over) {
        KeyPath by = KeyPath.ROOT.child(ComparisonSettings.KEY).child("by");
        KeyPath direction = KeyPath.ROOT.child(ComparisonSettings.KEY).child("more-is-better");
        Optional<Source> givenIn = reader.written(file, over, direction)
                .filter(flag -> Boolean.TRUE.equals(flag.value()))
                .map(flag -> flag.origin().source());
        if (givenIn.isEmpty()) {
            return over;
        }
        int position = over.stream().map(GivenSetting::source).toList().indexOf(givenIn.get());
        String asked = reader.written(file, over, by).map(YamlScalar::text).orElse(ComparisonSettings.DEFAULT.by());
        boolean isStale = reader.written(file, over.subList(0, position + 1), by)
                .filter(meant -> meant.origin().source().kind() == givenIn.get().kind())
                .filter(meant -> !Outcomes.shareDirection(meant.text(), asked))
                .isPresent();
        List<GivenSetting> all = new ArrayList<>(over);
        if (isStale) {
            all.add(GivenSetting.flag("--set " + by, direction.toString(), "false"));
        }
        return all;
    }

    Optional<ComparisonSettings> comparison() {
        return comparison;
    }

    List<String> notes() {
        return errors.stream()
                .map(error -> "with these overrides, '"
                        + (comparison.isPresent() ? PREFIX + error.key() : ComparisonSettings.KEY) + "' is ignored: "
                        + error.getMessage())
                .toList();
    }

    List<Problem> problems(List<GivenSetting> overrides) {
        List<Problem> problems = new ArrayList<>();
        for (ComparisonSettings.InvalidException error : errors) {
            if (!isOverridden(error.key(), overrides)) {
                Origin origin =
                        given(PREFIX + error.key()).or(() -> given(PREFIX)).orElseThrow();
                problems.add(Problem.of(
                        ScenarioCodes.IMPOSSIBLE_COMPARISON,
                        origin,
                        KeyPath.ROOT.child(ComparisonSettings.KEY).child(error.key()),
                        String.valueOf(error.getMessage())));
            }
        }
        sweep.base().assertions().stream()
                .flatMap(assertion -> assertion.problems(axes()).stream())
                .distinct()
                .forEach(message -> problems.add(Problem.of(
                        ScenarioCodes.NO_ASSERTION,
                        given("assert").orElseThrow(),
                        KeyPath.ROOT.child("assert"),
                        message)));
        return problems;
    }

    private Optional<Origin> given(String prefix) {
        return sweep.base().settings().stream()
                .filter(setting -> setting.path().startsWith(prefix))
                .map(Setting::origin)
                .filter(origin -> !origin.isDefault())
                .findFirst();
    }

    /** Returns whether an override, rather than a mistake, may be why a key of {@code compare} names nothing. */
    private boolean isOverridden(String key, List<GivenSetting> overrides) {
        List<String> paths = overrides.stream()
                .map(each -> each.source().text().split("=", 2)[0].strip())
                .toList();
        if (paths.contains(ComparisonSettings.KEY)
                || paths.contains(PREFIX + key)
                || (key.equals("by") && Outcomes.find(stated.by()).isEmpty())) {
            return false;
        }
        String causes = switch (key) {
            case "by" ->
                "applications|messages|mode|workload|churn|misbehaviour|game.newcomers|game$|groups|policies|sweep";
            case "among", ComparisonSettings.GROUP -> "sweep|mode|groups";
            case "against" ->
                Map.of(ComparisonSettings.POLICY, "policies", "k", "k", "n", "peers")
                                .getOrDefault(stated.among(), "sweep|mode|metric|groups|applications")
                        + "|compare.among";
            default -> "sweep|mode|metric|groups|applications|policies|k|peers|compare.among";
        };
        return paths.stream().anyMatch(path -> path.matches("(" + causes + ")([.\\[].*)?"));
    }

    private Optional<ComparisonSettings> usable(ComparisonSettings asked) {
        try {
            Map<String, Set<String>> axes = axes();
            Set<String> offered = all(scenario -> OfferedOutcomes.of(scenario).stream());
            if (asked.readsGroups(sweep.axes())) {
                List<String> groups = all(scenario -> scenario.groups().names().stream()).stream()
                        .toList();
                asked.checkGroups(groups, offered);
                axes.putIfAbsent(
                        asked.labelAxis(),
                        offered.stream()
                                .filter(name -> name.endsWith("-copies"))
                                .map(ComparisonSettings::application)
                                .collect(Collectors.toSet()));
                if (asked.isAmong(ComparisonSettings.GROUP, sweep.axes())) {
                    axes.put(ComparisonSettings.GROUP, new LinkedHashSet<>(groups));
                }
            } else {
                checkOutcome(asked, offered, axes);
            }
            asked.check(axes);
            return Optional.of(asked);
        } catch (ComparisonSettings.InvalidException e) {
            errors.add(e);
            return e.key().matches("against|where") ? usable(asked.with(e.key(), "")) : Optional.empty();
        }
    }

    /** Returns advice if the comparison is by a result of messages but the scenario measures none; otherwise empty. */
    private static String adviceOnMessages(ComparisonSettings asked, Set<String> offered) {
        return asked.by().contains("messages-") && offered.stream().noneMatch(name -> name.contains("messages-"))
                ? "; messages are measured only with 'messages.rate', and in mode game only with 'messages.repair: false'"
                : "";
    }

    /** Checks {@code by}, and adds an axis of the applications' labels if applications are compared. */
    private void checkOutcome(ComparisonSettings asked, Set<String> offered, Map<String, Set<String>> axes) {

        boolean labels = asked.isAmong(asked.labelAxis(), sweep.axes());
        UnaryOperator<String> named = labels ? MeasureLabels::plain : UnaryOperator.identity();
        List<String> wanted = List.of(asked.by(), asked.by().replaceFirst(":.+", ":*"));
        List<String> found = offered.stream()
                .filter(name -> wanted.contains(named.apply(name)))
                .toList();
        Set<String> own = all(scenario ->
                scenario.measures().stream().map(measure -> MeasureLabels.labelled(measure.label(), asked.by())));
        if (found.isEmpty()
                && sweep.scenarios().values().stream()
                        .anyMatch(scenario -> RecordingPolicies.mayRecord(scenario, asked.by(), offered))) {
            own.add(asked.by());
        }
        // The names of a user's results are known only after the run.
        found = found.isEmpty() ? List.copyOf(own) : found;
        if (found.isEmpty()) {
            throw new ComparisonSettings.InvalidException(
                    "by",
                    ComparisonSettings.unknown(
                                    "result or measure",
                                    asked.by(),
                                    offered.stream().map(named).distinct().toList())
                            + adviceOnMessages(asked, offered));
        }
        if (labels) {
            axes.put(
                    asked.labelAxis(),
                    new LinkedHashSet<>(
                            found.stream().map(ComparisonSettings::application).toList()));
        }
    }

    private Map<String, Set<String>> axes() {
        Map<String, Set<String>> axes = new LinkedHashMap<>();
        axes.put(
                ComparisonSettings.POLICY,
                all(scenario -> scenario.policies().stream().map(Scenario.Chosen::label)));
        axes.put("k", all(scenario -> scenario.degrees().stream().map(String::valueOf)));
        axes.put("n", all(scenario -> scenario.peers().stream().map(String::valueOf)));
        axes.put("metric", all(scenario -> scenario.metrics().stream().map(Scenario.Chosen::name)));
        sweep.base().axes().forEach(axis -> axes.put(axis.name(), new LinkedHashSet<>(axis.values())));
        return axes;
    }

    private Set<String> all(Function<Scenario, Stream<String>> values) {
        return sweep.scenarios().values().stream().flatMap(values).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
