package egoist.sim.assertion;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.NumberStyle;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of the {@code assert} block in a scenario file, which states what the simulation results must satisfy. An
 * example is {@code cost.best-response < 0.8 * cost.k-random where k >= 3}. The assertion must hold for every
 * combination of parameters that satisfies the {@code where} clause.
 *
 * <p>Each side is an arithmetic expression of numbers and terms. The term {@code cost.k-random} is the result
 * {@code cost} of the neighbour selection policy {@code k-random}, averaged over the random seeds. {@link #parse}
 * describes the other kinds of term.
 */
public final class Assertion {
    private final String text;
    private final Term left;
    private final String operator;
    private final Term right;
    private final Predicate<Setting> where;
    private final Predicate<String> inMode;
    private final List<Reference> references;

    /** The beginning of a term that compares a result of mode {@code live} with the simulated one. */
    static final String LIVE_RATIO = "live-ratio(";

    /** The values of {@code mode}. This package comes before the scenario, which declares them. */
    static final List<String> MODES = List.of("game", "protocol", "live");

    /** The beginning of a term that reads {@code measures.csv}. */
    static final String MEASURE = "measure(";

    /** Names of the summary's quantities that assertions may use. */
    static final List<String> FIGURES = ResultColumn.ALL.stream()
            .filter(ResultColumn::isCompared)
            .flatMap(column -> column.equals(ResultColumn.COST) ? Stream.of("cost", "ratio") : Stream.of(column.name()))
            .toList();

    /**
     * The results of one policy with one combination of parameters.
     *
     * @param figures the mean of each result, by name; NaN or missing if it does not apply
     * @param group the group of peers that the results describe; empty for all peers
     */
    public record Finding(String policy, Setting setting, Map<String, Double> figures, String group) {
        public Finding {
            figures = Map.copyOf(figures);
        }

        /** Creates the results of all peers together. */
        public Finding(String policy, Setting setting, Map<String, Double> figures) {
            this(policy, setting, figures, "");
        }
    }

    /**
     * The conditions under which policies are compared: the metric, the number of peers n, the links per peer k, and
     * the values of any other parameters that the scenario sweeps over.
     */
    public record Setting(String metric, int peers, int degree, Point point) {

        /** Returns a text such as {@code delay, n = 50, k = 3, loss = 0.1}. */
        @Override
        public String toString() {
            return metric + ", n = " + peers + ", k = " + degree
                    + (point.values().isEmpty() ? "" : ", " + point);
        }
    }

    /**
     * An arithmetic expression in an assertion. It is evaluated on the results of all policies for one combination of
     * metric, n and k.
     */
    interface Term {
        double value(ToDoubleFunction<Reference> findings);
    }

    Assertion(
            String text,
            Term left,
            String operator,
            Term right,
            Predicate<Setting> where,
            Predicate<String> inMode,
            List<Reference> references) {
        this.inMode = inMode;
        this.text = text;
        this.left = left;
        this.operator = operator;
        this.right = right;
        this.where = where;
        this.references = List.copyOf(references);
    }

    /** Returns the names of the measures that the terms read. */
    public List<String> measures() {
        return references.stream()
                .map(Reference::figure)
                .filter(figure -> figure.endsWith(")"))
                .map(figure -> figure.substring(figure.indexOf('(') + 1, figure.length() - 1))
                .toList();
    }

    /** Returns a message for each term that a run with the given policies and groups cannot evaluate. */
    public List<String> problems(List<String> policies, List<String> groups) {
        return references.stream()
                .map(reference -> reference.problem(policies, groups))
                .filter(problem -> !problem.isEmpty())
                .toList();
    }

    /** Returns a message for each axis or value in brackets that is not among the given ones. */
    public List<String> problems(Map<String, Set<String>> axes) {
        List<String> names = axes.keySet().stream()
                .filter(axis -> !axis.equals(ComparisonSettings.POLICY))
                .toList();
        List<String> problems = new ArrayList<>();
        references.forEach(term -> term.fixed().forEach((axis, value) -> {
            if (axis.equals("mode") && MODES.contains(value)) {
                return;
            }
            if (!names.contains(axis)) {
                problems.add(ComparisonSettings.unknown("axis", axis, names));
            } else if (!axes.getOrDefault(axis, Set.of()).contains(value)) {
                problems.add(ComparisonSettings.unknown(axis, value, axes.getOrDefault(axis, Set.of())));
            }
        }));
        return problems;
    }

    /**
     * The result of checking an assertion.
     *
     * @param detail the settings in which it holds, or the first in which it fails, with both values
     */
    public record Outcome(String assertion, boolean holds, String detail) {
        /**
         * Returns a line such as {@code ✓ cost.a < cost.b (in all 7 settings)}, with a cross if the assertion failed.
         */
        @Override
        public String toString() {
            return (detail.startsWith("skipped") ? "- " : holds ? "✓ " : "✗ ") + assertion + " (" + detail + ")";
        }
    }

    /**
     * Parses one assertion. A policy's label needs double quotes if it has characters other than letters, digits,
     * {@code -} and {@code _}. Besides {@code RESULT.POLICY}, there are these kinds of term, with placeholders in
     * capitals:
     *
     * <ul>
     *   <li>{@code measure(NAME).POLICY} reads an additional result from {@code measures.csv}. A value of that file's
     *       column {@code at} can follow a colon, as in {@code measure(stretch:p95)}.
     *   <li>{@code live-ratio(NAME).POLICY} is a result measured over real sockets ({@code mode: live}), divided by the
     *       simulated result. An assertion about a mode that was not run is skipped, so a scenario can be run in fewer
     *       modes than it lists.
     *   <li>{@code RESULT.POLICY.GROUP} is the result of one group of peers. With {@code RESULT.GROUP}, the assertion
     *       must hold under every policy. Simulations in which the group has no peers are skipped.
     *   <li>Brackets after a term fix the value of a parameter. For example, {@code cost.k-random[k=4] < cost.k-random}
     *       compares the cost at k = 4 with the cost at each other k.
     * </ul>
     *
     * @throws IllegalArgumentException if the line is invalid; the message gives the column and what was expected
     */
    static Assertion parse(String line) {
        return new AssertionParser(line).assertion();
    }

    /** Returns the name under which a {@link Finding} holds a measure of {@code measures.csv}, such as {@code measure(stretch:p95)}. */
    public static String measure(String name, String at) {
        return MEASURE + name + (at.isEmpty() ? "" : ":" + at) + ")";
    }

    /** Returns the name under which a {@link Finding} of mode live holds the ratio of a result to the simulated one. */
    public static String liveRatio(String figure) {
        return LIVE_RATIO + figure + ")";
    }

    /** Parses one assertion from each line that is not blank. */
    public static List<Assertion> parseAll(String block) {
        return block.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .map(Assertion::parse)
                .toList();
    }

    /**
     * Checks the assertion against the results of a run. If a mean may look too good, the assertion must also hold for
     * the worst value that the mean could have.
     *
     * @param mode the mode of the findings, unless the run varies the mode; empty if unknown
     */
    public Outcome check(List<Finding> findings, String mode, AssertionCaveats caveats) {
        Function<Finding, String> modeOf =
                finding -> finding.setting.point.values().getOrDefault("mode", mode);
        List<String> modes = findings.stream().map(modeOf).distinct().toList();
        boolean ratio = references.stream().anyMatch(term -> term.figure().startsWith(LIVE_RATIO));
        Predicate<String> wanted = ratio ? inMode.and(each -> each.equals("live") && modes.size() > 1) : inMode;
        boolean lacksMode = references.stream()
                .map(term -> term.fixed().get("mode"))
                .anyMatch(named -> named != null && !modes.contains(named));
        if (!modes.isEmpty()
                && MODES.containsAll(modes)
                && (lacksMode || modes.stream().noneMatch(wanted))) {
            return new Outcome(text, true, "skipped: the run has only mode " + String.join(" and ", modes));
        }
        Map<Setting, Map<Reference, List<Finding>>> settings =
                settings(findings, finding -> where.test(finding.setting) && wanted.test(modeOf.apply(finding)));
        List<String> groups = findings.stream()
                .map(Finding::group)
                .filter(group -> !group.isEmpty())
                .distinct()
                .toList();
        List<String> failures = new ArrayList<>();
        Set<String> reasons = new LinkedHashSet<>();
        int checked = 0;
        int unclear = 0;
        boolean oneSeed = true;
        DoubleSummaryStatistics delivered = new DoubleSummaryStatistics();
        for (Map.Entry<Setting, Map<Reference, List<Finding>>> setting : settings.entrySet()) {
            for (Scope scope : Scope.of(setting.getValue(), groups)) {
                checked++;
                try {
                    double leftValue = left.value(scope);
                    double rightValue = right.value(scope);
                    if (!holds(leftValue, rightValue)) {
                        failures.add("at " + setting.getKey() + scope + ": " + digits(leftValue, rightValue)
                                + " against " + digits(rightValue, leftValue));
                    } else {
                        if (scope.isUnclear(caveats, left, right)) {
                            unclear++;
                            oneSeed &= scope.hasOneSeed(caveats);
                        }
                        scope.delivered(caveats).forEach(delivered);
                        scope.caveats(caveats).forEach((affected, caveat) -> {
                            ToDoubleFunction<Reference> worst =
                                    term -> term.equals(affected) ? caveat.worst() : scope.applyAsDouble(term);
                            if (!holds(left.value(worst), right.value(worst))) {
                                reasons.add(caveat.reason());
                            }
                        });
                    }
                } catch (RefusalException e) {
                    reasons.add(String.valueOf(e.getMessage()));
                }
            }
        }
        if (checked == 0) {
            return new Outcome(text, false, "no results to check it against");
        }
        if (!reasons.isEmpty()) {
            return new Outcome(text, false, String.join("; ", reasons));
        }
        if (failures.isEmpty()) {
            String caveat = oneSeed ? "; one seed allows no test" : "; the difference is unclear";
            return new Outcome(
                    text,
                    true,
                    (checked == 1 ? "in the one setting" : "in all " + checked + " settings")
                            + (unclear == 0 ? "" : caveat + (checked == 1 ? "" : " in " + unclear))
                            + (delivered.getCount() == 0
                                    ? ""
                                    : String.format(
                                            Locale.ROOT, "; as little as %.2f %% is delivered", delivered.getMin())));
        }
        return new Outcome(text, false, "not in " + failures.size() + " of " + checked + ": " + failures.get(0));
    }

    /** Returns the settings in which the assertion is checked, each with the results in which every term is read. */
    private Map<Setting, Map<Reference, List<Finding>>> settings(List<Finding> findings, Predicate<Finding> selected) {
        Map<Setting, List<Finding>> all = findings.stream().collect(Collectors.groupingBy(Finding::setting));
        Map<Setting, Map<Reference, List<Finding>>> settings = new LinkedHashMap<>();
        for (Setting setting : findings.stream()
                .filter(selected)
                .map(Finding::setting)
                .distinct()
                .toList()) {
            Map<Reference, List<Finding>> read = new LinkedHashMap<>();
            references.forEach(term -> read.put(term, all.getOrDefault(term.in(setting), List.of())));
            long distinct = references.stream()
                    .map(term -> List.of(term.figure(), term.label(), term.group(), term.in(setting)))
                    .distinct()
                    .count();
            // If all terms fix an axis, each of its values would repeat the same check.
            boolean repeated = references.stream()
                    .limit(1)
                    .anyMatch(first -> !first.in(setting).equals(setting)
                            && references.stream()
                                    .allMatch(term -> term.in(first.in(setting)).equals(term.in(setting))));
            if (distinct == read.size() && !read.containsValue(List.of())) {
                settings.put(repeated ? references.get(0).in(setting) : setting, read);
            }
        }
        return settings;
    }

    private boolean holds(double leftValue, double rightValue) {
        return switch (operator) {
            case "<" -> leftValue < rightValue;
            case "<=" -> leftValue <= rightValue;
            case ">" -> leftValue > rightValue;
            default -> leftValue >= rightValue;
        };
    }

    private static String digits(double value, double otherSide) {
        return Double.isFinite(value) ? NumberStyle.apartFrom(otherSide, value, 6) : "not a number";
    }

    static Term both(Term one, Term other, DoubleBinaryOperator operator) {
        return rows -> operator.applyAsDouble(one.value(rows), other.value(rows));
    }

    /** Returns the assertion's source text. */
    @Override
    public String toString() {
        return text;
    }
}
