package egoist.sim.report.plot;

/**
 * The range of values that a chart's axes or colours must cover. The charts in one image combine their ranges, so that
 * they are drawn to the same scale.
 */
record Scale(double xMin, double xMax, double yMin, double yMax) {
    /** The empty range, which is also the scale of drawings without axes. */
    static final Scale NONE = new Scale(
            Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);

    /** Returns the scale extended to include a point. A coordinate that is NaN is ignored. */
    Scale with(double x, double y) {
        return new Scale(
                Double.isNaN(x) ? xMin : Math.min(xMin, x),
                Double.isNaN(x) ? xMax : Math.max(xMax, x),
                Double.isNaN(y) ? yMin : Math.min(yMin, y),
                Double.isNaN(y) ? yMax : Math.max(yMax, y));
    }

    Scale and(Scale other) {
        return new Scale(
                Math.min(xMin, other.xMin),
                Math.max(xMax, other.xMax),
                Math.min(yMin, other.yMin),
                Math.max(yMax, other.yMax));
    }

    /** Returns the position of a value in the y range, from 0 at the minimum to 1 at the maximum. */
    double share(double value) {
        return yMax > yMin ? (value - yMin) / (yMax - yMin) : 0;
    }
}
