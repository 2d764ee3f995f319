package egoist.sim.report.compare.internal;

import egoist.sim.report.Numbers;
import egoist.sim.result.internal.NumberStyle;

/**
 * The difference between a leader and another value. Its base is the leader, unless the other is the question's reference.
 *
 * @param halfWidth half of its 95 % confidence interval
 * @param percent the difference in per cent of the base
 */
public record Margin(double difference, double halfWidth, double percent) {

    /**
     * Returns a text such as {@code 53 +-5 ms (39.2 %)}. The interval is that of the difference, which the test uses
     * too. Beside the percentage, it could suggest more than 100 % less.
     *
     * @param cutOff whether the other mean is only a lower bound
     */
    String text(String unit, boolean cutOff) {
        String share = Double.isFinite(percent) ? share() + " %" : "";
        String size = share;
        if (cutOff) {
            size = "over " + share;
        } else if (Double.isFinite(halfWidth)) {
            size = withInterval(unit) + (share.isEmpty() ? "" : " (" + share + ")");
        }
        return size.strip();
    }

    /** Returns the size of the percentage, with one decimal as in the table, unless that would show 0. */
    String share() {
        return Math.abs(percent) < 0.05
                ? Numbers.fixed(Math.abs(percent), NumberStyle.decimals(percent, 1))
                : Numbers.fixed(Math.abs(percent), 1);
    }

    private String withInterval(String unit) {
        double gap = Math.abs(difference);
        int decimals = Math.max(
                NumberStyle.decimals(gap, 2),
                Math.min(NumberStyle.decimals(halfWidth, 1), NumberStyle.decimals(gap, 3)));
        return (new NumberStyle(decimals).text(gap, halfWidth) + " " + (unit.equals("%") ? "points" : unit)).strip();
    }
}
