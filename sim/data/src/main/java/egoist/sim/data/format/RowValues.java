package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.EndRole;
import egoist.sim.data.Heading;
import egoist.sim.data.MissingValues;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Table;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the measured value in each row of a table to one-way microseconds or kbit/s. A unit that is written next to
 * the number takes precedence. Otherwise the unit is looked for in this order: in a column of units, in the user's
 * setting {@code unit}, in the column's heading, in a column that names the metric, and in the text above the table.
 */
final class RowValues {
    /** Headings of the column that names the metric when the values are in a column called "value". */
    private static final Set<String> METRICS =
            Set.of("name", "metric", "field", "variable", "measurement", "metric name");

    private static final int MAX_CACHED_UNITS = 100;

    private final ReadOptions options;
    private final Column column;
    private final @Nullable Column unitColumn;
    private final @Nullable Column metricColumn;
    private final Map<String, Optional<Unit>> metricUnits = new HashMap<>();
    private final ValueScale scale;

    /**
     * Prepares to convert the cells of the column that holds the measurements.
     *
     * @param others the table's columns other than those of the sender, the receiver and the measurement
     * @param convention the unit that the file's format prescribes for numbers without one, or null
     */
    RowValues(
            DataFile file,
            ReadOptions options,
            boolean hasHeader,
            Column column,
            List<Column> others,
            @Nullable Function<DelayKind, ValueScale> convention) {
        this.options = options;
        this.column = column;
        this.unitColumn = unitColumn(others);
        this.metricColumn =
                column.heading.unit() == null && column.heading.words().contains("value") ? metricColumn(others) : null;
        Heading metric = Heading.of(metricColumn == null ? "" : metricColumn.cells.get(0));
        if (metricColumn != null
                && metricColumn.distinct().size() == 1
                && options.selection().value() == null
                && new ValueColumn(file, options).isExcluded(metric)) {
            throw DataException.in(
                            file.path(),
                            "holds the metric '" + ErrorWording.excerpt(metricColumn.cells.get(0))
                                    + "', which does not look like "
                                    + options.quantity().plural()
                                    + (ValueColumn.isCountOrLength(metric)
                                            ? ""
                                            : "; to use it anyway, "
                                                    + ErrorWording.chooseOne("value", List.of(column.label()))))
                    .proposing(ValueColumn.isCountOrLength(metric) ? Map.of() : Map.of("value", column.label()));
        }
        Caption caption = Caption.of(file.dialect().titleText(), options.quantity());
        Optional<DelayKind> kind = Stream.of(
                        column.heading.kind(), kindInRows(file, others), metric.kind(), caption.kind())
                .filter(Objects::nonNull)
                .findFirst();
        if (kind.isEmpty() && (!hasHeader || column.isWeight())) {
            ValueScale.requireKind(file, options, column.isWeight() ? "has only weights" : "has no headings");
        }
        this.scale = scale(
                metric,
                caption,
                kind.orElse(options.isTopology() ? DelayKind.ONE_WAY : DelayKind.ROUND_TRIP),
                convention);
    }

    /**
     * Returns whether a column such as {@code type} marks the selected rows as one-way or as round-trip delays; null if
     * no column does.
     */
    private @Nullable DelayKind kindInRows(DataFile file, List<Column> others) {
        if (options.quantity() != Quantity.LATENCY || options.kind() != null) {
            return null;
        }
        for (Column other : others) {
            if (!other.heading.hasAny(GroupCheck.KINDS) || EndRole.of(other.heading) != null) {
                continue;
            }
            List<String> labels = other.distinct().stream()
                    .filter(label -> Heading.of(label).kind() != null)
                    .toList();
            if (labels.stream()
                            .map(label -> Heading.of(label).kind())
                            .distinct()
                            .count()
                    > 1) {
                throw DataException.choice(
                        file.path(),
                        "column '" + other.displayName() + "' mixes round trips and one-way delays",
                        "where",
                        RowFilter.choices(options.selection(), other, labels));
            }
            if (!labels.isEmpty() && labels.size() == other.distinct().size()) {
                return Heading.of(labels.get(0)).kind();
            }
        }
        return null;
    }

    private ValueScale scale(
            Heading metric, Caption caption, DelayKind kind, @Nullable Function<DelayKind, ValueScale> convention) {
        Unit inCells = column.cellUnit();
        if (inCells != null
                && fits(inCells)
                && column.cells.stream()
                        .allMatch(cell -> !(Amount.of(cell).number() > 0)
                                || Amount.of(cell).unit() != null)) {
            return ValueScale.written(options, inCells, kind, "the cells");
        }
        Unit inColumn = unitColumn == null
                ? null
                : Unit.of(unitColumn.distinct().iterator().next());
        if (unitColumn != null && inColumn != null && fits(inColumn)) {
            return ValueScale.written(options, inColumn, kind, "the column '" + unitColumn.displayName() + "'");
        }
        Unit inHeading = column.heading.unit();
        if (inHeading != null && fits(inHeading)) {
            return ValueScale.of(options, inHeading, kind, "the heading");
        }
        if (options.isTopology() && fits(Unit.KILOMETRES) && LinkLengths.areKilometres(column.heading)) {
            return ValueScale.of(options, Unit.KILOMETRES, kind, "the heading");
        }
        Unit inMetric = metric.unit();
        if (inMetric != null && fits(inMetric)) {
            return ValueScale.of(options, inMetric, kind, "the name of the metric");
        }
        Unit above = caption.unit();
        return above != null
                ? ValueScale.of(options, above, kind, "the text above the table")
                : convention != null ? convention.apply(kind) : ValueScale.conventional(options, kind);
    }

    private boolean fits(@Nullable Unit unit) {
        return unit != null && unit.quantity() == options.quantity();
    }

    /**
     * Returns the column that gives the unit of each row's measurement, or null if there is none. Such a column has a
     * heading like "unit", or "rtt unit" if the measurements are headed "rtt".
     */
    private @Nullable Column unitColumn(List<Column> others) {
        for (Column other : others) {
            List<String> subject = other.heading.words().stream()
                    .filter(word -> !word.matches("units?|uom"))
                    .toList();
            boolean titled = subject.size() < other.heading.words().size()
                    && (column.heading.words().containsAll(subject) || subject.equals(List.of("time")));
            boolean untitled =
                    other.title.isEmpty() && other.distinct().stream().allMatch(cell -> fits(Unit.of(cell)));
            if ((titled || untitled) && !other.distinct().isEmpty()) {
                return other;
            }
        }
        return null;
    }

    private static @Nullable Column metricColumn(List<Column> others) {
        List<Column> found = others.stream()
                .filter(other -> METRICS.contains(other.heading.text()) && other.isText())
                .toList();
        return found.stream()
                .filter(other -> Heading.of(other.cells.get(0)).unit() != null)
                .findFirst()
                .orElse(found.isEmpty() ? null : found.get(0));
    }

    ValueScale scale() {
        return scale;
    }

    /** Returns whether this column supplies the unit of each row's measurement. */
    boolean isUnitColumn(Column other) {
        return other.equals(unitColumn);
    }

    /** Returns whether a row holds the number that the setting {@code missing} declares as "not measured". */
    boolean isPlaceholder(Table.Row row) {
        Double missing = options.missing();
        return missing != null && row.amount(column.index).number() == missing;
    }

    /** Refuses a physical link whose value is left out, because paths would then avoid a link that exists. */
    void requireValueOfLink(Table.Row row) {
        String text = row.text(column.index);
        if (text.isEmpty() || (scale.unit() == Unit.KILOMETRES && MissingValues.contains(text))) {
            String others = options.selection().whereText();
            throw row.wrong(
                    column.index,
                    "a link has no '" + column.displayName() + "'; fill it in, or leave such links out with 'where: "
                            + (others.isEmpty() ? "" : others + ",") + column.label() + "!=" + text + "'");
        }
    }

    /** Returns a row's value in one-way microseconds or kbit/s, or NaN if it has none. */
    double of(Table.Row row) {
        String text = row.text(column.index);
        if (MissingValues.contains(text)) {
            return Double.NaN;
        }
        Amount amount = row.amount(column.index);
        Unit unit = amount.unit() != null ? amount.unit() : unitOf(row);
        if (!amount.isNumber()) {
            throw row.wrong(column.index, "'" + ErrorWording.excerpt(text) + "' is not a number");
        }
        if (unit != null && !fits(unit)) {
            throw row.wrong(
                    column.index,
                    unit + " is not a unit of " + options.quantity().plural() + "; select the right rows with 'where'");
        }
        return amount.number() * (unit == null ? scale.factor() : options.factorAt(unit, scale.kind()));
    }

    private @Nullable Unit unitOf(Table.Row row) {
        if (unitColumn != null && !row.text(unitColumn.index).isEmpty()) {
            Unit unit = Unit.of(row.text(unitColumn.index));
            if (unit == null && options.unit() == null) {
                throw row.wrong(
                        unitColumn.index,
                        "'" + ErrorWording.excerpt(row.text(unitColumn.index))
                                + "' is not a known unit; set 'unit', or select rows with 'where'");
            }
            return unit == null ? options.unit() : unit;
        }
        if (metricColumn == null || options.unit() != null) {
            return null;
        }
        if (metricUnits.size() == MAX_CACHED_UNITS) {
            metricUnits.clear();
        }
        return metricUnits
                .computeIfAbsent(
                        row.text(metricColumn.index),
                        name -> Optional.ofNullable(Heading.of(name).unit()).filter(this::fits))
                .orElse(null);
    }
}
