package egoist.sim.report.figure;

import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Percentages;
import egoist.sim.report.Treatment;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A parameter that an experiment varies, such as the number of peers or the loss rate, with the values that it takes.
 * Charts and heat maps use such parameters as their axes.
 *
 * @param values the values as written in the results; sorted if they are numbers or durations, otherwise in order of
 *     appearance
 */
record Dimension(String name, List<String> values) {
    static final String PEERS = "n";
    static final String DEGREE = "k";

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
    private static final Pattern DURATION = Pattern.compile(Durations.PATTERN);

    /**
     * Matches a file path and captures the name without folder and extension, which is all that a chart label needs.
     */
    private static final Pattern FILE = Pattern.compile("(?:.*[/\\\\])?([^/\\\\]+?)\\.[A-Za-z][A-Za-z0-9]*(\\.gz)?");

    Dimension {
        values = List.copyOf(values);
    }

    /**
     * Returns the dimensions that a run varies: the swept settings, then n and k. The number of peers is omitted if a
     * swept setting, such as a data file, determines it.
     */
    static List<Dimension> of(List<Treatment> rows) {
        Set<String> names = axes(rows);
        if (!peersFollow(rows)) {
            names.add(PEERS);
        }
        names.add(DEGREE);
        return names.stream()
                .map(name -> of(rows, name))
                .filter(dimension -> dimension.values.size() > 1)
                .toList();
    }

    /** Returns the dimensions in the order of their charts: the swept settings, then k and n. */
    static List<Dimension> ordered(List<Treatment> rows) {
        return of(rows).stream()
                .sorted(Comparator.comparing(dimension -> dimension.name.equals(PEERS)))
                .toList();
    }

    /**
     * Returns the dimension (a swept setting, n or k) with the given name, holding the values that it has in the
     * rows. The dimension is returned even if all rows have the same value.
     */
    static Dimension of(List<Treatment> rows, String name) {
        return new Dimension(name, values(rows, name));
    }

    private static Set<String> axes(List<Treatment> rows) {
        Set<String> names = new LinkedHashSet<>();
        rows.forEach(row -> names.addAll(row.point().values().keySet()));
        return names;
    }

    /** Returns whether the number of peers varies and is determined by a swept setting. */
    static boolean peersFollow(List<Treatment> rows) {
        return axes(rows).stream().anyMatch(axis -> followsFrom(axis, rows));
    }

    private static boolean followsFrom(String axis, List<Treatment> rows) {
        return values(rows, PEERS).size() > 1
                && Figures.groups(rows, row -> at(row, axis)).values().stream()
                        .allMatch(there -> values(there, PEERS).size() == 1);
    }

    /** Returns a row's value of the named dimension. */
    static String at(Treatment row, String name) {
        String value = row.point().values().get(name);
        return value != null ? value : Integer.toString(name.equals(PEERS) ? row.peers() : row.degree());
    }

    private static List<String> values(List<Treatment> rows, String name) {
        List<String> values = rows.stream().map(row -> at(row, name)).distinct().toList();
        return areNumbers(values)
                ? sorted(values, Comparator.comparingDouble(Dimension::number))
                : are(DURATION, values) ? sorted(values, Comparator.comparingLong(Durations::micros)) : values;
    }

    private static boolean are(Pattern form, List<String> values) {
        return values.stream().allMatch(value -> form.matcher(value).matches());
    }

    private static List<String> sorted(List<String> values, Comparator<String> order) {
        return values.stream().sorted(order).toList();
    }

    /** Returns whether all values are numbers, so that they can be placed on a numeric axis. */
    boolean isNumeric() {
        return areNumbers(values);
    }

    private static boolean areNumbers(List<String> values) {
        return values.stream().allMatch(value -> NUMBER.matcher(value).matches() || Percentages.matches(value));
    }

    private static double number(String value) {
        return Percentages.matches(value) ? Percentages.fraction(value) : Double.parseDouble(value);
    }

    /** Returns whether the axis is in per cent, because a value was written so. */
    boolean isPercent() {
        return isNumeric() && values.stream().anyMatch(Percentages::matches);
    }

    /** Returns the position of a value on a numeric axis. */
    double position(String value) {
        return Percentages.matches(value)
                ? Double.parseDouble(value.replace("%", ""))
                : Double.parseDouble(value) * (isPercent() ? 100 : 1);
    }

    /** Returns the values as axis labels. File paths are shortened to their base names if these are distinct. */
    List<String> labels() {
        if (isNumeric() || !are(FILE, values)) {
            return values;
        }
        List<String> names = values.stream()
                .map(value -> FILE.matcher(value).replaceFirst("$1"))
                .toList();
        return names.stream().distinct().count() == names.size() ? names : values;
    }
}
