package egoist.sim.report.figure;

import java.util.stream.IntStream;

/**
 * The range and tick spacing of a chart's y axis, which the HTML report and the image files share. The axis normally
 * starts at zero, or below the lowest negative value. If all values lie in a narrow range far above zero, the axis
 * starts just below them, and the chart must mark it as a broken axis.
 *
 * @param step distance between ticks; {@code from} and {@code to} are multiples of it
 */
public record ValueAxis(double from, double to, double step) {
    /**
     * If the smallest value exceeds this share of the largest, the axis does not start at zero, which would hide the
     * differences.
     */
    private static final double BROKEN_AXIS_SHARE = 0.7;

    /**
     * Maximum end of the axis, as a multiple of the largest mean. Wider confidence intervals are cut off, so that they
     * do not flatten the curves.
     */
    private static final double MAX_END_FACTOR = 2.5;

    /**
     * The y axis of a chart over time does not extend to the first epoch's value if that value exceeds all later ones
     * by this factor. The initial random links may leave peers unreachable, and the penalty for those peers would
     * flatten the rest of the curve.
     */
    private static final double START_OUTLIER_FACTOR = 10;

    /** The axis does not extend to a value of the warm-up that exceeds all measured ones by this factor. */
    private static final double WARMUP_OUTLIER_FACTOR = 2;

    private static final int TICKS = 5;

    static ValueAxis of(Figure figure) {
        if (figure.kind() == Figure.Kind.BARS) {
            double max = 0;
            for (int bar = 0; bar < figure.categories().size(); bar++) {
                int each = bar;
                max = Math.max(
                        max,
                        figure.series().stream()
                                .mapToDouble(layer -> layer.y()[each])
                                .sum());
            }
            return between(0, max);
        }
        int first = startsWithOutlier(figure) ? 1 : 0;
        double measured = greatestAfterWarmup(figure);
        double min = Double.POSITIVE_INFINITY;
        double lowest = 0;
        double max = 0;
        double reach = 0;
        for (Figure.Series series : figure.series()) {
            for (int i = first; i < series.y().length; i++) {
                double y = series.y()[i];
                boolean early = measured > 0 && series.x()[i] <= figure.axisWarmup();
                double half = early || Double.isNaN(series.half()[i]) ? 0 : series.half()[i];
                if (!Double.isNaN(y) && !(early && y > WARMUP_OUTLIER_FACTOR * measured)) {
                    min = Math.min(min, y - half);
                    lowest = Math.min(lowest, y);
                    max = Math.max(max, y);
                    reach = Math.max(reach, y + half);
                }
            }
        }
        if (lowest < 0) {
            return between(min, reach);
        }
        // An interval can exceed 100 %, but a share cannot.
        double limit = figure.words().yLabel().contains("(%") && max <= 100 ? 100 : Double.POSITIVE_INFINITY;
        double end = Math.min(Math.min(reach, limit), MAX_END_FACTOR * max);
        return between(
                min > BROKEN_AXIS_SHARE * end && end < Double.POSITIVE_INFINITY ? min - (end - min) / 4 : 0, end);
    }

    /** Returns 0 if the chart has no warm-up. */
    private static double greatestAfterWarmup(Figure figure) {
        return figure.series().stream()
                .flatMapToDouble(series -> IntStream.range(0, series.y().length)
                        .filter(i -> series.x()[i] > figure.axisWarmup())
                        .mapToDouble(i -> series.y()[i]))
                .filter(Double::isFinite)
                .reduce(0, Math::max);
    }

    private static boolean startsWithOutlier(Figure figure) {
        double start = 0;
        double later = 0;
        for (Figure.Series series : figure.series()) {
            for (int i = 0; i < series.y().length; i++) {
                start = i == 0 ? Math.max(start, series.y()[i]) : start;
                later = i == 0 ? later : Math.max(later, series.y()[i]);
            }
        }
        return figure.isOverTime() && later > 0 && start > START_OUTLIER_FACTOR * later;
    }

    /** Returns an axis with round tick values that covers the given range. */
    public static ValueAxis between(double min, double max) {
        if (!(max > min)) {
            double margin = max == 0 ? 1 : Math.abs(max) / 10;
            return between(max == 0 ? 0 : max - margin, max + margin);
        }
        double rough = (max - min) / TICKS;
        double power = Math.pow(10, Math.floor(Math.log10(rough)));
        double share = rough / power;
        double step = power * (share <= 1 ? 1 : share <= 2 ? 2 : share <= 2.5 ? 2.5 : share <= 5 ? 5 : 10);
        return new ValueAxis(step * Math.floor(min / step + 1e-9), step * Math.ceil(max / step - 1e-9), step);
    }

    /** Returns whether the axis starts above zero. */
    public boolean isBroken() {
        return from > 0;
    }
}
