package egoist.sim.report.plot;

import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.util.List;
import java.util.Map;

/**
 * A chart, heat map or map of an overlay's links that can paint itself with Java 2D. It can fill an image alone, or be
 * one of several panels that share a scale and a legend.
 */
interface Drawing {
    /**
     * Returns the type of the drawing, such as {@code cost-k}. Together with {@link #at} it determines the file name.
     */
    String id();

    /** Returns the title, without the setting. */
    String title();

    /**
     * Returns the setting shown: the values of {@code metric}, {@code n}, {@code k}, the swept settings and
     * {@code policy}, where they apply.
     */
    Map<String, String> at();

    /** Returns one drawing per policy if this drawing shows several; otherwise an empty list. */
    default List<Drawing> byPolicy() {
        return List.of();
    }

    /** Returns the range of values that the axes or the colour scale must cover to show this drawing. */
    Scale scale();

    /** Returns the entries of the legend, or an empty list if the drawing has none or draws its own. */
    default List<Legend.Entry> legend() {
        return List.of();
    }

    /** Returns the height in pixels that {@link #paintLegend} needs. */
    default int legendHeight(int width) {
        return Legend.height(legend(), width);
    }

    /** Draws the legend for panels that share a scale. */
    default void paintLegend(Graphics2D graphics, int width, Scale shared) {
        Legend.paint(graphics, legend(), width);
    }

    /** Draws the content without title and legend, on a scale that other panels may share. */
    void paintPanel(Graphics2D graphics, int width, int height, Scale shared);

    /** Draws the title (unless it is empty), the legend and the content. */
    default void paint(Graphics2D graphics, String title, int width, int height) {
        AffineTransform before = graphics.getTransform();
        int top = title.isEmpty() ? 4 : Legend.TITLE;
        Legend.title(graphics, title, width);
        graphics.translate(0, top);
        paintLegend(graphics, width, scale());
        graphics.translate(0, legendHeight(width));
        paintPanel(graphics, width, height - top - legendHeight(width), scale());
        graphics.setTransform(before);
    }
}
