package egoist.sim.data.format;

import egoist.sim.data.DelayKind;
import egoist.sim.data.Quantity;
import egoist.sim.data.Unit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the title or comment above a table of measurements says about its numbers: their unit, and whether delays are
 * one-way or round-trip. An example of such a comment is {@code # round trips in ms}.
 *
 * @param unit null if the text names none
 * @param kind null if the text specifies neither one-way nor round-trip delays
 */
record Caption(@Nullable Unit unit, @Nullable DelayKind kind) {
    private static final Pattern WORD =
            Pattern.compile("(^|in\\s+|[\\s(\\[_:=,;|\"]+)([\\p{L}\u00b5]+(?:/s(?:ec)?)?)(?=$|[\\s)\\],.;:_|\"])");

    private static final Pattern ONE_WAY = Pattern.compile("(?i)one[- _]?way|\\bowd\\b");
    private static final Pattern ROUND_TRIP = Pattern.compile("(?i)rtt|round[- _]?trip|\\bpings?\\b");

    static Caption of(String text, Quantity quantity) {
        DelayKind kind = ONE_WAY.matcher(text).find()
                ? DelayKind.ONE_WAY
                : ROUND_TRIP.matcher(text).find() ? DelayKind.ROUND_TRIP : null;
        Matcher word = WORD.matcher(text);
        while (word.find()) {
            Unit unit = Unit.of(word.group(2));
            boolean afterNumber = word.start() > 0
                    && Character.isDigit(text.charAt(word.start() - 1))
                    && word.group(1).isBlank();
            if (unit != null && !afterNumber && unit.quantity() == quantity && isMeant(word.group(1), word.group(2))) {
                return new Caption(unit, kind);
            }
        }
        return new Caption(null, kind);
    }

    /**
     * Returns whether a word in the text above a table is meant as the unit of the table's numbers. "us", "s" and
     * "seconds" also occur in prose, so they count only after "in" or punctuation.
     */
    private static boolean isMeant(String before, String word) {
        boolean plain = word.length() > 2 ? !word.startsWith("sec") : word.equals("ms") || word.startsWith("\u00b5");
        return plain || before.startsWith("in") || before.matches(".*[(\\[_:=].*");
    }
}
