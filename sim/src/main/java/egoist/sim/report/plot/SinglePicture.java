package egoist.sim.report.plot;

import java.awt.Color;
import java.awt.Graphics2D;

/** An image that contains a single drawing. */
record SinglePicture(String title, Drawing drawing, Size size) implements Picture {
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
        drawing.paint(graphics, size == Size.SCREEN ? title : "", width(), height());
    }
}
