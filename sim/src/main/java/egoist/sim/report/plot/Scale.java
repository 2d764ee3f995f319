package egoist.sim.report.plot;

import java.util.stream.DoubleStream;

/** The range of values of a drawing's axes or colours. Panels of one image share a scale. */
record Scale(double xLeast, double xMost, double yLeast, double yMost) {
    /** Margin around the curves, as a share of their range. */
    private static final double ROOM = 0.05;

    /** The empty range, which is also the scale of drawings without axes. */
    static final Scale NONE = new Scale(
            Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);

    /** Returns the scale whose y range covers the finite values, with an empty x range. */
    static Scale of(DoubleStream values) {
        Scale scale = NONE;
        for (double value : values.filter(Double::isFinite).toArray()) {
            scale = scale.with(Double.NaN, value);
        }
        return scale;
    }

    /** Returns the scale extended to include a point. A coordinate that is NaN is ignored. */
    Scale with(double x, double y) {
        return new Scale(
                Double.isNaN(x) ? xLeast : Math.min(xLeast, x),
                Double.isNaN(x) ? xMost : Math.max(xMost, x),
                Double.isNaN(y) ? yLeast : Math.min(yLeast, y),
                Double.isNaN(y) ? yMost : Math.max(yMost, y));
    }

    Scale and(Scale other) {
        return new Scale(
                Math.min(xLeast, other.xLeast),
                Math.max(xMost, other.xMost),
                Math.min(yLeast, other.yLeast),
                Math.max(yMost, other.yMost));
    }

    /** Returns the scale with a margin on all sides. An axis without negative values is not extended below zero. */
    Scale roomy() {
        double x = room(xLeast, xMost);
        double y = room(yLeast, yMost);
        return new Scale(
                xLeast >= 0 ? Math.max(0, xLeast - x) : xLeast - x,
                xMost + x,
                yLeast >= 0 ? Math.max(0, yLeast - y) : yLeast - y,
                yMost + y);
    }

    private static double room(double least, double most) {
        return most > least ? ROOM * (most - least) : 0.5;
    }

    /** Returns the position of a value in the y range, from 0 at the minimum to 1 at the maximum. */
    double share(double value) {
        return yMost > yLeast ? (value - yLeast) / (yMost - yLeast) : 0;
    }
}
