package egoist.sim.report.plot;

import egoist.sim.report.Numbers;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Ruler;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Map;

/** Maps a chart's values to pixels, and draws its axes and grid. */
final class Axes {
    private static final Color GRID = new Color(0xd5dae0);
    private static final int LETTERS = 12;
    private static final double TURN = Math.PI / 6;
    private static final int MOST_TURNED = 140;

    private final Across across;
    private final Ruler up;
    private final boolean turned;
    private final Rectangle2D.Double area;

    /** Lays out the axes in an area of the given size, starting {@code top} pixels below its upper edge. */
    Axes(Across across, Ruler up, int top, int width, int height) {
        this.across = across;
        this.up = up;
        double left = 34 + widest(up);
        double longest = across.marks().values().stream()
                .mapToDouble(name -> Letters.width(name, LETTERS))
                .max()
                .orElse(0);
        double slot = (width - left - 14) / Math.max(1, across.marks().size());
        this.turned = across.from() == -0.5 && longest > slot - 6;
        double bottom = turned ? 42 + Math.min(MOST_TURNED, longest) * Math.sin(TURN) : 44;
        this.area = new Rectangle2D.Double(left, top, width - left - 14, height - top - bottom);
    }

    private static double widest(Ruler up) {
        double widest = 0;
        for (double y = up.from(); y <= up.to() + up.step() / 2; y += up.step()) {
            widest = Math.max(widest, Letters.width(text(y, up), LETTERS));
        }
        return widest;
    }

    /** Formats a tick value, removing the rounding error from adding up steps. */
    private static String text(double value, Ruler up) {
        return Numbers.text(Math.rint(value / up.step() * 1000) / 1000 * up.step());
    }

    Rectangle2D area() {
        return area;
    }

    double x(double value) {
        return area.x + across.share(value) * area.width;
    }

    double y(double value) {
        return area.y + area.height * (1 - (value - up.from()) / (up.to() - up.from()));
    }

    /** Draws the grid, axes, ticks and labels. Call this before drawing the data. */
    void paint(Graphics2D graphics, Figure.Words words) {
        double foot = area.y + area.height;
        graphics.setStroke(new BasicStroke(1f));
        for (double y = up.from(); y <= up.to() + up.step() / 2; y += up.step()) {
            graphics.setColor(GRID);
            graphics.draw(new Line2D.Double(area.x, y(y), area.x + area.width, y(y)));
            graphics.setColor(Key.INK);
            Letters.writeTo(graphics, text(y, up), LETTERS, area.x - 6, y(y) + 4);
        }
        double free = Double.NEGATIVE_INFINITY;
        for (Map.Entry<Double, String> mark : across.marks().entrySet()) {
            double x = x(mark.getKey());
            double half = turned ? 6 : Letters.width(mark.getValue(), LETTERS) / 2;
            graphics.setColor(Key.INK);
            graphics.draw(new Line2D.Double(x, foot, x, foot + 4));
            if (x - half > free) {
                name(graphics, mark.getValue(), x, foot);
                free = x + half + 4;
            }
        }
        graphics.draw(new Line2D.Double(area.x, foot, area.x + area.width, foot));
        graphics.draw(new Line2D.Double(area.x, area.y, area.x, foot));
        if (up.isBroken()) {
            paintBreak(graphics, foot);
        }
        double below = turned ? area.getMaxY() + 36 + bottomOfNames() : foot + 36;
        Letters.center(graphics, words.xLabel(), LETTERS + 1, area.getCenterX(), below, area.width);
        AffineTransform before = graphics.getTransform();
        graphics.translate(16, area.getCenterY());
        graphics.rotate(-Math.PI / 2);
        Letters.center(graphics, words.yLabel(), LETTERS + 1, 0, 0, area.height + 30);
        graphics.setTransform(before);
    }

    private double bottomOfNames() {
        double longest = across.marks().values().stream()
                .mapToDouble(name -> Letters.width(name, LETTERS))
                .max()
                .orElse(0);
        return Math.min(MOST_TURNED, longest) * Math.sin(TURN) - 4;
    }

    private void name(Graphics2D graphics, String name, double x, double foot) {
        if (!turned) {
            Letters.center(graphics, name, LETTERS, x, foot + 17, area.width);
            return;
        }
        AffineTransform before = graphics.getTransform();
        graphics.translate(x + 4, foot + 14);
        graphics.rotate(-TURN);
        Letters.writeTo(graphics, Letters.fitting(name, LETTERS, MOST_TURNED), LETTERS, 0, 0);
        graphics.setTransform(before);
    }

    /** Draws a zigzag at the bottom of a y axis that does not start at zero. */
    private void paintBreak(Graphics2D graphics, double foot) {
        graphics.setColor(Color.WHITE);
        graphics.fill(new Rectangle2D.Double(area.x - 2, foot - 18, 4, 12));
        graphics.setColor(Key.INK);
        Path2D.Double zigzag = new Path2D.Double();
        zigzag.moveTo(area.x, foot - 6);
        zigzag.lineTo(area.x - 5, foot - 9);
        zigzag.lineTo(area.x + 5, foot - 15);
        zigzag.lineTo(area.x, foot - 18);
        graphics.setStroke(new BasicStroke(1.5f));
        graphics.draw(zigzag);
    }
}
