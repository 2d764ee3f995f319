package egoist.sim.report;

import egoist.sim.result.NumberStyle;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Formats the numbers in result files and tables by rounding their exact binary value. It avoids
 * {@link Double#toString}, whose digits differ between JDK 17 and later versions, because the output must be identical
 * on every JDK.
 */
public final class NumberText {
    private static final MathContext NINE_DIGITS = new MathContext(9, RoundingMode.HALF_EVEN);

    private NumberText() {}

    /**
     * Formats a number with up to nine significant digits and no exponent. NaN, meaning "does not apply", gives an
     * empty string.
     */
    public static String text(double value) {
        if (Double.isNaN(value)) {
            return "";
        }
        if (value == 0 || Double.isInfinite(value)) {
            return value == 0 ? "0" : Double.toString(value);
        }
        // Link costs are whole thousandths, and so numerous that dividing their binary expansions would be slow.
        long thousandths = Math.round(value * 1000);
        if (Math.abs(value) < 1e6 && thousandths / 1000.0 == value) {
            return thousandths(thousandths);
        }
        return new BigDecimal(value).round(NINE_DIGITS).stripTrailingZeros().toPlainString();
    }

    /** Formats a number with a fixed number of decimals. NaN and infinity give {@code -}. */
    public static String fixed(double value, int decimals) {
        return NumberStyle.fixed(value, decimals);
    }

    /** Formats a number of thousandths exactly: 12345 gives {@code 12.345}. */
    public static String thousandths(long value) {
        // A large overlay has millions of links, for whose costs BigDecimal would be slow.
        StringBuilder text = new StringBuilder(value < 0 ? "-" : "").append(Math.abs(value / 1000));
        int rest = (int) Math.abs(value % 1000);
        text.append(rest > 0 ? "." : "");
        for (; rest > 0; rest = rest % 100 * 10) {
            text.append(rest / 100);
        }
        return text.toString();
    }
}
