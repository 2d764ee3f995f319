package egoist.sim.sweep;

import egoist.config.Nearest;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Percentages;
import egoist.protocol.parameter.RefusalException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A filter that selects simulations by their settings, such as {@code policy=best-response,k=3..5} or
 * {@code loss < 0.1 and k > 2}.
 *
 * <p>Comparisons are joined by {@code and} (or a comma) and by {@code or}, which has lower precedence. The operators
 * are {@code = != < <= > >=}. Numbers and durations are compared by value, anything else as text. The right side may be
 * another name, as in {@code k < n}. After {@code =} and {@code !=} it may also list alternatives ({@code 2|4|8}) and
 * ranges ({@code 3..5}).
 */
public final class Condition {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
    private static final Pattern DURATION = Pattern.compile(Durations.PATTERN);

    /** The condition that is always true. */
    public static final Condition ALL = new Condition("", List.of());

    private final String text;
    private final List<List<Comparison>> anyOf;

    /**
     * A comparison of a named value with a literal or another name.
     *
     * @param quoted whether the right side was quoted, and so is not read as a name, a list or a range
     */
    record Comparison(String name, String operator, String right, boolean quoted) {}

    Condition(String text, List<List<Comparison>> anyOf) {
        this.text = text;
        this.anyOf = anyOf;
    }

    /**
     * Parses a condition. Blank text gives the condition that is always true.
     *
     * @throws IllegalArgumentException if the text is invalid; the message gives the column and what was expected
     */
    public static Condition parse(String text) {
        return text.isBlank() ? ALL : new ConditionParser(text).condition();
    }

    /**
     * Returns a condition with the same text that also limits each policy to some values of k.
     *
     * @param degrees the values of k by the policy's label; other policies are excluded
     */
    public Condition withDegrees(Map<String, Set<Integer>> degrees) {
        List<List<Comparison>> narrowed = new ArrayList<>();
        for (List<Comparison> own : anyOf.isEmpty() ? List.of(List.<Comparison>of()) : anyOf) {
            degrees.forEach((policy, values) -> values.forEach(degree -> {
                List<Comparison> all = new ArrayList<>(own);
                all.add(new Comparison("policy", "=", policy, true));
                all.add(new Comparison("k", "=", degree.toString(), true));
                narrowed.add(all);
            }));
        }
        return new Condition(text, narrowed);
    }

    /** Returns the names on the left sides of the comparisons. */
    public Set<String> names() {
        Set<String> names = new TreeSet<>();
        anyOf.forEach(all -> all.forEach(comparison -> names.add(comparison.name)));
        return names;
    }

    /**
     * Evaluates the condition.
     *
     * @param values the value of each name
     * @throws IllegalArgumentException if the condition uses an unknown name, or applies an ordering operator to text
     */
    public boolean holds(Map<String, String> values) {
        return anyOf.isEmpty()
                || anyOf.stream().anyMatch(all -> all.stream().allMatch(comparison -> holds(comparison, values)));
    }

    /**
     * Checks that the condition can be evaluated, and that each alternative after {@code =} occurs.
     *
     * @param axes the values that each name takes
     * @throws IllegalArgumentException if not
     */
    public void check(Map<String, Set<String>> axes) {
        Map<String, String> sample = new LinkedHashMap<>();
        axes.forEach((name, values) -> values.forEach(value -> sample.put(name, value)));
        for (Comparison each : anyOf.stream().flatMap(List::stream).toList()) {
            for (String value : axes.getOrDefault(each.name, Set.of(""))) {
                sample.replace(each.name, value);
                var unused = holds(each, sample);
            }
            if (each.operator.equals("=") && !each.quoted && !axes.containsKey(each.right)) {
                Set<String> values = axes.getOrDefault(each.name, Set.of());
                for (String wanted : each.right.split(" *\\| *", -1)) {
                    if (values.stream().noneMatch(value -> matches(value, wanted))) {
                        throw new RefusalException(
                                "there is no " + each.name + " '" + wanted + "'; " + Nearest.choices(wanted, values));
                    }
                }
            }
        }
    }

    private static boolean holds(Comparison comparison, Map<String, String> values) {
        String left = values.get(comparison.name);
        if (left == null) {
            throw new RefusalException(
                    "there is no '" + comparison.name + "'; " + Nearest.choices(comparison.name, values.keySet()));
        }
        String other = comparison.quoted ? null : values.get(comparison.right);
        boolean equality = comparison.operator.equals("=") || comparison.operator.equals("!=");
        if (other != null || comparison.quoted || !equality) {
            return compare(left, comparison.operator, other == null ? comparison.right : other);
        }
        boolean among = Pattern.compile("|", Pattern.LITERAL)
                .splitAsStream(comparison.right)
                .anyMatch(alternative -> matches(left, alternative.strip()));
        return among == comparison.operator.equals("=");
    }

    private static boolean matches(String left, String alternative) {
        int dots = alternative.indexOf("..");
        return dots > 0
                ? compare(left, ">=", alternative.substring(0, dots))
                        && compare(left, "<=", alternative.substring(dots + 2))
                : compare(left, "=", alternative);
    }

    private static boolean compare(String left, String operator, String right) {
        double a = magnitude(left);
        double b = magnitude(right);
        boolean ordered = !Double.isNaN(a) && !Double.isNaN(b) && isDuration(left) == isDuration(right);
        if (!ordered && !operator.equals("=") && !operator.equals("!=")) {
            throw new RefusalException("'" + left + "' " + operator + " '" + right + "' compares text; only"
                    + " numbers and durations have an order");
        }
        int order = ordered ? Double.compare(a, b) : left.compareTo(right);
        return switch (operator) {
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            case "!=" -> order != 0;
            default -> order == 0;
        };
    }

    /** Returns the value of a number, percentage or duration, or NaN for other text. Negative zero becomes zero. */
    private static double magnitude(String text) {
        if (NUMBER.matcher(text).matches()) {
            return Double.parseDouble(text) + 0.0;
        }
        if (Percentages.matches(text)) {
            return Percentages.fraction(text);
        }
        return isDuration(text) ? Durations.micros(text) : Double.NaN;
    }

    private static boolean isDuration(String text) {
        return DURATION.matcher(text).matches();
    }

    /** Returns the condition's source text. */
    @Override
    public String toString() {
        return text;
    }
}
