package egoist.sim.report.figure;

import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;

/**
 * The symbols, such as circles and triangles, that mark the data points of a curve in a chart. Different symbols keep
 * the curves distinguishable in greyscale print.
 */
public enum Marker {
    CIRCLE(""),
    RECT("-.85 -.85, .85 -.85, .85 .85, -.85 .85"),
    TRIANGLE("0 -1, 1 .8, -1 .8"),
    DIAMOND("0 -1.15, 1 0, 0 1.15, -1 0"),
    DOWN("-1 -.8, 1 -.8, 0 1"),
    PLUS("-.35 -1, .35 -1, .35 -.35, 1 -.35, 1 .35, .35 .35, .35 1, -.35 1, -.35 .35, -1 .35, -1 -.35, -.35 -.35"),
    HOURGLASS("-.9 -1, .9 -1, -.9 1, .9 1"),
    CROSS("-1 -.6, -.6 -1, 0 -.4, .6 -1, 1 -.6, .4 0, 1 .6, .6 1, 0 .4, -.6 1, -1 .6, -.4 0"),
    RIGHT("-.8 -1, 1 0, -.8 1"),
    STAR("0 -1.1, .32 -.36, 1.1 -.36, .5 .14, .7 .9, 0 .46, -.7 .9, -.5 .14, -1.1 -.36, -.32 -.36"),
    FRAME("-1 -1, 1 -1, 1 1, -1 1, -1 -1, -.5 -.5, -.5 .5, .5 .5, .5 -.5, -.5 -.5");

    private final String corners;

    /**
     * Creates a marker from its outline.
     *
     * @param corners x and y of each corner, within about 1 of the centre, with y pointing down; empty for a circle
     */
    Marker(String corners) {
        this.corners = corners;
    }

    /** Returns the outline as an SVG path centred on the origin, or an empty string for a circle. */
    public String path() {
        return corners.isEmpty() ? "" : "M" + corners.replace(", ", "L") + "Z";
    }

    /** Returns the marker's shape with the given centre and radius. */
    public Shape at(double x, double y, double radius) {
        if (corners.isEmpty()) {
            return new Ellipse2D.Double(x - radius, y - radius, 2 * radius, 2 * radius);
        }
        Path2D.Double path = new Path2D.Double();
        for (String corner : corners.split(", ")) {
            int blank = corner.indexOf(' ');
            double right = x + radius * Double.parseDouble(corner.substring(0, blank));
            double down = y + radius * Double.parseDouble(corner.substring(blank + 1));
            if (path.getCurrentPoint() == null) {
                path.moveTo(right, down);
            } else {
                path.lineTo(right, down);
            }
        }
        path.closePath();
        return path;
    }
}
