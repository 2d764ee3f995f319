package egoist.sim.report;

import egoist.sim.result.NumberStyle;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.ToDoubleFunction;

/**
 * Chooses the number of decimals for a table column of means. All values of the column get the same number, so that
 * they align. The number follows from the confidence intervals, so that the table shows no more precision than the
 * means have.
 */
public final class Decimals {
    private static final int MAX_DECIMALS = 9;

    /** An interval below this share of its mean comes from rounding, and says nothing about precision. */
    private static final double ROUNDING = 1e-7;

    private Decimals() {}

    /**
     * Returns the number of decimals for a column: enough to show two significant digits of the lower quartile of the
     * confidence intervals' half-widths. If there are no intervals, the result shows three significant digits of the
     * median value.
     */
    public static int of(Collection<Interval> column) {
        double[] halves =
                sorted(column, each -> each.halfWidth() < ROUNDING * Math.abs(each.mean()) ? 0 : each.halfWidth());
        double[] means = sorted(column, interval -> Math.abs(interval.mean()));
        if (halves.length > 0) {
            return digits(halves[halves.length / 4], 2);
        }
        return means.length == 0 ? 0 : digits(means[means.length / 2], 3);
    }

    private static double[] sorted(Collection<Interval> column, ToDoubleFunction<Interval> part) {
        return Arrays.stream(column.stream().mapToDouble(part).toArray())
                .filter(value -> value > 0 && Double.isFinite(value))
                .sorted()
                .toArray();
    }

    private static int digits(double value, int significant) {
        return Math.min(MAX_DECIMALS, NumberStyle.decimals(value, significant));
    }
}
