package egoist.sim.report.plot;

import egoist.sim.report.NumberText;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.ValueAxis;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Map;

/** Draws the axes, tick labels and grid of a chart, and converts the chart's values to pixel coordinates. */
final class Axes {
    private static final Color GRID = new Color(0xd5dae0);
    private static final int FONT_SIZE = 12;
    private static final double ROTATION = Math.PI / 6;
    private static final int MAX_ROTATED_WIDTH = 140;

    private final XAxis xAxis;
    private final ValueAxis valueAxis;
    private final boolean rotated;
    private final Rectangle2D.Double area;

    /** Lays out the axes in an area of the given size, starting {@code top} pixels below its upper edge. */
    Axes(XAxis xAxis, ValueAxis valueAxis, int top, int width, int height) {
        this.xAxis = xAxis;
        this.valueAxis = valueAxis;
        double left = 34 + widest(valueAxis);
        double longest = xAxis.ticks().values().stream()
                .mapToDouble(name -> Fonts.width(name, FONT_SIZE))
                .max()
                .orElse(0);
        double slot = (width - left - 14) / Math.max(1, xAxis.ticks().size());
        this.rotated = xAxis.from() == -0.5 && longest > slot - 6;
        double bottom = rotated ? 42 + Math.min(MAX_ROTATED_WIDTH, longest) * Math.sin(ROTATION) : 44;
        this.area = new Rectangle2D.Double(left, top, width - left - 14, height - top - bottom);
    }

    private static double widest(ValueAxis valueAxis) {
        double widest = 0;
        for (double y = valueAxis.from(); y <= valueAxis.to() + valueAxis.step() / 2; y += valueAxis.step()) {
            widest = Math.max(widest, Fonts.width(text(y, valueAxis), FONT_SIZE));
        }
        return widest;
    }

    /** Formats a tick value, removing the rounding error from adding up steps. */
    private static String text(double value, ValueAxis valueAxis) {
        return NumberText.text(Math.rint(value / valueAxis.step() * 1000) / 1000 * valueAxis.step());
    }

    Rectangle2D area() {
        return area;
    }

    double x(double value) {
        return area.x + xAxis.share(value) * area.width;
    }

    double y(double value) {
        return area.y + area.height * (1 - (value - valueAxis.from()) / (valueAxis.to() - valueAxis.from()));
    }

    /** Draws the grid, axes, ticks and labels. Call this before drawing the data. */
    void paint(Graphics2D graphics, Figure.Words words) {
        double foot = area.y + area.height;
        graphics.setStroke(new BasicStroke(1f));
        for (double y = valueAxis.from(); y <= valueAxis.to() + valueAxis.step() / 2; y += valueAxis.step()) {
            graphics.setColor(GRID);
            graphics.draw(new Line2D.Double(area.x, y(y), area.x + area.width, y(y)));
            graphics.setColor(Legend.INK);
            Fonts.writeTo(graphics, text(y, valueAxis), FONT_SIZE, area.x - 6, y(y) + 4);
        }
        double free = Double.NEGATIVE_INFINITY;
        for (Map.Entry<Double, String> mark : xAxis.ticks().entrySet()) {
            double x = x(mark.getKey());
            double half = rotated ? 6 : Fonts.width(mark.getValue(), FONT_SIZE) / 2;
            graphics.setColor(Legend.INK);
            graphics.draw(new Line2D.Double(x, foot, x, foot + 4));
            if (x - half > free) {
                name(graphics, mark.getValue(), x, foot);
                free = x + half + 4;
            }
        }
        graphics.draw(new Line2D.Double(area.x, foot, area.x + area.width, foot));
        graphics.draw(new Line2D.Double(area.x, area.y, area.x, foot));
        if (valueAxis.isBroken()) {
            paintBreak(graphics, foot);
        }
        double below = rotated ? area.getMaxY() + 36 + bottomOfNames() : foot + 36;
        Fonts.center(graphics, words.xLabel(), FONT_SIZE + 1, area.getCenterX(), below, area.width);
        AffineTransform before = graphics.getTransform();
        graphics.translate(16, area.getCenterY());
        graphics.rotate(-Math.PI / 2);
        Fonts.center(graphics, words.yLabel(), FONT_SIZE + 1, 0, 0, area.height + 30);
        graphics.setTransform(before);
    }

    private double bottomOfNames() {
        double longest = xAxis.ticks().values().stream()
                .mapToDouble(name -> Fonts.width(name, FONT_SIZE))
                .max()
                .orElse(0);
        return Math.min(MAX_ROTATED_WIDTH, longest) * Math.sin(ROTATION) - 4;
    }

    private void name(Graphics2D graphics, String name, double x, double foot) {
        if (!rotated) {
            Fonts.center(graphics, name, FONT_SIZE, x, foot + 17, area.width);
            return;
        }
        AffineTransform before = graphics.getTransform();
        graphics.translate(x + 4, foot + 14);
        graphics.rotate(-ROTATION);
        Fonts.writeTo(graphics, Fonts.fitting(name, FONT_SIZE, MAX_ROTATED_WIDTH), FONT_SIZE, 0, 0);
        graphics.setTransform(before);
    }

    /** Draws a zigzag at the bottom of a y axis that does not start at zero. */
    private void paintBreak(Graphics2D graphics, double foot) {
        graphics.setColor(Color.WHITE);
        graphics.fill(new Rectangle2D.Double(area.x - 2, foot - 18, 4, 12));
        graphics.setColor(Legend.INK);
        Path2D.Double zigzag = new Path2D.Double();
        zigzag.moveTo(area.x, foot - 6);
        zigzag.lineTo(area.x - 5, foot - 9);
        zigzag.lineTo(area.x + 5, foot - 15);
        zigzag.lineTo(area.x, foot - 18);
        graphics.setStroke(new BasicStroke(1.5f));
        graphics.draw(zigzag);
    }
}
