package egoist.sim.data;

import org.jspecify.annotations.Nullable;

/**
 * The user's settings for reading a file of network measurements, such as the unit of its numbers. If a component is
 * null, its value is defined by the file format or detected from the file.
 *
 * @param unit the unit of numbers that are written without one
 * @param kind whether delays are round-trip or one-way
 * @param statistic how several measurements of a pair are combined
 * @param missing a number that means "not measured", such as 0 or 99999; NaN if every number is a measurement
 * @param named whether a first row and column of numbers are node names
 * @param selection the format, columns and rows to read
 * @param mirror whether a direction without a value gets that of the reverse direction
 */
public record ReadOptions(
        Quantity quantity,
        @Nullable Unit unit,
        @Nullable DelayKind kind,
        Statistic statistic,
        @Nullable Double missing,
        @Nullable Boolean named,
        Selection selection,
        Mirror mirror) {
    /** The default settings for delays. */
    public static final ReadOptions LATENCY =
            new ReadOptions(Quantity.LATENCY, null, null, Statistic.MEDIAN, null, null);

    /** The default settings for bandwidths. */
    public static final ReadOptions BANDWIDTH =
            new ReadOptions(Quantity.BANDWIDTH, null, null, Statistic.MEDIAN, null, null);

    /** Creates settings that leave the format, columns and rows to the reader. */
    public ReadOptions(
            Quantity quantity,
            @Nullable Unit unit,
            @Nullable DelayKind kind,
            Statistic statistic,
            @Nullable Double missing,
            @Nullable Boolean named) {
        this(quantity, unit, kind, statistic, missing, named, Selection.AUTO, Mirror.AUTO);
    }

    /** Returns a copy with the given choice of format, columns and rows to read. */
    public ReadOptions with(Selection other) {
        return new ReadOptions(quantity, unit, kind, statistic, missing, named, other, mirror);
    }

    /** Returns a copy for a list of physical links, whose numbers have the given unit if they state none. */
    public ReadOptions ofPhysicalLinks(@Nullable Unit given) {
        return new ReadOptions(quantity, given, kind, statistic, missing, named, selection.withBestPaths(), mirror);
    }

    /** Returns whether a table lists the physical links of a network, instead of measurements between its nodes. */
    public boolean isTopology() {
        return Boolean.TRUE.equals(selection.shortestPaths());
    }

    /** Returns the factor that converts a file's numbers to one-way microseconds or kbit/s. Settings override the format's defaults. */
    public double factor(Unit unitOfFormat, DelayKind kindOfFormat) {
        return factorAt(unit == null ? unitOfFormat : unit, kindOfFormat);
    }

    /**
     * Returns the factor that converts a number written with its unit to one-way microseconds or kbit/s. The setting
     * {@code unit} does not override such a unit.
     */
    public double factorAt(Unit written, DelayKind kindOfFormat) {
        boolean halved = quantity == Quantity.LATENCY
                && (kind == null ? kindOfFormat : kind) == DelayKind.ROUND_TRIP
                && written != Unit.KILOMETRES;
        return halved ? written.factor() / 2 : written.factor();
    }
}
