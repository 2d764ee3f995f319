package egoist.sim.report.compare.internal;

import egoist.sim.report.Numbers;
import egoist.sim.report.compare.Comparison;

/** The difference between the means of two values of one setting. */
record Margin(Answer.Entry one, Answer.Entry other) {
    /** Returns the difference in per cent of the other mean. */
    double percent() {
        return 100 * difference() / Math.abs(other.mean().mean());
    }

    /** Returns whether the 95 % interval of the difference excludes 0. */
    boolean excludesZero() {
        return halfWidth() < Math.abs(difference());
    }

    /**
     * Returns a text such as {@code 53 +-5 ms (39 %) less}. The interval is that of the difference, which the test uses
     * too. Beside the percentage, it could suggest more than 100 % less.
     */
    String text(String unit) {
        String share = Double.isFinite(percent()) ? AnswerText.rounded(Math.abs(percent()), 2) + " %" : "";
        String size = share;
        if (other.candidate().cutOff()) {
            size = "over " + share;
        } else if (Double.isFinite(halfWidth())) {
            size = withInterval(unit) + (share.isEmpty() ? "" : " (" + share + ")");
        }
        return (size + (percent() < 0 ? " less" : " more")).strip();
    }

    private String withInterval(String unit) {
        double gap = Math.abs(difference());
        double half = halfWidth();
        int decimals = Math.max(
                AnswerText.decimals(gap, 2), Math.min(AnswerText.decimals(half, 1), AnswerText.decimals(gap, 3)));
        return (Numbers.fixed(gap, decimals) + " +-" + Numbers.fixed(half, decimals) + " "
                        + unit.replace("%", "points"))
                .strip();
    }

    private double difference() {
        return one.mean().mean() - other.mean().mean();
    }

    private double halfWidth() {
        // Two runs may have no seeds in common, and then only their test has the interval.
        Comparison.Row test = one.change() == null ? other.change() : one.change();
        return test != null && !test.paired()
                ? test.difference().halfWidth()
                : one.candidate()
                        .values()
                        .with(other.candidate().values(), (a, b) -> a - b)
                        .mean()
                        .halfWidth();
    }
}
