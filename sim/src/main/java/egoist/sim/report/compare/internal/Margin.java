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

    /** Returns the size of the percentage, with one decimal as in the table, unless that would show 0. */
    String share() {
        return Math.abs(percent) < 0.05
                ? Numbers.fixed(Math.abs(percent), NumberStyle.decimals(percent, 1))
                : Numbers.fixed(Math.abs(percent), 1);
    }
}
