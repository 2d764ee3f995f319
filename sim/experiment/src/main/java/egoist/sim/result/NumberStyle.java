package egoist.sim.result;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * Formats numbers of any sign and size for tables and sentences. All numbers of a table column get the same number of
 * decimals, so that they align. A number gets more decimals if it would otherwise lose its leading digits, and never
 * shows more than nine significant digits. Very small and very large numbers get an exponent.
 */
public record NumberStyle(int decimals) {
    private static final int MIN_DIGITS = 2;
    private static final int MAX_DIGITS = 9;

    // Sizes outside this range get an exponent.
    private static final double MIN_PLAIN = 1e-6;
    private static final double MAX_PLAIN = 1e9;

    /** Returns the style that gives some significant digits to the lower quartile of a column's sizes. */
    public static NumberStyle of(int digits, double... column) {
        double[] sizes = DoubleStream.of(column)
                .map(Math::abs)
                .filter(NumberStyle::isPlain)
                .sorted()
                .toArray();
        return new NumberStyle(sizes.length == 0 ? 0 : decimals(sizes[sizes.length / 4], digits));
    }

    /** Formats a number for a sentence. It keeps all digits before the point, and a whole number gets no decimals. */
    public static String rounded(double value, int digits) {
        return (value == Math.rint(value) ? new NumberStyle(0) : of(digits, value)).text(value);
    }

    /** Returns the number of decimals that gives a value some significant digits. */
    public static int decimals(double value, int digits) {
        return value == 0 ? 0 : Math.max(0, digits - 1 - (int) Math.floor(Math.log10(Math.abs(value))));
    }

    /** Formats a number with exactly the given decimals. NaN and infinity give {@code -}. */
    public static String fixed(double value, int decimals) {
        return Double.isFinite(value)
                ? new BigDecimal(value)
                        .setScale(decimals, RoundingMode.HALF_EVEN)
                        .toPlainString()
                : "-";
    }

    /** Formats a finite number without trailing zeros. It gets more than the given digits if it would look like another number. */
    public static String apartFrom(double other, double value, int digits) {
        MathContext precision = new MathContext(digits);
        BigDecimal shown = new BigDecimal(value, precision).stripTrailingZeros();
        if (Double.isFinite(other) && other != value && shown.compareTo(new BigDecimal(other, precision)) == 0) {
            return apartFrom(other, value, digits + 1);
        }
        return value == 0 || isPlain(Math.abs(value))
                ? shown.toPlainString()
                : withExponent(shown, shown.precision() - 1);
    }

    /** Returns this style, with more decimals if the different numbers of a column would otherwise all look alike. */
    public NumberStyle separating(double... column) {
        double[] sorted =
                DoubleStream.of(column).filter(Double::isFinite).sorted().toArray();
        int most = sorted.length == 0 ? 0 : decimals(sorted[0], MAX_DIGITS);
        for (int more = decimals; more < most; more++) {
            if (!fixed(sorted[0], more).equals(fixed(sorted[sorted.length - 1], more))) {
                return new NumberStyle(more);
            }
        }
        return this;
    }

    /** Formats a number. NaN and infinity give {@code -}. */
    public String text(double value) {
        return beside(value, value);
    }

    /** Formats a mean with its confidence interval, if it has one. */
    public String text(double mean, double halfWidth) {
        return text(mean) + (Double.isNaN(halfWidth) ? "" : " +-" + beside(mean, halfWidth));
    }

    /** Formats a value, such as half of a confidence interval, with the precision of its mean. */
    public String beside(double mean, double value) {
        if (mean == 0 && value != 0) {
            return text(value);
        }
        if (mean == 0 || !Double.isFinite(mean) || !Double.isFinite(value)) {
            return fixed(value, decimals);
        }
        if (!isPlain(Math.abs(mean))) {
            return value == 0 ? "0" : withExponent(new BigDecimal(value), 3);
        }
        boolean isExact = Double.parseDouble(fixed(mean, decimals)) == mean;
        int needed = isExact ? decimals : Math.max(decimals, decimals(mean, MIN_DIGITS));
        return fixed(value, Math.min(needed, decimals(mean, MAX_DIGITS)));
    }

    private static String withExponent(BigDecimal value, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "e", value);
    }

    private static boolean isPlain(double size) {
        return size >= MIN_PLAIN && size < MAX_PLAIN;
    }
}
