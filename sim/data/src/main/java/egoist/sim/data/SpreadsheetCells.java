package egoist.sim.data;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;
import org.jspecify.annotations.Nullable;

/**
 * Converts the cells of an Excel workbook to text. Excel stores dates and durations as numbers of days, and percentages
 * as fractions, so this class uses each cell's number format to find out what the number means.
 */
final class SpreadsheetCells {
    private enum Meaning {
        NUMBER,
        PERCENT,
        DATE,
        TIME_OF_DAY,
        DURATION
    }

    /**
     * Matches the parts of a number format that do not show what kind of number it is: quoted text, escaped
     * characters, padding, and colours or locales in brackets.
     */
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*+\"|[\\\\_*].|\\[(?![hms]++])[^]]*+]");

    private static final BigDecimal SECONDS_PER_DAY = BigDecimal.valueOf(86_400);

    private final Map<Integer, Meaning> meanings = new HashMap<>();

    String text(Cell cell) {
        String raw = Spreadsheet.raw(cell);
        if (cell.getValue() instanceof Boolean flag) {
            return flag.toString();
        }
        Integer format = cell.getDataFormatId();
        if (format == null || !(cell.getValue() instanceof BigDecimal number) || Math.abs(number.scale()) > 400) {
            return raw;
        }
        return switch (meanings.computeIfAbsent(format, id -> meaning(id, cell.getDataFormatString()))) {
            case NUMBER -> raw;
            case PERCENT -> number.movePointRight(2).toPlainString() + "%";
            case DATE -> cell.asDate().format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
            // A cell that shows only the time may still hold a date.
            case TIME_OF_DAY ->
                cell.asDate()
                        .format(
                                number.doubleValue() < 1
                                        ? DateTimeFormatter.ISO_LOCAL_TIME
                                        : DateTimeFormatter.ISO_LOCAL_DATE_TIME);
            case DURATION ->
                number.multiply(SECONDS_PER_DAY)
                                .setScale(6, RoundingMode.HALF_UP)
                                .toPlainString() + " s";
        };
    }

    /** Classifies a number format by its built-in id (ECMA-376, part 1, 18.8.30) or by its code. */
    private static Meaning meaning(int id, @Nullable String code) {
        if (id == 9 || id == 10) {
            return Meaning.PERCENT;
        }
        if ((id >= 14 && id <= 17) || id == 22 || (id >= 27 && id <= 36) || (id >= 50 && id <= 58)) {
            return Meaning.DATE;
        }
        if (id >= 18 && id <= 21) {
            return Meaning.TIME_OF_DAY;
        }
        if (id >= 45 && id <= 47) {
            return Meaning.DURATION;
        }
        String symbols = code == null
                ? ""
                : LITERALS.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("");
        if (symbols.contains("%")) {
            return Meaning.PERCENT;
        }
        if (symbols.contains("y") || symbols.contains("d")) {
            return Meaning.DATE;
        }
        if (symbols.contains("h") && !symbols.contains("[")) {
            return Meaning.TIME_OF_DAY;
        }
        return symbols.contains("[") || symbols.contains("ss") ? Meaning.DURATION : Meaning.NUMBER;
    }
}
