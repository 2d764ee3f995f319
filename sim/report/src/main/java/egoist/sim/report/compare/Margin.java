package egoist.sim.report.compare;

import egoist.sim.report.NumberText;
import egoist.sim.result.NumberStyle;

/**
 * The difference between the mean results of two alternatives in a ranking, such as two neighbour selection policies.
 * It is one alternative's mean minus the mean of a baseline. The baseline is normally the winner of the ranking, but
 * the user can name another alternative to compare against.
 *
 * @param difference on the scale of the test, which is that of the {@link Gaps}
 * @param halfWidth half the width of the difference's 95 % confidence interval
 * @param percent the difference in per cent of the baseline's mean
 */
record Margin(double difference, double halfWidth, double percent) {
    /** Equal means can differ by this percentage, because their seeds are added in another order. */
    private static final double ROUNDING_PERCENT = 1e-10;

    /** Returns the size of the percentage, with one decimal, unless that would show 0. */
    String share() {
        double size = Math.abs(percent) < ROUNDING_PERCENT ? 0 : Math.abs(percent);
        return NumberText.fixed(size, size < 0.05 ? NumberStyle.decimals(size, 1) : 1);
    }
}
