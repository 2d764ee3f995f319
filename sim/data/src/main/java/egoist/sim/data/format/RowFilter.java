package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.config.Nearest;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the rows of a user's table that match the setting {@code where}, which requires or excludes given values
 * in given columns. In a table of network measurements, it also recognizes rows that record a lost probe, for example by
 * {@code false} in a column named {@code success}.
 */
final class RowFilter {
    /** The value of {@code where} that keeps all rows. */
    static final String ANY = "*";

    private static final String OR = "|";
    private static final int MAX_CELLS = 1_000;

    /** The name of the network tier (class of service) that cloud providers use by default. */
    private static final String DEFAULT_TIER = "premium";

    private static final Pattern SUCCESS = Pattern.compile("(.* )?(success|successful|ok|reachable|alive)");
    private static final Pattern FAILURE = Pattern.compile("(is )?(lost|failed|timeout|timed out)");
    private static final Pattern STATUS = Pattern.compile("(.* )?(status|result|state|outcome)");
    private static final Pattern LOSS = Pattern.compile("(percent )?(packet )?loss( pct| percent| percentage| rate)?");
    private static final Pattern RECEIVED = Pattern.compile("(packets |pings )?(received|rcvd|rcv|recv)");

    private record Condition(Column column, String value, boolean negated) {
        boolean holds(Table.Row row) {
            return negated != (value.equals(ANY) || matches(row, value) || (value.contains(OR) && matchesOne(row)));
        }

        private boolean matchesOne(Table.Row row) {
            return alternatives().anyMatch(one -> matches(row, one));
        }

        Stream<String> alternatives() {
            return Stream.of(value.split("\\|", -1)).map(String::strip);
        }

        private boolean matches(Table.Row row, String wanted) {
            return row.text(column.index).equalsIgnoreCase(wanted)
                    || row.amount(column.index).number() == Amount.of(wanted).number();
        }

        String text() {
            return column.label() + (negated ? "!=" : "=") + value;
        }
    }

    /** The cell texts, in lower case, with which a status column marks a row as a lost probe. */
    private record LossMarker(int index, Set<String> cells) {}

    private final List<Condition> conditions = new ArrayList<>();
    private final List<LossMarker> lossMarkers = new ArrayList<>();

    /** The values in the conditions that no row has had so far, in the column of any condition that lists them. */
    private final Set<String> unseen = new LinkedHashSet<>();

    /** For each condition, cells that an unseen value may stand for: those that it would have excluded, or selected. */
    private final Map<Condition, Set<String>> otherCells = new HashMap<>();

    private RowFilter() {}

    /** Returns a filter that applies only the setting, without the rules for measurements. */
    static RowFilter only(DataFile file, List<Column> columns, Map<String, String> where) {
        RowFilter filter = new RowFilter();
        where.forEach((key, value) -> filter.conditions.add(new Condition(
                Column.require(file, columns, "where", Selection.column(key)), value, key.endsWith("!"))));
        filter.conditions.stream()
                .flatMap(Condition::alternatives)
                .filter(value -> !value.isEmpty() && !value.equals(ANY))
                .forEach(filter.unseen::add);
        return filter;
    }

    RowFilter(DataFile file, List<Column> columns, Map<String, String> where) {
        RowFilter given = only(file, columns, where);
        conditions.addAll(given.conditions);
        unseen.addAll(given.unseen);
        for (Column column : columns) {
            if (fixes(column)) {
                continue;
            }
            String heading = column.heading.text();
            if (!covers(column)
                    && heading.matches("(.* )?tier")
                    && column.cells.stream().anyMatch(DEFAULT_TIER::equalsIgnoreCase)) {
                conditions.add(new Condition(column, DEFAULT_TIER, false));
            }
            Set<String> cells = column.heading.unit() == null || column.heading.unit() == Unit.PERCENT
                    ? lossCells(heading)
                    : Set.of();
            if (!cells.isEmpty()) {
                lossMarkers.add(new LossMarker(column.index, cells));
            }
        }
    }

    private static Set<String> lossCells(String heading) {
        if (SUCCESS.matcher(heading).matches()) {
            return Set.of("false", "no", "0", "0.0");
        }
        if (FAILURE.matcher(heading).matches()) {
            return Set.of("true", "yes");
        }
        if (STATUS.matcher(heading).matches()) {
            return Set.of("timeout", "lost", "failed", "fail", "failure", "error", "unreachable");
        }
        if (LOSS.matcher(heading).matches()) {
            return Set.of("100", "100.0", "100.00", "100%", "100.0%", "100 %");
        }
        return RECEIVED.matcher(heading).matches() ? Set.of("0", "0.0") : Set.of();
    }

    /** Returns whether one of the conditions for selecting rows refers to this column. */
    boolean covers(Column column) {
        return conditions.stream().anyMatch(condition -> condition.column.index == column.index);
    }

    /** Returns whether a condition lists the values of this column, which therefore holds no measurements. */
    boolean fixes(Column column) {
        return conditions.stream().anyMatch(condition -> condition.column.index == column.index && !condition.negated);
    }

    boolean keeps(Table.Row row) {
        for (Condition condition : conditions) {
            if (!condition.holds(row)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a row is kept, and notes its cells for {@link #requireMeantValues}. */
    boolean selects(Table.Row row) {
        boolean kept = keeps(row);
        for (Condition condition : unseen.isEmpty() ? List.<Condition>of() : conditions) {
            condition
                    .alternatives()
                    .filter(value -> condition.matches(row, value) || condition.matches(row, condition.value))
                    .forEach(unseen::remove);
            Set<String> cells =
                    otherCells.computeIfAbsent(condition, any -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER));
            if ((condition.negated ? kept : !condition.holds(row)) && cells.size() < MAX_CELLS) {
                cells.add(row.text(condition.column.index));
            }
        }
        return kept;
    }

    /**
     * Refuses a value that no row has, if it was probably meant for another. All rows must have been passed to
     * {@link #selects}.
     */
    void requireMeantValues(DataFile file) {
        for (Condition condition : conditions) {
            Set<String> cells = otherCells.getOrDefault(condition, Set.of());
            List<String> filled = cells.stream().filter(cell -> !cell.isEmpty()).toList();
            for (String value :
                    condition.alternatives().filter(unseen::contains).toList()) {
                // A condition such as loss!=100 excludes a measurement that need not occur.
                boolean isLabel = !Amount.of(value).isNumber() || GroupCheck.namesKinds(condition.column);
                boolean isNear = Nearest.of(value, filled).isPresent();
                if (isLabel && (condition.negated ? filled.size() > 1 || (isNear && cells.size() > 1) : isNear)) {
                    throw DataException.in(
                                    file.path(),
                                    "no row has '" + ErrorWording.excerpt(value) + "' in the column '"
                                            + condition.column.displayName() + "', so the condition "
                                            + ErrorWording.excerpt(condition.text())
                                            + (condition.negated ? " keeps" : " leaves out") + " the rows with "
                                            + ErrorWording.list(filled, 6) + "; correct the value, or set 'where: "
                                            + withoutUnseen() + "' if that is right"
                                            + ErrorWording.didYouMean(value, filled))
                            .proposing("where", withoutUnseen());
                }
            }
        }
    }

    /** Returns a value of {@code where} that keeps the same rows, and names only values that occur. */
    private String withoutUnseen() {
        return conditions.stream()
                .map(condition -> {
                    String seen = condition
                            .alternatives()
                            .filter(value -> !unseen.contains(value))
                            .collect(Collectors.joining(OR));
                    return seen.isEmpty() && !condition.value.isEmpty()
                            ? new Condition(condition.column, ANY, false)
                            : new Condition(condition.column, seen, condition.negated);
                })
                .map(Condition::text)
                .collect(Collectors.joining(","));
    }

    /** Returns whether a column such as {@code success} or {@code loss} shows that the row's value is not a measurement. */
    boolean isLostProbe(Table.Row row) {
        for (LossMarker marker : lossMarkers) {
            if (marker.cells.contains(row.text(marker.index).toLowerCase(Locale.ROOT))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the conditions for selecting rows, written in the syntax of the setting {@code where}. */
    String text() {
        return conditions.stream().map(Condition::text).collect(Collectors.joining(","));
    }

    /** Returns for each label of a column the value of {@code where} that selects it and keeps the other conditions. */
    static List<String> choices(Selection selection, Column column, List<String> labels) {
        String others = selection.where().entrySet().stream()
                .filter(condition -> !condition.getKey().equalsIgnoreCase(column.label()))
                .map(condition -> condition.getKey() + "=" + condition.getValue() + ",")
                .collect(Collectors.joining());
        return labels.stream()
                .map(label -> others + column.label() + "=" + label)
                .toList();
    }

    /** Returns whether the setting keeps all rows of this column on purpose. */
    boolean combines(Column column) {
        return conditions.stream()
                .anyMatch(condition -> condition.column.index == column.index && condition.value.equals(ANY));
    }

    /** Returns the error for a table in which no row is kept. */
    DataException noRows(DataFile file) {
        if (conditions.isEmpty()) {
            return DataException.in(file.path(), "has no rows below its header");
        }
        String found = conditions.stream()
                .limit(3)
                .map(condition -> "column '" + condition.column.displayName() + "' has "
                        + ErrorWording.list(List.copyOf(condition.column.distinct()), 6)
                        + (condition.column.distinct().contains(condition.value)
                                ? ""
                                : ErrorWording.didYouMean(condition.value, List.copyOf(condition.column.distinct()))))
                .collect(Collectors.joining("; "));
        return DataException.in(file.path(), "no row has " + ErrorWording.excerpt(text()) + "; " + found);
    }
}
