package egoist.sim.report.plot;

import java.awt.BasicStroke;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes a name beside each point of a scatter chart. Each name goes to the nearest place where it covers no point,
 * line or other name.
 */
final class PointLabels {
    private static final int FONT_SIZE = 12;
    /** The horizontal distance of a name from its point. */
    private static final int GAP = 20;
    /** The greatest vertical distance of a name from its point. */
    private static final int MAX_SHIFT = 100;

    private final Rectangle2D area;
    private final List<Shape> taken = new ArrayList<>();

    PointLabels(Rectangle2D area) {
        this.area = area;
    }

    /** Keeps names off a shape, and returns it. */
    Shape avoid(Shape shape) {
        taken.add(shape);
        return shape;
    }

    /** Writes a name, and joins it to its point by a line in the current colour. */
    void write(Graphics2D graphics, String name, double x, double y) {
        double width = Fonts.width(name, FONT_SIZE);
        Rectangle2D box = IntStream.rangeClosed(0, MAX_SHIFT)
                .boxed()
                .flatMap(shift -> Stream.of(y - shift, y + shift))
                .flatMap(middle -> Stream.of(box(x + GAP, middle, width), box(x - GAP - width, middle, width)))
                .filter(each -> area.contains(each) && taken.stream().noneMatch(shape -> shape.intersects(each)))
                .findFirst()
                .orElse(box(x + GAP, y, width));
        avoid(box);
        graphics.setStroke(new BasicStroke(0.7f));
        graphics.draw(new Line2D.Double(x, y, box.getX() > x ? box.getX() - 2 : box.getMaxX() + 2, box.getCenterY()));
        graphics.setColor(Legend.INK);
        Fonts.write(graphics, name, FONT_SIZE, box.getX(), box.getCenterY() + 4);
    }

    private static Rectangle2D box(double left, double middle, double width) {
        return new Rectangle2D.Double(left, middle - FONT_SIZE / 2.0 - 1, width, FONT_SIZE + 2);
    }
}
