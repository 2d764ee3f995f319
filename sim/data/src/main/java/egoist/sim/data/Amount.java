package egoist.sim.data;

import org.jspecify.annotations.Nullable;

/**
 * A number with an optional unit, parsed from a text such as {@code 42}, {@code 58.01ms}, {@code 118555 us} or
 * {@code 100Mbps}.
 *
 * @param number NaN if the text is not a number, or if the number is followed by something other than a unit
 */
public record Amount(double number, @Nullable Unit unit) {
    private static final Amount NONE = new Amount(Double.NaN, null);

    /** The maximum length of a text that is parsed as a number, in characters. */
    private static final int MAX_LENGTH = 64;

    /** Parses a text. Never throws. */
    public static Amount of(String text) {
        String plain = text.strip();
        if (plain.length() > MAX_LENGTH) {
            return NONE;
        }
        int end = 0;
        while (end < plain.length() && belongsToNumber(plain, end)) {
            end++;
        }
        if (end == 0) {
            return NONE;
        }
        String rest = plain.substring(end)
                .replace('\u00a0', ' ')
                .replace('\u202f', ' ')
                .strip();
        Unit unit = rest.isEmpty() ? null : rest.equalsIgnoreCase("km") ? Unit.KILOMETRES : Unit.of(rest);
        if (unit == null && !rest.isEmpty()) {
            return NONE;
        }
        try {
            return new Amount(Double.parseDouble(plain.substring(0, end)), unit);
        } catch (NumberFormatException e) {
            return NONE;
        }
    }

    /** Returns whether a character is a digit, a sign, a point, or an "e" that starts an exponent. */
    private static boolean belongsToNumber(String text, int at) {
        char character = text.charAt(at);
        if ((character >= '0' && character <= '9') || character == '.' || character == '-' || character == '+') {
            return true;
        }
        return (character == 'e' || character == 'E')
                && at > 0
                && at + 1 < text.length()
                && "0123456789+-".indexOf(text.charAt(at + 1)) >= 0;
    }

    public boolean isNumber() {
        return !Double.isNaN(number);
    }
}
