package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.Heading;
import egoist.sim.data.Table;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects that a table of network measurements mixes different kinds of rows. For example, a column {@code phase} may
 * show that some measurements between the same two nodes are DNS lookups, and others are pings. Combining those rows
 * into one delay would be wrong, so the user is asked to select one kind. A mix is tolerated if the kinds have similar
 * values. To limit memory use, only the first 5,000 pairs of nodes are compared.
 *
 * <p>The check also applies to other input tables, such as lists of overlay links or of the times at which hosts were
 * online. In those tables, a mix of kinds is never tolerated, because they hold no measurements that could be averaged.
 */
final class GroupCheck {
    /**
     * Headings of columns that distinguish kinds of measurement. If a pair's values differ between rows with different
     * entries in such a column, the file is rejected.
     */
    static final Set<String> KINDS = Set.of(
            "phase",
            "stage",
            "step",
            "hop",
            "protocol",
            "proto",
            "transport",
            "af",
            "family",
            "metric",
            "field",
            "measurement",
            "variable",
            "stat",
            "statistic",
            "quantile",
            "percentile",
            "le",
            "type",
            "kind",
            "method",
            "mode",
            "module",
            "direction");

    /** Headings of columns that may say whether a row of weights, counts, links or online periods is valid at all. */
    private static final Set<String> STATES =
            Set.of(("state status event action active online offline up down alive connected available reachable failed"
                            + " enabled disabled")
                    .split(" "));

    /** Matches cell texts, such as "online", that describe a state whatever the column's heading is. */
    private static final Pattern STATE = Pattern.compile(
            "(?i)true|false|yes|no|up|down|o(n|ff)line|(in)?active|open|closed|add(ed)?|removed?|(in|out)bound");

    private static final Pattern FLAG = Pattern.compile("(?i)true|false|yes|no");

    /** Headings of columns that count repetitions of the same measurement. */
    private static final Set<String> REPETITIONS = Set.of(
            "time",
            "timestamp",
            "ts",
            "t",
            "date",
            "datetime",
            "year",
            "month",
            "week",
            "day",
            "hour",
            "minute",
            "epoch",
            "run",
            "round",
            "seq",
            "sequence",
            "sample",
            "trial",
            "iteration",
            "rep",
            "repeat",
            "repetition",
            "attempt",
            "snapshot");

    /** Headings of integer columns that hold a parameter of a measurement rather than its result. */
    private static final Set<String> PARAMETERS = Set.of("ttl", "size", "bytes", "port", "hops");

    private static final int MAX_PAIRS = 5_000;
    private static final int MAX_LABELS = 64;
    private static final int MAX_GROUPS = 500_000;

    /**
     * Thresholds for comparing the groups of one pair's rows, as logarithms of the ratio between the highest and the
     * lowest group average. The first marks groups as different, the second as very different.
     */
    private static final double DIFFERENT = Math.log(1.02);

    private static final double VERY_DIFFERENT = Math.log(1.25);

    /**
     * The minimum number of pairs needed to conclude that one group of rows consistently has the highest or the lowest
     * values. With fewer pairs, that may happen by chance.
     */
    private static final int MIN_CONSISTENT_PAIRS = 6;

    /**
     * The measurements of one pair whose rows have the same label (cell text) in the checked column. They are averaged
     * as logarithms, which limits the influence of outliers.
     */
    private static final class Group {
        private double sumOfLogs;
        private int count;

        private double level() {
            return sumOfLogs / count;
        }
    }

    /** What shows that a column splits the rows into kinds. */
    private enum Sign {
        /** The column names kinds, so any two labels do. Among measurements, their values must also differ. */
        TWO_LABELS,
        /** The column holds only 0 and 1, or has recurring labels. */
        ZERO_AND_ONE,
        /** One subject has two labels. */
        TWO_FOR_A_SUBJECT,
        /** One subject has two labels, which recur and so are no ids or comments. */
        RECURRING_LABELS
    }

    /**
     * A column that is being checked. For each pair of nodes, it holds the measurements grouped by their label in this
     * column.
     */
    private record Watched(Column column, Sign sign, Set<String> labels, Map<Object, Map<String, Group>> pairs) {
        Watched(Column column, Sign sign) {
            this(column, sign, new LinkedHashSet<>(), new HashMap<>());
        }
    }

    private final List<Watched> watched = new ArrayList<>();
    private final Set<Object> pairs = new HashSet<>();
    private final boolean ofRecords;
    private int groups;

    /**
     * Creates the check.
     *
     * @param columns the columns that may split a pair's rows into groups, which excludes the sender, the receiver and
     *     the value
     */
    GroupCheck(List<Column> columns, ValueColumn values) {
        this(false);
        for (Column column : columns) {
            Heading heading = column.heading;
            boolean kinds = (heading.hasAny(KINDS)
                            && !heading.hasAny(Set.of("count", "id"))
                            && EndRole.of(heading) == null
                            && !values.isDescribed(column))
                    || column.title.equals(PairListFormat.METRIC_NAME);
            boolean result = column.isNumeric()
                    && !(column.isWholeNumbers()
                            && (heading.hasAny(PARAMETERS)
                                    || !(values.isExcluded(heading) || values.isDescribed(column))));
            if (kinds || !(result || heading.hasAny(REPETITIONS) || column.isTimestamps())) {
                watched.add(new Watched(column, kinds ? Sign.TWO_LABELS : Sign.RECURRING_LABELS));
            }
        }
    }

    private GroupCheck(boolean ofRecords) {
        this.ofRecords = ofRecords;
    }

    /**
     * Creates the check for the unused columns of a table that does not hold measurements; see
     * {@link Records#requireOneKind}.
     *
     * @param ofAmounts whether the rows are stakes or counts, in which case a column of 0 and 1 is treated like one of
     *     false and true
     */
    static GroupCheck ofRecords(List<Column> columns, boolean isHistory, boolean ofAmounts) {
        GroupCheck check = new GroupCheck(true);
        for (Column column : columns) {
            if (namesKinds(column)) {
                // In a history, a flag such as is_gateway may only describe each node.
                boolean describes = isHistory && !column.heading.hasAny(STATES) && hasOnly(column, FLAG);
                check.watched.add(new Watched(column, describes ? Sign.TWO_FOR_A_SUBJECT : Sign.TWO_LABELS));
            } else if (isTime(column) ? !isHistory : isZeroAndOne(column) || column.isText()) {
                // pandas numbers its rows from 0, in a first column without a heading.
                boolean flag = ofAmounts && isZeroAndOne(column) && !(column.index == 0 && column.title.isEmpty());
                check.watched.add(new Watched(column, flag ? Sign.ZERO_AND_ONE : Sign.RECURRING_LABELS));
            }
        }
        return check;
    }

    /**
     * Creates the check for the links of an overlay in a graph. A graph is one snapshot, in which parallel links may
     * differ in any attribute. A type that only some links state, as in the Topology Zoo, is still one type.
     */
    static GroupCheck ofLinksInGraph(List<Column> columns) {
        return ofKinds(columns.stream()
                .filter(column -> isState(column)
                        || (namesKinds(column) && column.distinct().size() != 1)));
    }

    /** Creates the check for physical links, all kinds of which carry traffic unless they are marked as down. */
    static GroupCheck ofStates(List<Column> columns) {
        return ofKinds(columns.stream().filter(GroupCheck::isState));
    }

    /** Creates the check for a list of nodes, some of which may be marked as offline. Other flags only describe them. */
    static GroupCheck ofNodes(List<Column> columns) {
        return ofKinds(columns.stream().filter(column -> column.heading.hasAny(STATES) && hasOnly(column, STATE)));
    }

    private static GroupCheck ofKinds(Stream<Column> columns) {
        GroupCheck check = new GroupCheck(true);
        columns.forEach(column -> check.watched.add(new Watched(column, Sign.TWO_LABELS)));
        return check;
    }

    static boolean namesKinds(Column column) {
        Heading heading = column.heading;
        return hasOnly(column, STATE)
                || ((heading.hasAny(KINDS) || heading.hasAny(STATES))
                        && !isTime(column)
                        && (isZeroAndOne(column)
                                || !column.isNumeric()
                                || heading.words().size() == 1));
    }

    private static boolean isState(Column column) {
        return namesKinds(column) && (column.heading.hasAny(STATES) || hasOnly(column, STATE));
    }

    private static boolean isTime(Column column) {
        return column.heading.hasAny(REPETITIONS) || column.isTimestamps();
    }

    private static boolean isZeroAndOne(Column column) {
        return column.distinct().stream().allMatch(cell -> cell.matches("[01]"));
    }

    private static boolean hasOnly(Column column, Pattern words) {
        return column.isText() && column.distinct().stream().allMatch(words.asMatchPredicate());
    }

    /** Stops watching the columns from which the setting {@code where} selects. */
    void exempt(RowFilter filter) {
        watched.removeIf(column -> filter.covers(column.column));
    }

    boolean isWatching() {
        return !watched.isEmpty();
    }

    /** @param pair identifies the pair, node or link that the row is about */
    void add(Object pair, double value, Table.Row row) {
        if (watched.isEmpty() || !(value > 0)) {
            return;
        }
        if (pairs.size() < MAX_PAIRS) {
            pairs.add(pair);
        }
        boolean sampled = pairs.contains(pair);
        for (Watched column : watched) {
            String label = row.text(column.column.index);
            // A kind of record counts even if it occurs only far down in the file.
            if ((sampled || column.sign == Sign.ZERO_AND_ONE || (ofRecords && column.sign == Sign.TWO_LABELS))
                    && column.labels.size() <= MAX_LABELS) {
                column.labels.add(label);
            }
            if (!sampled || !column.labels.contains(label)) {
                continue;
            }
            Map<String, Group> byLabel = column.pairs.computeIfAbsent(pair, unused -> new LinkedHashMap<>(4));
            Group group = byLabel.get(label);
            if (group == null && groups < MAX_GROUPS) {
                groups++;
                group = new Group();
                byLabel.put(label, group);
            }
            if (group != null) {
                group.sumOfLogs += StrictMath.log(value);
                group.count++;
            }
        }
    }

    /**
     * Checks whether a column divides the rows of a sender and receiver into groups with different values. Returns a
     * warning for each column that does so for only a few pairs of nodes.
     *
     * @param setting the key of the setting {@code where}
     * @param where the row conditions that the setting {@code where} already holds, which the message repeats when it
     *     suggests a further condition
     * @throws DataException if a column splits the pairs into groups with different values
     */
    List<String> verify(DataFile file, String setting, String where) {
        List<String> warnings = new ArrayList<>();
        List<Watched> refused = new ArrayList<>();
        for (Watched column : watched) {
            List<Map<String, Group>> split = column.pairs.values().stream()
                    .filter(byLabel -> byLabel.size() > 1)
                    .toList();
            if (!splits(column, split)) {
                continue;
            }
            if (ofRecords || column.sign == Sign.TWO_LABELS || split.size() * 4 >= pairs.size()) {
                refused.add(column);
            } else {
                warnings.add(message(List.of(column), setting, where));
            }
        }
        if (!refused.isEmpty()) {
            // Keeping all kinds of rows hides no later problem.
            throw DataException.in(file.path(), message(refused, setting, where))
                    .proposing(setting, allKinds(refused, where));
        }
        return warnings;
    }

    /** Names all columns that split the rows, so that one change of the setting suffices. */
    private String message(List<Watched> columns, String setting, String where) {
        Watched first = columns.get(0);
        String earlier = where.isEmpty() ? "" : where + ",";
        List<String> choices = first.labels.stream()
                .sorted(Comparator.comparing(label -> !Heading.of(label).hasAny(Heading.DELAY_WORDS)))
                .map(label -> earlier + first.column.label() + "=" + label)
                .toList();
        String further = columns.stream()
                .skip(1)
                .map(other -> "'" + other.column.displayName() + "' ("
                        + ErrorWording.list(
                                other.labels.stream()
                                        .map(label -> label.isEmpty() ? "empty" : label)
                                        .toList(),
                                6)
                        + ")")
                .collect(Collectors.joining(" and "));
        return "column '" + first.column.displayName()
                + (ofRecords
                        ? "' splits the rows into kinds; "
                        : "' splits the rows of a pair into groups with different values; ")
                + ErrorWording.chooseOne(setting, choices)
                + (further.isEmpty() ? "" : ", with a further condition for " + further)
                + ", or combine the groups with '" + setting + ": " + allKinds(columns, where) + "'";
    }

    private static String allKinds(List<Watched> columns, String where) {
        return columns.stream()
                .map(column -> column.column.label() + "=" + RowFilter.ANY)
                .collect(Collectors.joining(",", where.isEmpty() ? "" : where + ",", ""));
    }

    private boolean splits(Watched column, List<Map<String, Group>> split) {
        if (column.sign == Sign.TWO_FOR_A_SUBJECT) {
            return !split.isEmpty();
        }
        if (column.sign == Sign.TWO_LABELS) {
            return ofRecords
                    ? column.labels.size() > 1
                    : split.stream().anyMatch(byLabel -> range(byLabel) > DIFFERENT);
        }
        if (column.sign == Sign.ZERO_AND_ONE
                && column.labels.stream()
                        .filter(label -> !label.isEmpty())
                        .sorted()
                        .toList()
                        .equals(List.of("0", "1"))) {
            return true;
        }
        long labelUses = column.pairs.values().stream().mapToLong(Map::size).sum();
        // A column whose labels hardly ever repeat holds ids or comments, not kinds.
        return !split.isEmpty()
                && column.labels.size() <= MAX_LABELS
                && labelUses >= 2L * column.labels.size()
                && (ofRecords || isSystematic(split));
    }

    /**
     * Returns whether a column's groups of rows differ systematically: either the groups differ widely in most pairs,
     * or the group with one label is nearly always the highest or the lowest.
     */
    private static boolean isSystematic(List<Map<String, Group>> split) {
        if (split.stream().filter(byLabel -> range(byLabel) > VERY_DIFFERENT).count() * 2 > split.size()) {
            return true;
        }
        Comparator<Map.Entry<String, Group>> byLevel =
                Comparator.comparingDouble(entry -> entry.getValue().level());
        return split.size() >= MIN_CONSISTENT_PAIRS
                && Stream.of(byLevel, byLevel.reversed())
                        .anyMatch(order -> split.stream()
                                .filter(byLabel -> range(byLabel) > DIFFERENT)
                                .collect(Collectors.groupingBy(
                                        byLabel -> Collections.max(byLabel.entrySet(), order)
                                                .getKey(),
                                        Collectors.counting()))
                                .values()
                                .stream()
                                .anyMatch(wins -> wins >= 0.9 * split.size()));
    }

    private static double range(Map<String, Group> byLabel) {
        DoubleSummaryStatistics levels =
                byLabel.values().stream().mapToDouble(Group::level).summaryStatistics();
        return levels.getMax() - levels.getMin();
    }
}
