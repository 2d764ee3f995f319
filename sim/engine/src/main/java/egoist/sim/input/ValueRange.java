package egoist.sim.input;

import java.util.Arrays;
import java.util.Locale;

/**
 * The smallest, median and largest of the values in a data file, for a summary that is shown to the user. The numbers
 * are in the unit that is displayed, such as ms or Mbit/s. All three are NaN if the file has no values.
 */
public record ValueRange(double minimum, double median, double maximum, String unit) {
    /** Returns the smallest, median and largest of values that are already in the display unit. */
    public static ValueRange of(double[] values, String unit) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int count = sorted.length;
        return count == 0
                ? new ValueRange(Double.NaN, Double.NaN, Double.NaN, unit)
                : new ValueRange(sorted[0], (sorted[(count - 1) / 2] + sorted[count / 2]) / 2, sorted[count - 1], unit);
    }

    public String text() {
        if (Double.isNaN(median)) {
            return "no value";
        }
        return number(minimum) + " to " + number(maximum) + (unit.isEmpty() ? "" : " " + unit) + ", median "
                + number(median);
    }

    /** Formats a number with three significant digits and no exponent. */
    public static String number(double value) {
        int digits = value == 0 ? 0 : Math.max(0, 2 - (int) Math.floor(Math.log10(Math.abs(value))));
        return String.format(Locale.ROOT, "%." + Math.min(digits, 6) + "f", value);
    }
}
