package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import java.util.Locale;
import java.util.function.Function;

/**
 * The change of a mean as a share of the baseline's mean, with the confidence interval of the test that judges it. The
 * interval of a ratio is lopsided, so half its width around the change could include 0 although the test is significant.
 *
 * @param value NaN if the baseline's mean is 0
 * @param low the lower end; NaN without an interval
 * @param halfWidth half the width of the 95 % interval; NaN if that would misplace the ends
 */
public record RelativeChange(double value, double low, double high, double halfWidth) {
    public static final RelativeChange NONE = new RelativeChange(Double.NaN, Double.NaN, Double.NaN, Double.NaN);

    /** Half the width may misplace an end by this share of itself, or by {@link #SLIGHT}. */
    private static final double MISPLACEMENT = 0.2;

    private static final double SLIGHT = 0.005;
    private static final int MAX_DECIMALS = 9;

    /** Larger percentages get an exponent. */
    private static final double MAX_PLAIN = 1e5;

    /**
     * @param tested the gap on the scale of the test, with its 95 % interval
     * @param narrowing the factor that gives the interval at the test's own level
     */
    static RelativeChange of(double meanA, double difference, Interval tested, boolean ofRatios, double narrowing) {
        if (meanA == 0 || !Double.isFinite(difference)) {
            return NONE;
        }
        double value = difference / Math.abs(meanA);
        double from = tested.mean() - narrowing * tested.halfWidth();
        double to = tested.mean() + narrowing * tested.halfWidth();
        double low = ofRatios ? StrictMath.expm1(from) : from / Math.abs(meanA);
        double high = ofRatios ? StrictMath.expm1(to) : to / Math.abs(meanA);
        double half = (high - low) / 2;
        // One large seed can move the mean out of the interval of the ratios. Equal ratios differ from it by rounding.
        if (Math.abs(value - (low + half)) > half + Welch.ROUNDING * Math.abs(value)) {
            low = Math.min(low, value);
            high = Math.max(high, value);
        }
        double misplaced = Math.max(Math.abs(value - half - low), Math.abs(value + half - high));
        boolean fits = narrowing == 1
                && Double.isFinite(half)
                && misplaced <= Math.max(MISPLACEMENT * half, SLIGHT)
                && (half < Math.abs(value)) == (low > 0 || high < 0);
        return new RelativeChange(value, low, high, fits ? half : Double.NaN);
    }

    boolean excludesZero() {
        return low > 0 || high < 0;
    }

    /** Adds the columns with both ends to a table for programs. */
    public static <T> void addEnds(OutputTable<T> table, Function<T, RelativeChange> change) {
        table.add("relative_low", change.andThen(RelativeChange::low));
        table.add("relative_high", change.andThen(RelativeChange::high));
    }

    /**
     * Formats the change in per cent, such as {@code +13 +-1} or {@code +87 (+8 to +311)}. Rounding neither removes an
     * interval, nor lets it reach 0.
     */
    String text() {
        double percent = 100 * value;
        int decimals = Math.abs(percent) >= 9.95 ? 0 : percent != 0 && Math.abs(percent) < 0.095 ? 2 : 1;
        String change = signed(percent, decimals);
        if (halfWidth == 0 || !(high > low)) {
            return change;
        }
        if (halfWidth > 0) {
            String half = NumberText.fixed(Math.max(100 * halfWidth, Math.pow(10, -decimals)), decimals);
            if (!excludesZero() || Double.parseDouble(half) < Math.abs(Double.parseDouble(change))) {
                return change + " +-" + half;
            }
        }
        return change + " (" + signed(100 * low, decimals) + " to " + signed(100 * high, decimals) + ")";
    }

    private static String signed(double percent, int decimals) {
        if (Math.abs(percent) >= MAX_PLAIN) {
            return String.format(Locale.ROOT, "%+.0e", percent);
        }
        int needed = decimals;
        while (percent != 0 && needed < MAX_DECIMALS && Math.abs(percent) <= Math.pow(10, -needed) / 2) {
            needed++;
        }
        return (percent > 0 ? "+" : "") + NumberText.fixed(percent, needed);
    }
}
