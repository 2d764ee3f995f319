package egoist.sim.report.plot;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.util.List;

/**
 * An image with a grid of charts of the same type, one for each value of a parameter. The charts share a scale and a
 * legend. An image for a paper has the width of a column or page, and no title.
 *
 * @param by the parameter, such as {@code policy} or a swept setting
 */
record Panels(String title, String by, List<Drawing> drawings, Size size) implements Picture {
    private static final int PANEL_WIDTH = 420;
    private static final int PANEL_HEIGHT = 300;
    private static final int GAP = 14;
    private static final int HEAD = 40;

    private int columns() {
        int count = drawings.size();
        if (size != Size.SCREEN) {
            return size.width() / PANEL_WIDTH;
        }
        return count <= 3 ? count : count == 4 ? 2 : 3;
    }

    private int head() {
        return size == Size.SCREEN ? HEAD : 0;
    }

    private int rows() {
        return (drawings.size() + columns() - 1) / columns();
    }

    @Override
    public int width() {
        return size == Size.SCREEN ? columns() * PANEL_WIDTH : size.width();
    }

    @Override
    public int height() {
        return head() + rows() * PANEL_HEIGHT + drawings.get(0).legendHeight(width());
    }

    @Override
    public void paint(Graphics2D graphics) {
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, width(), height());
        Scale shared = drawings.stream().map(Drawing::scale).reduce(Scale.NONE, Scale::and);
        AffineTransform before = graphics.getTransform();
        int panelWidth = width() / columns();
        for (int i = 0; i < drawings.size(); i++) {
            Drawing drawing = drawings.get(i);
            String name = PlotSettings.describe(by, drawing.at().getOrDefault(by, ""));
            graphics.translate(panelWidth * (i % columns()), head() + PANEL_HEIGHT * (i / columns()));
            Legend.title(graphics, name, panelWidth);
            graphics.translate(GAP / 2, Legend.TITLE);
            drawing.paintPanel(graphics, panelWidth - GAP, PANEL_HEIGHT - Legend.TITLE, shared);
            graphics.setTransform(before);
        }
        if (size == Size.SCREEN) {
            graphics.setColor(Legend.INK);
            Fonts.center(graphics, title, 17, width() / 2.0, 27, width() - 20);
        }
        graphics.translate(0, height() - drawings.get(0).legendHeight(width()));
        drawings.get(0).paintLegend(graphics, width(), shared);
        graphics.setTransform(before);
    }
}
