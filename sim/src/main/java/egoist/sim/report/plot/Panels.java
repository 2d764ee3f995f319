package egoist.sim.report.plot;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.util.List;

/**
 * An image with a grid of drawings of one type, one for each value of a dimension. The drawings share a scale and a
 * legend.
 *
 * @param by the dimension, such as {@code policy} or a swept setting
 */
record Panels(String title, String by, List<Drawing> drawings, Size size) implements Picture {
    private static final int PANEL_WIDTH = 420;
    private static final int PANEL_HEIGHT = 300;
    private static final int GAP = 14;
    private static final int HEAD = 40;

    private int columns() {
        int count = drawings.size();
        return count <= 3 ? count : count == 4 ? 2 : 3;
    }

    private int rows() {
        return (drawings.size() + columns() - 1) / columns();
    }

    @Override
    public int width() {
        return Math.max(2, columns()) * PANEL_WIDTH;
    }

    @Override
    public int height() {
        return HEAD + rows() * PANEL_HEIGHT + drawings.get(0).legendHeight(width());
    }

    @Override
    public void paint(Graphics2D graphics) {
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, width(), height());
        Scale shared = drawings.stream().map(Drawing::scale).reduce(Scale.NONE, Scale::and);
        AffineTransform before = graphics.getTransform();
        for (int i = 0; i < drawings.size(); i++) {
            Drawing drawing = drawings.get(i);
            String name = Settings.describe(by, drawing.at().getOrDefault(by, ""));
            graphics.translate(PANEL_WIDTH * (i % columns()), HEAD + PANEL_HEIGHT * (i / columns()));
            Legend.title(graphics, name, PANEL_WIDTH);
            graphics.translate(GAP / 2, Legend.TITLE);
            drawing.paintPanel(graphics, PANEL_WIDTH - GAP, PANEL_HEIGHT - Legend.TITLE, shared);
            graphics.setTransform(before);
        }
        graphics.setColor(Legend.INK);
        Fonts.center(graphics, title, 17, width() / 2.0, 27, width() - 20);
        graphics.translate(0, height() - drawings.get(0).legendHeight(width()));
        drawings.get(0).paintLegend(graphics, width(), shared);
        graphics.setTransform(before);
    }
}
