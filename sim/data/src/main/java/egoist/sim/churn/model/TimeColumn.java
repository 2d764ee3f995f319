package egoist.sim.churn.model;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.Quantity;
import egoist.sim.data.Table;
import egoist.sim.data.Unit;
import egoist.sim.data.format.Records;
import egoist.sim.input.DataException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the times in one column of a table that records when nodes were online. A time is either a date or a
 * number. The unit of the numbers comes from the user's setting or from the column's heading. Otherwise the size of
 * Unix times shows it, and smaller numbers are seconds.
 */
final class TimeColumn {
    /** A number with a unit that only times have, such as {@code 5 min}. */
    private static final Pattern WITH_UNIT = Pattern.compile("([\\d.]++)\\h*+(\\p{L}++)");

    /** A number that a spreadsheet has shortened to six digits or fewer, such as 1.34681E+12. */
    private static final Pattern SHORTENED = Pattern.compile("\\d(?:[.,]\\d{1,5})?[eE]\\+?\\d+");

    /** A date, perhaps with a time of day, in digits alone, such as 20260301. */
    private static final Pattern DIGITS_OF_DATE =
            Pattern.compile("20\\d\\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\\d|3[01])(?:\\d{4}|\\d{6})?");

    /** Other formats are refused, because 3/1/2026 may be in January or in March. */
    private static final String ISO_DATE = "a date in ISO 8601, such as 2026-01-05T10:00:00+01:00";

    private static final double MAX_MICROS = 1e18;

    /**
     * Times above this number of microseconds (a date in 1985) are read as Unix time rather than as time since the
     * start of the trace.
     */
    private static final long UNIX_MICROS = 500_000_000_000_000L;

    /** Plain numbers up to this one are seconds. Current Unix times have ten digits in seconds, and thirteen in ms. */
    private static final double MAX_SECONDS = 1e11;

    /** The Unix times, from 1998 to 2103, whose size shows their unit. */
    private static final double FIRST_UNIX_MICROS = 9e14;

    private static final double LAST_UNIX_MICROS = 4.2e15;

    /** A heading that ends in a unit longer than a second. The groups are minutes, hours and days. */
    private static final Pattern LONG_UNIT = Pattern.compile(
            "(?:.*(?:[\\s_(\\[-]|\\p{Ll}(?=\\p{Lu})))(?i:(mins?|minutes?)|(h|hrs?|hours?)|(d|days?))[)\\]]?");

    /** The days from 1982 to 2064 as spreadsheets count them. */
    private static final double FIRST_SERIAL = 30_000;

    private static final double LAST_SERIAL = 60_000;

    private final int column;
    private final double micros;
    private final boolean hasUnit;
    private boolean anyRead;

    /** The unit of the plain numbers so far, in microseconds; 0 before the first. */
    private double usedMicros;

    private boolean onlySerials = true;
    private boolean onlyShortened = true;
    private boolean onlyDigitsOfDates = true;

    /** Creates the parser for one column, whose heading may have a unit, as in {@code up_s} or {@code Start (ms)}. */
    TimeColumn(List<String> header, int column) {
        this(header, column, null);
    }

    /** @param givenMicros the unit that a setting gives, which takes precedence over the heading */
    TimeColumn(List<String> header, int column, @Nullable Double givenMicros) {
        this.column = column;
        String name = header.get(column);
        Unit unit = Unit.of(name.substring(name.lastIndexOf('_') + 1));
        unit = unit != null ? unit : Records.unit(name);
        Matcher longer = LONG_UNIT.matcher(name);
        if (givenMicros != null) {
            this.hasUnit = true;
            this.micros = givenMicros;
        } else if (unit != null && unit.quantity() == Quantity.LATENCY) {
            this.hasUnit = true;
            this.micros = unit.factor();
        } else {
            this.hasUnit = longer.matches();
            int seconds = !hasUnit ? 1 : longer.group(1) != null ? 60 : longer.group(2) != null ? 3_600 : 86_400;
            this.micros = seconds * Unit.SECONDS.factor();
        }
    }

    /**
     * Creates the parser for a column of a table. A column of units may describe another number, such as a duration
     * beside Unix times, so the setting {@code unit} must confirm it.
     */
    static TimeColumn in(Path file, Records table, int column, TraceSettings settings) {
        TimeColumn time = new TimeColumn(table.titles(), column, settings.unitMicros());
        if (new TimeColumn(table.titles(), column).hasUnit) {
            return time;
        }
        String written = table.onlyUnit(cell -> ofUnit(cell).hasUnit);
        if (written != null && !time.hasUnit && ofUnit(written).micros != time.micros) {
            throw DataException.in(
                            file,
                            "has a column of units that says '" + ErrorWording.excerpt(written) + "'; "
                                    + TraceSettings.unit(ofUnit(written).micros)
                                            .map(unit -> "set 'unit: " + unit + "'")
                                            .orElse("convert the times to seconds")
                                    + " if that is the unit of the times, and otherwise set 'unit: s'")
                    .proposing(
                            "unit", TraceSettings.unit(ofUnit(written).micros).orElse("s"));
        }
        return time;
    }

    private static TimeColumn ofUnit(String unit) {
        return new TimeColumn(List.of("time_" + unit), 0);
    }

    /** Refuses the times that the columns have read if they are rounded, or if their unit is unclear. */
    static void requireClear(Path file, List<TimeColumn> columns) {
        List<TimeColumn> read = columns.stream().filter(time -> time.anyRead).toList();
        if (read.stream().anyMatch(time -> time.onlyShortened)) {
            throw DataException.in(
                    file,
                    "has Unix times that a spreadsheet has rounded to at most six digits, such as 1.77237E+09; export"
                            + " them again as dates, or as numbers without an exponent");
        }
        List<TimeColumn> plain = read.stream().filter(time -> !time.hasUnit).toList();
        if (plain.stream().anyMatch(time -> time.onlyDigitsOfDates)) {
            throw DataException.in(file, "has times that look like dates; write a date as 2026-03-01, or set 'unit: s'")
                    .proposing("unit", "s");
        }
        if (!plain.isEmpty() && plain.stream().allMatch(time -> time.onlySerials)) {
            throw DataException.in(
                            file,
                            "has times that may be a spreadsheet's dates; set 'unit: d' if they are, or else 'unit: s'")
                    .proposing("unit", "d");
        }
    }

    /** Returns whether a row has no time in this column, as for a period that has not ended. */
    boolean isMissing(Table.Row row) {
        return row.text(column).isEmpty() || row.text(column).equalsIgnoreCase("null");
    }

    /** Returns whether a row's cell looks like a time. */
    boolean isIn(Table.Row row) {
        return row.amount(column).isNumber() || IsoTimes.isDate(row.text(column));
    }

    /** Returns a row's time in microseconds. */
    long of(Table.Row row) {
        String text = row.text(column);
        anyRead = true;
        OptionalLong usualDate = IsoTimes.parseUsual(text);
        if (usualDate.isPresent()) {
            onlySerials = false;
            onlyShortened = false;
            onlyDigitsOfDates = false;
            return usualDate.getAsLong();
        }
        Amount amount = row.amount(column);
        onlySerials &= amount.unit() == null && amount.number() >= FIRST_SERIAL && amount.number() <= LAST_SERIAL;
        onlyDigitsOfDates = onlyDigitsOfDates && DIGITS_OF_DATE.matcher(text).matches();
        long time = amount.isNumber() ? number(row, amount) : text(row, text);
        onlyShortened =
                onlyShortened && time >= UNIX_MICROS && SHORTENED.matcher(text).matches();
        return time;
    }

    private long number(Table.Row row, Amount amount) {
        double number = amount.number();
        Unit written = amount.unit();
        if (written != null) {
            boolean isTime = written.quantity() == Quantity.LATENCY && written != Unit.KILOMETRES;
            return micros(row, column, isTime ? number : Double.NaN, written.factor());
        }
        double unit = micros;
        if (!hasUnit && number > MAX_SECONDS) {
            unit = DoubleStream.of(1e3, 1, 1e-3)
                    .filter(each -> number * each >= FIRST_UNIX_MICROS && number * each <= LAST_UNIX_MICROS)
                    .findFirst()
                    .orElse(Double.NaN);
        }
        if (Double.isNaN(unit) || (usedMicros > 0 && unit != usedMicros)) {
            throw unclearUnit(row, row.text(column), unit);
        }
        usedMicros = unit;
        return micros(row, column, number, unit);
    }

    /** @param unit the unit that the size of the number shows, or NaN */
    private DataException unclearUnit(Table.Row row, String time, double unit) {
        if (onlyDigitsOfDates) {
            return row.wrong("has times that look like dates; write a date as 2026-03-01T12:00");
        }
        boolean bothShowUnits = !Double.isNaN(unit) && unit != micros && usedMicros != micros;
        return bothShowUnits
                ? row.wrong("the Unix time '" + time
                        + "' has another unit than those above it; convert all times to one unit")
                : row.wrong("the unit of the time '" + time
                                + "' is unclear; set 'unit: ms' or 'unit: us' or 'unit: ns'")
                        .proposing("unit", "ms");
    }

    private long text(Table.Row row, String text) {
        if (IsoTimes.isDate(text)) {
            return date(row, text);
        }
        Matcher parts = WITH_UNIT.matcher(text);
        if (!parts.matches() || !ofUnit(parts.group(2)).hasUnit) {
            throw row.wrong("'" + text + "' is not a valid time; write a number, or " + ISO_DATE);
        }
        return micros(row, column, Amount.of(parts.group(1)).number(), ofUnit(parts.group(2)).micros);
    }

    private static long date(Table.Row row, String text) {
        try {
            return IsoTimes.parse(text);
        } catch (DateTimeException e) {
            throw row.wrong("'" + text + "' is not a valid time; write " + ISO_DATE);
        }
    }

    /** Converts a duration or a relative time to microseconds and checks its range. */
    static long micros(Table.Row row, int column, double number, double unitMicros) {
        if (Double.isNaN(number)) {
            throw row.wrong("'" + row.text(column) + "' is not a length of time");
        }
        if (number < 0 || number * unitMicros > MAX_MICROS) {
            throw row.wrong("'" + row.text(column) + "' is out of range");
        }
        return Math.round(number * unitMicros);
    }

    /** Returns the start of the trace: the earliest time if that is Unix time, otherwise 0. */
    static long beginning(long earliest) {
        return earliest >= UNIX_MICROS ? earliest : 0;
    }
}
