package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.input.DataException;
import egoist.sim.input.ReadChoices;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Converts the numbers in a file of network measurements to the simulator's integer units: one-way microseconds for
 * delays, and kbit/s for bandwidths. A field that is missing, too large or not a number is converted to a negative code
 * that says which of these applies.
 *
 * @param unit the unit of numbers that are written without one
 * @param origin where that unit came from, as in {@link ReadChoices#unitOrigin}
 * @param decimal the decimal separator
 * @param factor the factor by which a number that is written without a unit is multiplied
 */
public record ValueScale(ReadOptions options, Unit unit, DelayKind kind, String origin, char decimal, double factor) {
    /** The code for a pair that was not measured. */
    public static final int MISSING = PathAlgebra.NO_LINK;

    /** The code for a number above {@link Quantity#max}. */
    public static final int TOO_LARGE = -2;

    /** The code for a cell that is not a number. */
    public static final int TEXT = -3;

    /** The text that summaries show as the source of the unit when neither the file nor a setting specifies one. */
    public static final String DEFAULT = "the default";

    /**
     * Delays without a unit are read as milliseconds only if their median is in this range. The medians of Internet
     * measurements lie well within it.
     */
    private static final int MIN_MEDIAN = 1;

    private static final int MAX_MEDIAN = 400;

    private static final Pattern POINT_GROUPING = Pattern.compile("(?<=[0-9])[.'\u00a0\u202f](?=[0-9]{3})");
    private static final Pattern COMMA_GROUPING = Pattern.compile("(?<=[0-9])[,'\u00a0\u202f](?=[0-9]{3}(\\D|$))");

    /**
     * Returns the conversion for a file format that defines the unit of its numbers. A unit or kind of delay that the
     * user set overrides the format's.
     */
    public static ValueScale of(ReadOptions options, Unit unit, DelayKind kind) {
        return of(options, unit, kind, "the format");
    }

    /**
     * Returns the conversion for a unit that was found in the file; {@code origin} says where. A unit or kind of delay
     * that the user set overrides the file's.
     */
    public static ValueScale of(ReadOptions options, Unit unit, DelayKind kind, String origin) {
        Unit set = options.unit();
        return set == null ? written(options, unit, kind, origin) : written(options, set, kind, "the setting 'unit'");
    }

    /**
     * Returns the conversion for numbers that are each written with their unit. The setting {@code unit} does not
     * override such a unit.
     */
    public static ValueScale written(ReadOptions options, Unit unit, DelayKind kind, String origin) {
        DelayKind meant =
                unit == Unit.KILOMETRES ? DelayKind.ONE_WAY : Objects.requireNonNullElse(options.kind(), kind);
        return new ValueScale(options, unit, meant, origin, '.', options.factorAt(unit, kind));
    }

    /** Returns the conversion for numbers whose unit the file does not state; see {@link #requireUsualMedian}. */
    public static ValueScale conventional(ReadOptions options, DelayKind kind) {
        Unit usual = switch (options.quantity()) {
            case LATENCY -> Unit.MILLISECONDS;
            case BANDWIDTH -> Unit.MEGABITS;
            case LOAD -> Unit.PERCENT;
        };
        return of(options, usual, kind, DEFAULT);
    }

    /** Refuses delays without a unit, unless their median, as the file writes it, is usual for milliseconds. */
    public void requireUsualMedian(DataFile file, double median) {
        if (options.quantity() == Quantity.LATENCY
                && origin.equals(DEFAULT)
                && (median < MIN_MEDIAN || median > MAX_MEDIAN)) {
            throw DataException.choice(
                    file.path(),
                    "names no unit, and delays are taken for ms only if their median is from " + MIN_MEDIAN + " to "
                            + MAX_MEDIAN + ", not " + ValueRange.number(median),
                    "unit",
                    median < MIN_MEDIAN ? List.of("s", "ms") : List.of("us", "ns", "ms"));
        }
    }

    /** Returns the advice for an error about a number that is too large. It suggests setting a smaller unit. */
    public static String smallerUnits(Quantity quantity) {
        return quantity == Quantity.LOAD
                ? "is the unit right?"
                : "if the unit is wrong, " + ErrorWording.chooseOne("unit", smallUnits(quantity));
    }

    /** Returns the setting that {@link #smallerUnits} proposes. */
    public static Map<String, String> smallerUnit(Quantity quantity) {
        return quantity == Quantity.LOAD
                ? Map.of()
                : Map.of("unit", smallUnits(quantity).get(0));
    }

    private static List<String> smallUnits(Quantity quantity) {
        return quantity == Quantity.LATENCY ? List.of("us", "ns") : List.of("bps", "kbps", "Bps");
    }

    /** Refuses delays that may be round trips or one-way, unless the setting {@code kind} decides. */
    public static void requireKind(DataFile file, ReadOptions options, String why) {
        if (options.quantity() == Quantity.LATENCY && options.kind() == null && options.unit() != Unit.KILOMETRES) {
            throw DataException.choice(
                    file.path(),
                    why + ", so it does not say whether its delays are round trips",
                    "kind",
                    List.of("rtt", "one-way"));
        }
    }

    public ValueScale withDecimal(char separator) {
        return new ValueScale(options, unit, kind, origin, separator, factor);
    }

    /** Converts a number. Zero stays zero, so that it can be distinguished from a very small value. */
    public int value(double number) {
        return value(number, factor);
    }

    private int value(double number, double factor) {
        if (!(number > 0)) {
            return number == 0 ? 0 : MISSING;
        }
        double scaled = number * factor;
        return scaled > options.quantity().max() ? TOO_LARGE : Math.max(1, (int) Math.round(scaled));
    }

    /** Converts a cell that may have a sign, an exponent, a unit or digit grouping. */
    public int value(String cell) {
        if (MissingValues.contains(cell)) {
            return MISSING;
        }
        Amount amount = Amount.of(normalize(cell, decimal));
        Unit own = amount.unit();
        if (!amount.isNumber() || (own != null && own.quantity() != options.quantity())) {
            return TEXT;
        }
        return value(amount.number(), own == null ? factor : options.factorAt(own, kind));
    }

    /**
     * Rewrites the text of a number so that its decimal separator is a point and it has no thousands separators. For
     * example, "1.234,5" becomes "1234.5" if the file uses decimal commas.
     */
    public static String normalize(String cell, char decimal) {
        String text = cell.replace('\u2212', '-');
        if (decimal == ',') {
            return POINT_GROUPING.matcher(text).replaceAll("").replace(',', '.');
        }
        return text.indexOf(',') < 0 && text.indexOf('\u00a0') < 0 && text.indexOf('\'') < 0
                ? text
                : COMMA_GROUPING.matcher(text).replaceAll("");
    }

    /** Returns the largest number, in the file's unit, that can be stored. */
    public double largest() {
        return options.quantity().max() / factor;
    }

    /** Formats a stored value in the file's unit. */
    String asWritten(int value) {
        return BigDecimal.valueOf(Math.round(value / factor * 1_000), 3)
                .stripTrailingZeros()
                .toPlainString();
    }

    /**
     * Returns a text that says how the file's numbers are interpreted, such as "round trips in ms"; see
     * {@link ReadSummary#unit}.
     */
    public String text() {
        return options.quantity() != Quantity.LATENCY
                ? unit.toString()
                : (kind == DelayKind.ROUND_TRIP ? "round trips in " : ReadSummary.ONE_WAY + " in ") + unit;
    }
}
