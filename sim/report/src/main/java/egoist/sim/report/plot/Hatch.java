package egoist.sim.report.plot;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;

/**
 * The hatch patterns that fill the bars of a chart. They keep bars of similar brightness distinguishable in greyscale
 * print.
 */
enum Hatch {
    NONE(0, 0),
    RISING(1, -1),
    FALLING(1, 1),
    LEVEL(1, 0),
    UPRIGHT(0, 1);

    private static final int SPACING = 6;
    private static final Color ON_DARK = new Color(255, 255, 255, 170);
    private static final Color ON_LIGHT = new Color(0, 0, 0, 120);

    private final int right;
    private final int down;

    Hatch(int right, int down) {
        this.right = right;
        this.down = down;
    }

    /** Fills an area with a colour and this pattern. */
    void fill(Graphics2D graphics, Rectangle2D area, Color color) {
        graphics.setColor(color);
        graphics.fill(area);
        if (this == NONE || area.isEmpty()) {
            return;
        }
        Shape clip = graphics.getClip();
        graphics.clip(area);
        graphics.setColor(color.getGreen() < 150 ? ON_DARK : ON_LIGHT);
        graphics.setStroke(new BasicStroke(1.2f));
        double reach = area.getWidth() + area.getHeight();
        double apart = right != 0 && down != 0 ? SPACING * Math.sqrt(2) : SPACING;
        for (double at = apart / 2 - (right == 0 ? 0 : reach); at < 2 * reach; at += apart) {
            double x = area.getX() + (right == 0 ? at : 0);
            double y = area.getY() + (right == 0 ? 0 : at);
            graphics.draw(new Line2D.Double(x, y, x + right * reach, y + down * reach));
        }
        graphics.setClip(clip);
    }
}
