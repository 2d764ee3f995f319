package egoist.sim.result;

import egoist.config.Nearest;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.sweep.Condition;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The {@code compare} block of a scenario file, which says how the simulator ranks its results. The block names the
 * quantity that decides, such as the path cost, and the parameter whose values compete, such as the neighbour selection
 * policy.
 *
 * @param by the name of the {@linkplain Outcomes quantity} that decides
 * @param among the parameter whose values are compared
 * @param against the reference, which is the value of that parameter to which changes refer; empty for the best value
 * @param group the group of peers whose result is compared; empty for all peers
 * @param where a condition that selects the results to compare; empty for all
 * @param moreIsBetter whether more is better even if the quantity is declared otherwise
 */
public record ComparisonSettings(
        String by, String among, String against, String group, String where, boolean moreIsBetter) {
    /** The name of the block, and of the manifest's field. */
    public static final String KEY = "compare";

    public static final String POLICY = "policy";

    /** The axis of the labels of applications, unless the sweep has an axis of this name. */
    public static final String APPLICATION = "application";

    /** Another name of {@link #APPLICATION}, for the labels that classes of messages give to their measures. */
    public static final String CLASS = "class";

    /** The axis of the groups of peers, unless the sweep has an axis of this name. */
    public static final String GROUP = "group";

    /** The value of an application without a label on the axis of applications. No label has parentheses. */
    private static final String NO_LABEL = "(no label)";

    /** The manifest's field with the result that decides if the scenario has no {@code compare} block. */
    public static final String DEFAULT_FIGURE = "default_figure";

    /** The comparison whose keys all have their defaults. */
    public static final ComparisonSettings DEFAULT = new ComparisonSettings("cost", POLICY, "", "", "", false);

    /** The keys of the block. */
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.text("by", DEFAULT.by, "the result or measure that decides, like messages-p90-ms or stretch:p95"),
            Parameter.text(
                    "among",
                    POLICY,
                    "what is compared: policy, k, n, metric, mode, an axis of the sweep, application (their labels), class (of messages) or group"),
            new Parameter(
                    "against",
                    Parameter.Kind.TEXT,
                    "",
                    0,
                    Integer.MAX_VALUE,
                    List.of(),
                    "the value of 'among' to which changes refer; the best one by default"),
            Parameter.text(GROUP, "", "the group of peers whose result or measure decides; all peers by default"),
            Parameter.text(
                    "where",
                    "",
                    "condition that selects the results to compare, like k = 8; all simulations run regardless"),
            Parameter.flag("more-is-better", false, "whether more is better although 'by' declares the opposite"));

    private static final int MAX_LISTED = 30;

    /** Thrown if one key of the {@code compare} block has an invalid value. */
    public static final class InvalidException extends RefusalException {
        private static final long serialVersionUID = 1;
        private final String key;
        private final @Nullable String run;

        public InvalidException(String key, String message) {
            this(key, message, null);
        }

        public InvalidException(String key, String message, @Nullable String run) {
            super(message);
            this.key = key;
            this.run = run;
        }

        /** Returns the folder whose results do not allow the comparison, if two runs are compared. */
        public Optional<String> run() {
            return Optional.ofNullable(run);
        }

        public String key() {
            return key;
        }
    }

    /** Reads a comparison from the text of each key. */
    public static ComparisonSettings of(UnaryOperator<String> values) {
        return new ComparisonSettings(
                values.apply("by"),
                values.apply("among"),
                values.apply("against"),
                values.apply(GROUP),
                values.apply("where"),
                Boolean.parseBoolean(values.apply("more-is-better")));
    }

    /** Returns the comparison in the manifest of a run, if there is one. */
    public static Optional<ComparisonSettings> in(JsonNode manifest) {
        return Optional.of(manifest.path(KEY))
                .filter(JsonNode::isObject)
                .map(stored -> of(key -> stored.path(key).asString("")));
    }

    /**
     * Returns the comparison of a run that states none. It is by the cost, except that 0.12 to 0.17 ranked churn and
     * faults by the existing paths, because their cost had a penalty.
     */
    public static ComparisonSettings defaultIn(JsonNode manifest) {
        return DEFAULT.with("by", manifest.path(DEFAULT_FIGURE).asString(DEFAULT.by));
    }

    /** Returns the text of each key. */
    public Map<String, String> values() {
        return new TreeMap<>(Map.of(
                "by",
                by,
                "among",
                among,
                "against",
                against,
                GROUP,
                group,
                "where",
                where,
                "more-is-better",
                Boolean.toString(moreIsBetter)));
    }

    /** Returns a copy with another value of one key. */
    public ComparisonSettings with(String key, String value) {
        return of(name -> name.equals(key) ? value : values().getOrDefault(name, ""));
    }

    /** Returns whether this comparison says that more of an outcome is better. */
    public boolean prefersMore(String outcome) {
        return moreIsBetter && Outcomes.shareDirection(by, outcome);
    }

    /** Returns whether the outcome is that of a group, given the axes of the sweep. */
    public boolean readsGroups(List<String> swept) {
        return !group.isEmpty() || isAmong(GROUP, swept);
    }

    /** Returns whether the groups or the applications are compared, and not an axis of the sweep with that name. */
    public boolean isAmong(String axis, List<String> swept) {
        return among.equals(axis) && !swept.contains(axis);
    }

    /** Returns the name by which this comparison calls the axis of the measures' labels. */
    public String labelAxis() {
        return among.equals(CLASS) ? CLASS : APPLICATION;
    }

    /** Returns the settings that compare by another outcome, in that outcome's own direction. */
    public Remedy changeTo(String outcome) {
        Remedy remedy = Remedy.set(KEY + ".by", outcome);
        return moreIsBetter ? remedy.and(KEY + ".more-is-better", false) : remedy;
    }

    /** Returns the value of a measure on the axis of applications. */
    public static String application(String measure) {
        return MeasureLabels.label(measure).isEmpty() ? NO_LABEL : MeasureLabels.label(measure);
    }

    /**
     * Checks that the groups exist and have the outcome.
     *
     * @param measures the names of the run's measures
     * @throws InvalidException if they do not
     */
    public void checkGroups(List<String> groups, Collection<String> measures) {
        if (!group.isEmpty()) {
            require(GROUP, GROUP, group, groups);
        }
        if (groups.isEmpty()) {
            throw new InvalidException("among", "the scenario has no 'groups' to compare");
        }
        Set<String> names = new LinkedHashSet<>(
                GroupColumns.ALL.stream().map(ResultColumn::name).toList());
        if (hasOnlyMessages(measures)) {
            names.removeIf(name -> name.endsWith("-ms"));
        }
        measures.stream()
                .filter(name -> name.matches("[^:]*:group-.*")
                        && GroupColumns.called(name.split(":", 2)[0]).isEmpty())
                .map(name -> name.split(":", 2)[0])
                .forEach(name -> names.addAll(List.of(name, MeasureLabels.plain(name))));
        require(
                "by",
                "result or measure of a group",
                GroupColumns.called(by).map(ResultColumn::name).orElse(by),
                names);
    }

    /**
     * Returns whether peers published messages in a run that lacks the application {@code propagation}. The times in
     * {@code groups.csv} then do not describe those messages.
     */
    public static boolean hasOnlyMessages(Collection<String> measures) {
        return measures.stream().anyMatch(name -> name.endsWith("messages-copies"))
                && measures.stream().noneMatch(name -> name.endsWith("propagation-reached"));
    }

    /**
     * Checks {@code among}, {@code where} and {@code against}.
     *
     * @param axes the values of each axis
     * @throws InvalidException if a key names something that does not exist
     */
    public void check(Map<String, Set<String>> axes) {
        Set<String> names = new LinkedHashSet<>(axes.keySet());
        names.addAll(List.of(labelAxis(), GROUP));
        require("among", "axis", among, names);
        if (among.equals("metric") && (Outcomes.followsMetric(by) || by.contains("efficiency"))) {
            throw new InvalidException(
                    "among", "'" + by + "' means something else under each metric, so it cannot compare them");
        }
        try {
            Condition.parse(where).check(axes);
        } catch (RefusalException e) {
            throw new InvalidException("where", String.valueOf(e.getMessage()));
        }
        if (!against.isEmpty()) {
            require("against", among, against, axes.getOrDefault(among, Set.of()));
        }
    }

    /** @throws InvalidException if the name is not among the valid ones */
    static void require(String key, String kind, String name, Collection<String> valid) {
        if (!valid.contains(name)) {
            throw new InvalidException(key, unknown(kind, name, valid));
        }
    }

    /** The nearest spelling of {@code error:300} may be {@code error:200}, although there is {@code error:304}. */
    private static Optional<String> nearestInSeries(String name, Collection<String> valid) {
        OptionalDouble wanted = RecordNames.time(name);
        String series = name.substring(0, name.indexOf(':') + 1);
        return valid.stream()
                .filter(each -> wanted.isPresent()
                        && each.startsWith(series)
                        && RecordNames.time(each).isPresent())
                .min(Comparator.comparingDouble(
                        each -> Math.abs(RecordNames.time(each).orElseThrow() - wanted.orElseThrow())));
    }

    /** Returns the message for a wrong name, with the nearest valid one. */
    public static String unknown(String kind, String name, Collection<String> valid) {
        String nearest = valid.stream()
                .filter(each -> each.endsWith("/" + name) || each.endsWith("." + name) || each.startsWith(name + ":"))
                .findFirst()
                .or(() -> nearestInSeries(name, valid))
                .or(() -> Nearest.of(name, valid))
                .map(near -> "did you mean '" + near + "'? ")
                .orElse("");
        String all = valid.size() > MAX_LISTED
                ? "there are " + valid.size() + ", such as " + valid.iterator().next()
                : valid.isEmpty() ? "there are none" : "there are " + String.join(", ", valid);
        return ("there is no " + kind + " '" + name + "'; " + nearest
                        + (valid.size() > MAX_LISTED && !nearest.isEmpty() ? "" : all))
                .strip();
    }
}
