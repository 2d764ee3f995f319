package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.Heading;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which column of a table, or which edge attribute of a graph, holds the measured delay or bandwidth. Unless
 * the user has named one, these rules apply ({@code sim/docs/reference/data-files.md} has the details):
 *
 * <ol>
 *   <li>Columns of counts, standard deviations, timestamps and the like are never chosen.
 *   <li>A column whose heading names the quantity, such as {@code rtt}, is preferred. Next comes a column with a
 *       suitable unit, and last any column of numbers.
 *   <li>If the best columns are statistics of the same measurement, such as its minimum and its median, the statistic
 *       that the user asked for is preferred. If they are different measurements, the file is rejected as ambiguous.
 * </ol>
 */
final class ValueColumn {
    /**
     * How clearly a column holds the quantity to be read, such as delay or bandwidth. The strongest evidence comes
     * first.
     */
    private enum Evidence {
        /**
         * The column's heading names the quantity to be read, such as {@code rtt}. When delays are read, a heading
         * that is only a statistic, such as {@code mean}, also counts.
         */
        NAMED,
        /**
         * The column's heading or cells have a unit of the quantity to be read, such as ms for delays, or the heading
         * is {@code value}.
         */
        UNIT,
        /** The weakest evidence: the column's cells are numbers. */
        NUMBERS,
        NONE
    }

    /** Words for counts and lengths. Such a column is never chosen, and no message offers it. */
    private static final Set<String> COUNTS_AND_LENGTHS = Set.of(
            "count",
            "counts",
            "cnt",
            "n",
            "num",
            "number",
            "nr",
            "samples",
            "size",
            "bytes",
            "packets",
            "pkts",
            "probes",
            "pings",
            "hop",
            "hops",
            "ttl",
            "distance",
            "dist",
            "km",
            "miles",
            "length",
            "len");

    private static final Set<String> NEVER = Set.of(
            "std",
            "stddev",
            "stdev",
            "sd",
            "dev",
            "deviation",
            "mdev",
            "mad",
            "iqr",
            "var",
            "variance",
            "variation",
            "sem",
            "stderr",
            "ci",
            "jitter",
            "range",
            "spread",
            "loss",
            "lost",
            "error",
            "errors",
            "err",
            "success",
            "hidden",
            "timestamp",
            "date",
            "datetime",
            "epoch",
            "unix",
            "utc",
            "checked",
            "year",
            "month",
            "day",
            "hour",
            "id",
            "index",
            "idx",
            "seq",
            "sequence",
            "row",
            "unnamed",
            "port",
            "start",
            "end",
            "run",
            "round",
            "trial",
            "attempt",
            "attempts",
            "retries",
            "iteration",
            "sum",
            "bucket",
            "ratio",
            "rank",
            "diff",
            "delta",
            "timeout",
            "timeouts",
            "interval",
            "threshold",
            "limit",
            "unit",
            "units",
            "label",
            "latitude",
            "longitude",
            "lon",
            "lng",
            "asn");

    /**
     * Words such as "sent" and "received". In a table of delays they mark packet counts; in a table of bandwidths they
     * give the direction of the measurement.
     */
    private static final Set<String> DIRECTIONS =
            Set.of("sent", "transmitted", "xmt", "snt", "received", "rcvd", "rcv", "recv", "raw");

    /** Words in a heading that denote a time other than the delay of a network path. */
    private static final Set<String> OTHER_TIMES = Set.of(
            "queue",
            "queuing",
            "queueing",
            "processing",
            "dns",
            "resolve",
            "lookup",
            "setup",
            "handshake",
            "tls",
            "serialization",
            "transmission",
            "gc",
            "disk",
            "backoff",
            "retry",
            "elapsed",
            "uptime",
            "runtime",
            "age",
            "offset");

    /**
     * Words that normally rule out a column as the measurement (see {@link #NEVER}), but are allowed if the heading
     * also names the quantity to be read, as in {@code last_hop_rtt}.
     */
    private static final Set<String> PATH_WORDS = Set.of("hop", "end", "round");

    private static final Set<String> LOAD_WORDS = Set.of("load", "cpu", "utilization", "utilisation");
    private static final Set<String> MEDIAN = Set.of("median", "med", "p50");
    private static final Set<String> MEAN = Set.of("mean", "avg", "average");
    private static final Set<String> MINIMUM = Set.of("min", "minimum", "best", "amin");
    private static final Set<String> MAXIMUM = Set.of("max", "maximum", "worst", "wrst", "amax");
    private static final Set<String> FILLERS = Set.of("of", "percentile", "value");
    private static final Pattern PERCENTILE = Pattern.compile("p\\d+");

    /**
     * The minimum number of rows for a column other than the first to be recognized as row numbers. With fewer rows,
     * measurements may count up by coincidence.
     */
    private static final int MIN_ROW_NUMBERS = 8;

    private final DataFile file;
    private final ReadOptions options;

    ValueColumn(DataFile file, ReadOptions options) {
        this.file = file;
        this.options = options;
    }

    /**
     * Chooses among the columns of a table.
     *
     * @param columns all columns, which the setting {@code value} may name
     * @param taken the columns that have another role
     * @throws DataException if no column or more than one could hold the measurement
     */
    Column inTable(List<Column> columns, List<Column> taken) {
        String name = options.selection().value();
        if (name != null) {
            return Column.require(file, columns, "value", name);
        }
        List<Column> free =
                columns.stream().filter(column -> !taken.contains(column)).toList();
        Column length = options.isTopology() ? length(free) : null;
        if (length != null) {
            return length;
        }
        for (Evidence evidence : List.of(Evidence.NAMED, Evidence.UNIT, Evidence.NUMBERS)) {
            List<Column> candidates =
                    free.stream().filter(column -> evidence(column) == evidence).toList();
            if (evidence == Evidence.NUMBERS && !candidates.isEmpty()) {
                // A numeric column whose heading says nothing must not be chosen merely because the column that names
                // the quantity was excluded by another word in its heading. Report the choice as ambiguous instead.
                List<Column> alternatives = free.stream()
                        .filter(column -> candidates.contains(column)
                                || (column.isNumeric() && column.heading.hasAny(quantityWords())))
                        .toList();
                if (alternatives.size() > candidates.size()) {
                    throw ambiguous(alternatives);
                }
            }
            if (!candidates.isEmpty()) {
                return best(candidates);
            }
        }
        List<String> numeric = offered(free.stream().filter(Column::isNumeric).toList());
        LinkLengths.Advice lengths = LinkLengths.advice(free, options, options.isTopology());
        throw DataException.in(
                        file.path(),
                        "is a list of pairs without a column of "
                                + options.quantity().plural()
                                + (numeric.isEmpty()
                                        ? "; no other column holds numbers that could be "
                                                + options.quantity().plural()
                                        : "; the columns with numbers look like something else; to use one anyway, "
                                                + ErrorWording.chooseOne("value", numeric))
                                + lengths.text())
                .proposing(numeric.isEmpty() ? lengths.settings() : Map.of("value", numeric.get(0)));
    }

    /**
     * Returns the column with the lengths of physical links, or null if there is none. Delays take precedence, unless
     * the setting {@code unit} asks for km.
     */
    @Nullable
    Column length(List<Column> columns) {
        List<Column> lengths = LinkLengths.among(columns, options);
        if (lengths.isEmpty()
                || (options.unit() != Unit.KILOMETRES && columns.stream().anyMatch(this::isDescribed))) {
            return null;
        }
        if (lengths.size() > 1) {
            throw DataException.choice(
                    file.path(), "several columns could hold the lengths", "value", Column.labels(lengths));
        }
        return lengths.get(0);
    }

    /**
     * Chooses the attribute of a graph's edges that holds the measurement; returns null if none is suitable. Unlike a
     * column of a table, an attribute is never chosen merely because its values are numbers.
     */
    @Nullable
    Column inGraph(List<Column> attributes) {
        String name = options.selection().value();
        if (name != null) {
            return Column.require(file, attributes, "value", name);
        }
        List<Column> named = attributes.stream()
                .filter(attribute -> evidence(attribute) == Evidence.NAMED)
                .toList();
        List<Column> candidates = !named.isEmpty()
                ? named
                : attributes.stream()
                        .filter(attribute -> evidence(attribute) != Evidence.NONE)
                        .filter(attribute -> attribute.heading.unit() != null
                                || (options.quantity() == Quantity.LATENCY
                                        && attribute.heading.text().matches("time|value")))
                        .toList();
        return candidates.isEmpty() ? null : best(candidates);
    }

    /** Returns whether a column's heading names the wanted quantity or its unit. */
    boolean isDescribed(Column column) {
        return evidence(column).compareTo(Evidence.UNIT) <= 0;
    }

    /** Returns whether a heading names something that is never the wanted quantity, such as a count. */
    boolean isExcluded(Heading heading) {
        Unit unit = heading.unit();
        boolean latency = options.quantity() == Quantity.LATENCY;
        boolean counts = heading.hasAny(DIRECTIONS) && !heading.words().contains("raw") && unit == null;
        return (unit != null && unit.quantity() != options.quantity())
                || heading.words().stream()
                        .anyMatch(word -> (NEVER.contains(word) || COUNTS_AND_LENGTHS.contains(word))
                                && !(PATH_WORDS.contains(word) && heading.hasAny(quantityWords())))
                || (latency ? counts || heading.hasAny(Heading.BANDWIDTH_WORDS) : heading.hasAny(Heading.DELAY_WORDS));
    }

    static boolean isCountOrLength(Heading heading) {
        return heading.unit() == null
                && (heading.hasAny(COUNTS_AND_LENGTHS) || heading.hasAny(Set.of("sent", "received")));
    }

    private static List<String> offered(List<Column> columns) {
        return Column.labels(columns.stream()
                .filter(column -> !isCountOrLength(column.heading))
                .toList());
    }

    /** Returns whether a heading names a measurement, a count or another number that cannot be the id of a node. */
    static boolean namesNumbers(Heading heading) {
        return heading.unit() != null
                || (Stream.of(NEVER, COUNTS_AND_LENGTHS, DIRECTIONS, Heading.DELAY_WORDS, Heading.BANDWIDTH_WORDS)
                                .anyMatch(heading::hasAny)
                        && !heading.hasAny(Set.of("start", "end", "row", "index", "idx", "asn")))
                || heading.words().stream().anyMatch(word -> isStatistic(word) || word.equals("value"));
    }

    private Set<String> quantityWords() {
        return switch (options.quantity()) {
            case LATENCY -> Heading.DELAY_WORDS;
            case BANDWIDTH -> Heading.BANDWIDTH_WORDS;
            case LOAD -> LOAD_WORDS;
        };
    }

    private Evidence evidence(Column column) {
        Heading heading = column.heading;
        Unit cellUnit = column.cellUnit();
        if (isExcluded(heading)
                || cellUnit == Unit.KILOMETRES
                || (cellUnit != null && cellUnit.quantity() != options.quantity())) {
            return Evidence.NONE;
        }
        Set<String> subject = subject(heading);
        boolean otherTime = heading.hasAny(OTHER_TIMES);
        if (heading.hasAny(quantityWords()) && !otherTime) {
            // A column headed just "rtt" is a candidate even if its cells are not numbers, so that bad cells cause an
            // error instead of another column being read.
            return column.hasNumbers() || quantityWords().containsAll(subject) ? Evidence.NAMED : Evidence.NONE;
        }
        boolean unit = heading.unit() != null || cellUnit != null;
        boolean rate = unit && options.quantity() == Quantity.BANDWIDTH;
        boolean rowNumbers = column.isRowNumbers() && (column.index == 0 || column.cells.size() >= MIN_ROW_NUMBERS);
        if (!column.isNumeric() || (column.isTimestamps() && !rate) || rowNumbers) {
            return Evidence.NONE;
        }
        if (subject.isEmpty() && heading.words().stream().anyMatch(ValueColumn::isStatistic)) {
            return options.quantity() == Quantity.LATENCY ? Evidence.NAMED : Evidence.UNIT;
        }
        return (unit || heading.words().contains("value")) && !otherTime ? Evidence.UNIT : Evidence.NUMBERS;
    }

    /**
     * Returns the words of a heading that describe what was measured, omitting words that name a statistic or a
     * direction.
     */
    private static Set<String> subject(Heading heading) {
        return heading.words().stream()
                .filter(word -> !isStatistic(word) && !FILLERS.contains(word) && !DIRECTIONS.contains(word))
                .collect(Collectors.toSet());
    }

    private static boolean isStatistic(String word) {
        return MEDIAN.contains(word)
                || MEAN.contains(word)
                || MINIMUM.contains(word)
                || MAXIMUM.contains(word)
                || PERCENTILE.matcher(word).matches();
    }

    private Column best(List<Column> all) {
        List<Column> filled = all.stream().filter(Column::hasNumbers).toList();
        List<Column> candidates = filled.isEmpty() ? all : filled;
        // A heading that is only a statistic, such as "max", is taken to describe the same quantity as the other
        // columns.
        long subjects = candidates.stream()
                .filter(column -> !subject(column.heading).isEmpty()
                        || column.heading.words().stream().noneMatch(ValueColumn::isStatistic))
                .map(column -> subject(column.heading))
                .distinct()
                .count();
        List<Column> ranked =
                candidates.stream().sorted(Comparator.comparingInt(this::rank)).toList();
        List<Column> alternatives = subjects > 1
                ? ranked
                : ranked.stream()
                        .filter(column -> rank(column) == rank(ranked.get(0)))
                        .toList();
        if (alternatives.size() > 1
                && (subjects > 1
                        || !alternatives.stream()
                                .allMatch(alternative -> differOnlyInUnit(alternatives.get(0), alternative)))) {
            throw ambiguous(alternatives);
        }
        return alternatives.get(0);
    }

    private DataException ambiguous(List<Column> alternatives) {
        return DataException.choice(
                file.path(),
                "several columns could hold the " + options.quantity().plural(),
                "value",
                offered(alternatives));
    }

    /** Returns whether two columns such as {@code rtt_ms} and {@code rtt_s} have the same values within 1 %. */
    private static boolean differOnlyInUnit(Column first, Column second) {
        Unit unit = first.heading.unit();
        Unit otherUnit = second.heading.unit();
        double[] numbers = first.positiveNumbers();
        double[] others = second.positiveNumbers();
        return unit != null
                && otherUnit != null
                && numbers.length == others.length
                && IntStream.range(0, numbers.length)
                        .allMatch(row ->
                                Math.abs(numbers[row] * unit.factor() / (others[row] * otherUnit.factor()) - 1) < 0.01);
    }

    /**
     * Returns the rank of a column among columns that hold different statistics of the same measurement. The column
     * with the lowest rank is chosen.
     */
    private int rank(Column column) {
        Heading heading = column.heading;
        Set<String> requested = switch (options.statistic()) {
            case MEDIAN -> MEDIAN;
            case MEAN -> MEAN;
            case MINIMUM -> MINIMUM;
        };
        int statistic;
        if (heading.hasAny(requested)) {
            statistic = 0;
        } else if (heading.hasAny(MEDIAN)) {
            statistic = 1;
        } else if (heading.words().stream().noneMatch(ValueColumn::isStatistic)) {
            statistic = 2;
        } else {
            statistic = heading.hasAny(MEAN) ? 3 : heading.hasAny(MINIMUM) ? 4 : 5;
        }
        // For bandwidths, prefer the received rate, which measures a path better than the sent rate. Also prefer the
        // Topology Zoo's "raw" link speed, which is the attribute in bit/s.
        boolean arrived = heading.hasAny(Set.of("received", "rcvd", "rcv", "recv", "raw"))
                && options.quantity() == Quantity.BANDWIDTH;
        return 3 * statistic + (arrived ? 0 : heading.hasAny(DIRECTIONS) ? 2 : 1);
    }
}
