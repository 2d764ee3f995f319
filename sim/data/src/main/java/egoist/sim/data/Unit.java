package egoist.sim.data;

import egoist.sim.input.GreatCircle;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The units in which data files give delays, bandwidths and processor loads. This enum recognizes their common
 * spellings, such as {@code usec} and {@code Mbps}, and has a conversion factor for each unit.
 */
public enum Unit {
    NANOSECONDS(Quantity.LATENCY, "ns", 0.001),
    MICROSECONDS(Quantity.LATENCY, "us", 1),
    MILLISECONDS(Quantity.LATENCY, "ms", 1_000),
    SECONDS(Quantity.LATENCY, "s", 1_000_000),
    /**
     * Kilometres of optical fibre, as a measure of delay. {@link #of} never returns this unit: only a cell, the
     * setting {@code unit} and the class {@code LinkLengths} choose it.
     */
    KILOMETRES(Quantity.LATENCY, "km", GreatCircle.MICROS_PER_KM),
    BITS(Quantity.BANDWIDTH, "bit/s", 0.001),
    KILOBITS(Quantity.BANDWIDTH, "kbit/s", 1),
    MEGABITS(Quantity.BANDWIDTH, "Mbit/s", 1_000),
    GIGABITS(Quantity.BANDWIDTH, "Gbit/s", 1_000_000),
    TERABITS(Quantity.BANDWIDTH, "Tbit/s", 1_000_000_000),
    KIBIBITS(Quantity.BANDWIDTH, "Kibit/s", 1.024),
    MEBIBITS(Quantity.BANDWIDTH, "Mibit/s", 1_048.576),
    GIBIBITS(Quantity.BANDWIDTH, "Gibit/s", 1_073_741.824),
    BYTES(Quantity.BANDWIDTH, "byte/s", 0.008),
    KILOBYTES(Quantity.BANDWIDTH, "kbyte/s", 8),
    MEGABYTES(Quantity.BANDWIDTH, "Mbyte/s", 8_000),
    GIGABYTES(Quantity.BANDWIDTH, "Gbyte/s", 8_000_000),
    KIBIBYTES(Quantity.BANDWIDTH, "Kibyte/s", 8.192),
    MEBIBYTES(Quantity.BANDWIDTH, "Mibyte/s", 8_388.608),
    GIBIBYTES(Quantity.BANDWIDTH, "Gibyte/s", 8_589_934.592),
    PERCENT(Quantity.LOAD, "%", 1_000),
    PROCESSORS(Quantity.LOAD, "load", 100_000);

    /** Spellings of units of time, lower case. */
    private static final Map<String, Unit> TIMES = Map.ofEntries(
            Map.entry("ns", NANOSECONDS),
            Map.entry("nanoseconds", NANOSECONDS),
            Map.entry("nanosecond", NANOSECONDS),
            Map.entry("nanos", NANOSECONDS),
            Map.entry("nanosec", NANOSECONDS),
            Map.entry("nanosecs", NANOSECONDS),
            Map.entry("nsec", NANOSECONDS),
            Map.entry("nsecs", NANOSECONDS),
            Map.entry("us", MICROSECONDS),
            Map.entry("usecs", MICROSECONDS),
            Map.entry("\u00b5sec", MICROSECONDS),
            Map.entry("\u03bcsec", MICROSECONDS),
            Map.entry("microsec", MICROSECONDS),
            Map.entry("microsecs", MICROSECONDS),
            Map.entry("usec", MICROSECONDS),
            Map.entry("\u00b5s", MICROSECONDS),
            Map.entry("\u03bcs", MICROSECONDS),
            Map.entry("micros", MICROSECONDS),
            Map.entry("microsecond", MICROSECONDS),
            Map.entry("microseconds", MICROSECONDS),
            Map.entry("ms", MILLISECONDS),
            Map.entry("msec", MILLISECONDS),
            Map.entry("msecs", MILLISECONDS),
            Map.entry("millis", MILLISECONDS),
            Map.entry("millisec", MILLISECONDS),
            Map.entry("millisecs", MILLISECONDS),
            Map.entry("millisecond", MILLISECONDS),
            Map.entry("milliseconds", MILLISECONDS),
            Map.entry("s", SECONDS),
            Map.entry("sec", SECONDS),
            Map.entry("secs", SECONDS),
            Map.entry("second", SECONDS),
            Map.entry("seconds", SECONDS));

    private static final Pattern PER_SECOND = Pattern.compile("(?i)(ps|/s|/sec|/second| per second)$");
    private static final Pattern BITS_OR_BYTES = Pattern.compile("(bits?|bytes?|b)$");

    private final Quantity quantity;
    private final String text;
    private final double factor;

    Unit(Quantity quantity, String text, double factor) {
        this.quantity = quantity;
        this.text = text;
        this.factor = factor;
    }

    /**
     * Parses a unit such as {@code ms}, {@code usec}, {@code Mbps}, {@code Gbit/s}, {@code KiB/s} or {@code Kibit};
     * returns null for any other text. Case is ignored, except that {@code b} is a bit and {@code B} a byte.
     */
    public static @Nullable Unit of(String text) {
        String plain = text.strip();
        if (plain.equals("%")) {
            return PERCENT;
        }
        Unit time = TIMES.get(plain.toLowerCase(Locale.ROOT));
        return time != null ? time : bandwidth(plain);
    }

    private static @Nullable Unit bandwidth(String text) {
        String rate = PER_SECOND.matcher(text).replaceFirst("");
        boolean perSecond = rate.length() < text.length();
        String lower = rate.toLowerCase(Locale.ROOT);
        String size = BITS_OR_BYTES.matcher(lower).replaceFirst("");
        String noun = lower.substring(size.length());
        if (noun.isEmpty() || (noun.equals("b") && !perSecond && size.isEmpty())) {
            return null;
        }
        boolean capitals = text.endsWith("PS");
        boolean bytes = noun.startsWith("byte") || (noun.equals("b") && rate.endsWith("B") && !capitals);
        return switch (size) {
            case "" -> bytes ? BYTES : BITS;
            case "k", "kilo" -> bytes ? KILOBYTES : KILOBITS;
            case "m", "mega" -> bytes ? MEGABYTES : MEGABITS;
            case "g", "giga" -> bytes ? GIGABYTES : GIGABITS;
            case "t", "tera" -> bytes ? null : TERABITS;
            case "ki", "kibi" -> bytes ? KIBIBYTES : KIBIBITS;
            case "mi", "mebi" -> bytes ? MEBIBYTES : MEBIBITS;
            case "gi", "gibi" -> bytes ? GIBIBYTES : GIBIBITS;
            default -> null;
        };
    }

    public Quantity quantity() {
        return quantity;
    }

    /** Returns the size of this unit in microseconds, kbit/s, or hundred-thousandths of a processor. */
    public double factor() {
        return factor;
    }

    /** Returns the usual symbol, such as {@code Mbit/s}. */
    @Override
    public String toString() {
        return text;
    }
}
