package egoist.sim.report.plot;

import java.awt.Color;
import java.awt.Graphics2D;

/**
 * An image that contains a single chart, sized either for a screen or for a printed paper. Only an image for a screen
 * shows the chart's title and, at the bottom, the simulation settings to which the chart applies.
 */
record SinglePicture(Drawing drawing, Size size) implements Picture {
    @Override
    public int width() {
        return size.width();
    }

    @Override
    public int height() {
        return size.height();
    }

    @Override
    public void paint(Graphics2D graphics) {
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, width(), height());
        if (size != Size.SCREEN) {
            drawing.paint(graphics, "", width(), height());
            return;
        }
        drawing.paint(graphics, drawing.title(), width(), height() - Legend.ROW);
        graphics.setColor(Legend.MUTED);
        Fonts.center(graphics, PlotSettings.describe(drawing.at()), 11, width() / 2.0, height() - 6, width() - 10);
    }
}
