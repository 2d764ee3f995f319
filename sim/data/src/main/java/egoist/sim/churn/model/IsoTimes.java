package egoist.sim.churn.model;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses dates in ISO 8601 and other unambiguous spellings, such as {@code 1 Mar 2026}, as microseconds since 1970. A time without an offset is UTC. */
final class IsoTimes {
    /** The format of a date and time. Its offset from UTC may be written +01, +0100 or +01:00. */
    private static final Pattern DATE_AND_OFFSET = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:[T ]([\\d:.,]+(?:\\h?(?i:[AP]M))?) ?(?:Z|([+-]\\d\\d(?::?\\d\\d)?))?(?: ?(?:UTC|GMT))?)?",
            Pattern.CASE_INSENSITIVE);

    /** The spellings of a day that leave no doubt about the order of day and month, and what follows the day. */
    private static final List<Pattern> DAYS = Stream.of(
                    "(?<y>\\d{4})[-/.](?<m>\\d\\d?)[-/.](?<d>\\d\\d?)",
                    "(?<y>\\d{4})(?<m>\\d\\d)(?<d>\\d\\d)(?=[Tt])",
                    "(?<d>\\d\\d?)\\.?[ -](?<m>\\p{Alpha}{3,9})\\.?[ -](?<y>\\d{4})",
                    "(?<m>\\p{Alpha}{3,9})\\.? (?<d>\\d\\d?),? (?<y>\\d{4})")
            .map(day -> Pattern.compile("(?:\\p{Alpha}{3,9},? )??" + day + ",?(?<rest>.*)"))
            .toList();

    /** A time of day in the basic form of ISO 8601, which has no colons. */
    private static final Pattern BASIC_TIME = Pattern.compile("^[Tt](\\d\\d)(\\d\\d)(\\d\\d)?");

    /** A time of day. Spreadsheets may drop the hour's leading zero, and use a 12-hour clock. */
    private static final Pattern CLOCK = Pattern.compile("(\\d\\d?)(:[\\d:.]+)\\h?([AP]M)?", Pattern.CASE_INSENSITIVE);

    // The parts of the usual format, in which 0 stands for any digit.
    private static final String DAY = "0000-00-00";
    private static final String TIME = "00:00:00";
    private static final String OFFSET = "00:00";

    private static final int MAX_DECIMALS = 9;

    private IsoTimes() {}

    /** Returns whether a text begins like a date. */
    static boolean isDate(String text) {
        return DAYS.stream().anyMatch(day -> day.matcher(text).matches());
    }

    /** Rewrites a date in the extended form of ISO 8601. */
    private static String extended(String text) {
        Matcher day = DAYS.stream()
                .map(spelling -> spelling.matcher(text))
                .filter(Matcher::matches)
                .findFirst()
                .orElseThrow(() -> new DateTimeException(text));
        return LocalDate.of(Integer.parseInt(day.group("y")), month(day.group("m")), Integer.parseInt(day.group("d")))
                + BASIC_TIME
                        .matcher(day.group("rest"))
                        .replaceFirst(time -> time.group(3) == null ? "T$1:$2" : "T$1:$2:$3");
    }

    /** Parses a month's number, or its English name or the beginning of that name. */
    private static Month month(String text) {
        return Character.isDigit(text.charAt(0))
                ? Month.of(Integer.parseInt(text))
                : Stream.of(Month.values())
                        .filter(month -> month.name().startsWith(text.toUpperCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(() -> new DateTimeException(text));
    }

    /**
     * Parses any variant.
     *
     * @throws DateTimeException if the text is not a valid date
     */
    static long parse(String text) {
        Matcher parts = DATE_AND_OFFSET.matcher(extended(text));
        if (!parts.matches()) {
            throw new DateTimeException(text);
        }
        LocalTime time = parts.group(2) == null
                ? LocalTime.MIDNIGHT
                : timeOfDay(parts.group(2).replace(',', '.'));
        ZoneOffset offset = parts.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3));
        return micros(LocalDate.parse(parts.group(1)), time, offset);
    }

    private static LocalTime timeOfDay(String text) {
        Matcher parts = CLOCK.matcher(text);
        if (!parts.matches()) {
            throw new DateTimeException(text);
        }
        int hour = Integer.parseInt(parts.group(1));
        if (parts.group(3) != null) {
            ChronoField.CLOCK_HOUR_OF_AMPM.checkValidValue(hour);
            hour = hour % 12 + (parts.group(3).equalsIgnoreCase("PM") ? 12 : 0);
        }
        return LocalTime.parse("00" + parts.group(2)).withHour(hour);
    }

    /**
     * Parses only the format that programs usually write, such as {@code 2026-01-05T10:00:00.25+01:00}, with the same
     * result as {@link #parse}. It needs no regular expression, which would take most of the time of reading a long
     * trace.
     *
     * @return empty if the text has another format or is not a valid date
     */
    static OptionalLong parseUsual(String text) {
        int clock = DAY.length() + 1;
        if (!has(text, 0, DAY) || !has(text, clock, TIME) || "T ".indexOf(text.charAt(DAY.length())) < 0) {
            return OptionalLong.empty();
        }
        int end = clock + TIME.length();
        int nanos = 0;
        if (has(text, end, ".0")) {
            end++;
            for (int decimal = 0; decimal < MAX_DECIMALS; decimal++) {
                nanos = 10 * nanos + (has(text, end, "0") ? text.charAt(end++) - '0' : 0);
            }
        }
        int sign = has(text, end, "+") ? 1 : has(text, end, "-") ? -1 : 0;
        boolean hasOffset = sign != 0 && has(text, end + 1, OFFSET);
        int rest = hasOffset ? 1 + OFFSET.length() : has(text, end, "Z") ? 1 : 0;
        if (end + rest != text.length()) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(micros(
                    LocalDate.of(100 * pair(text, 0) + pair(text, 2), pair(text, 5), pair(text, 8)),
                    LocalTime.of(pair(text, clock), pair(text, clock + 3), pair(text, clock + 6), nanos),
                    hasOffset
                            ? ZoneOffset.ofHoursMinutes(sign * pair(text, end + 1), sign * pair(text, end + 4))
                            : ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Returns whether a text matches the template {@code form} at an index. In the template, 0 stands for any digit.
     */
    private static boolean has(String text, int from, String form) {
        if (from + form.length() > text.length()) {
            return false;
        }
        for (int i = 0; i < form.length(); i++) {
            char found = text.charAt(from + i);
            if (form.charAt(i) == '0' ? found < '0' || found > '9' : found != form.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the number that two digits form. */
    private static int pair(String text, int from) {
        return 10 * (text.charAt(from) - '0') + text.charAt(from + 1) - '0';
    }

    private static long micros(LocalDate date, LocalTime time, ZoneOffset offset) {
        return date.toEpochSecond(time, offset) * 1_000_000 + time.get(ChronoField.MICRO_OF_SECOND);
    }
}
