package egoist.sim.report.figure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether the confidence bands of a chart's curves overlap so much that their colours would mix. If they do,
 * the chart shows error bars instead of bands.
 */
final class BandOverlap {
    /**
     * An overlap of two confidence bands is ignored if it is thinner than this share of the y axis, because the curves
     * themselves hide it.
     */
    private static final double VISIBLE = 0.02;

    /**
     * The share of the x values at which confidence bands must overlap for the overlap to count as heavy. The bands of
     * curves that merely cross stay below this share.
     */
    private static final double HEAVY = 0.2;

    private record Band(double low, double high) {}

    private BandOverlap() {}

    static boolean isHeavy(Figure figure) {
        Map<Double, List<Band>> byX = new HashMap<>();
        for (Figure.Series series : figure.series()) {
            for (int i = 0; i < series.x().length; i++) {
                double y = series.y()[i];
                byX.computeIfAbsent(series.x()[i], x -> new ArrayList<>())
                        .add(new Band(y - series.half()[i], y + series.half()[i]));
                // Also test the midpoint: two bands that are thin at alternate points overlap only between them.
                if (i > 0) {
                    double middle = (y + series.y()[i - 1]) / 2;
                    double half = (series.half()[i] + series.half()[i - 1]) / 2;
                    byX.computeIfAbsent((series.x()[i] + series.x()[i - 1]) / 2, x -> new ArrayList<>())
                            .add(new Band(middle - half, middle + half));
                }
            }
        }
        ValueAxis valueAxis = figure.valueAxis();
        double visible = VISIBLE * (valueAxis.to() - valueAxis.from());
        long overlaps =
                byX.values().stream().filter(bands -> overlap(bands, visible)).count();
        return overlaps > 0 && overlaps >= HEAVY * byX.size();
    }

    private static boolean overlap(List<Band> bands, double visible) {
        for (int a = 0; a < bands.size(); a++) {
            for (int b = 0; b < a; b++) {
                Band one = bands.get(a);
                Band other = bands.get(b);
                if (Math.min(one.high, other.high) - Math.max(one.low, other.low) > visible) {
                    return true;
                }
            }
        }
        return false;
    }
}
