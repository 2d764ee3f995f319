package egoist.sim.data;

import egoist.config.internal.Messages;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects a column that splits the rows of one pair into groups with different values, such as the phases of a probe or the hops of a
 * route. Averaging over such groups would give a wrong result. The check sees all rows of the first pairs, in bounded memory.
 */
final class GroupCheck {
    /**
     * Headings of columns that distinguish kinds of measurement. If a pair's values differ between rows with different
     * entries in such a column, the file is rejected.
     */
    private static final Set<String> KINDS = Set.of(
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

    /**
     * A column that is being checked. For each pair of nodes, it holds the measurements grouped by their label in this
     * column.
     */
    private record Watched(
            Column column, boolean namesKinds, Set<String> labels, Map<Integer, Map<String, Group>> pairs) {}

    private final List<Watched> watched = new ArrayList<>();
    private final Set<Integer> pairs = new HashSet<>();
    private int groups;

    /**
     * Creates the check.
     *
     * @param columns the columns that may split a pair's rows into groups, which excludes the sender, the receiver and
     *     the value
     */
    GroupCheck(List<Column> columns, ValueColumn values) {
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
                watched.add(new Watched(column, kinds, new LinkedHashSet<>(), new HashMap<>()));
            }
        }
    }

    void add(int from, int to, double value, Table.Row row) {
        int pair = from * Measurements.MAX_NODES + to;
        if (watched.isEmpty() || from == to || !(value > 0) || (pairs.size() == MAX_PAIRS && !pairs.contains(pair))) {
            return;
        }
        pairs.add(pair);
        for (Watched column : watched) {
            String label = row.text(column.column.index);
            if (!column.labels.contains(label) && (column.labels.size() > MAX_LABELS || !column.labels.add(label))) {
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
     * @param where the row conditions that the setting {@code where} already holds, which the message repeats when it
     *     suggests a further condition
     * @throws DataException if a column splits the pairs into groups with different values
     */
    List<String> verify(DataFile file, String where) {
        List<String> warnings = new ArrayList<>();
        for (Watched column : watched) {
            List<Map<String, Group>> split = column.pairs.values().stream()
                    .filter(byLabel -> byLabel.size() > 1)
                    .toList();
            if (column.namesKinds
                    ? split.stream().noneMatch(byLabel -> range(byLabel) > DIFFERENT)
                    : !isSystematic(column, split)) {
                continue;
            }
            String prefix = (where.isEmpty() ? "" : where + ",") + column.column.label() + "=";
            List<String> choices = column.labels.stream()
                    .sorted(Comparator.comparing(label -> !Heading.of(label).hasAny(Heading.DELAY_WORDS)))
                    .map(label -> prefix + label)
                    .toList();
            String message = "column '" + column.column.displayName()
                    + "' splits the rows of a pair into groups with different values; "
                    + Messages.chooseOne("where", choices) + ", or combine the groups with 'where: "
                    + Messages.excerpt(prefix + RowFilter.ANY) + "'";
            if (column.namesKinds || split.size() * 4 >= pairs.size()) {
                throw DataException.in(file.path(), message);
            }
            warnings.add(message);
        }
        return warnings;
    }

    /**
     * Returns whether a column's groups of rows differ systematically: either the groups differ widely in most pairs,
     * or the group with one label is nearly always the highest or the lowest.
     */
    private static boolean isSystematic(Watched column, List<Map<String, Group>> split) {
        long labelUses = column.pairs.values().stream().mapToLong(Map::size).sum();
        // A column whose labels hardly ever repeat holds ids or comments, not kinds of measurement.
        if (split.isEmpty() || column.labels.size() > MAX_LABELS || labelUses < 2L * column.labels.size()) {
            return false;
        }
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
