package egoist.sim.report.plot;

import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.ValueAxis;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Map;

/**
 * Draws a chart of stacked bars.
 *
 * @param layers names of the layers in all bar charts of the run, so that a layer has the same colour in each
 */
record BarDrawing(Figure figure, List<String> layers) implements Drawing {
    /** Colours of the layers, alternately dark and light so that adjacent layers also differ in greyscale. */
    private static final Color[] COLORS = {
        new Color(0x2f86c9), new Color(0xf2b48a), new Color(0x00785a), new Color(0xdcb6dc),
        new Color(0x8a6200), new Color(0xa8dbe4), new Color(0x5e4526), new Color(0xc3c8cd)
    };

    /** Hatch pattern for each colour, which distinguishes colours that look alike in greyscale. */
    private static final Hatch[] HATCHES = {
        Hatch.NONE, Hatch.NONE, Hatch.RISING, Hatch.FALLING, Hatch.LEVEL, Hatch.UPRIGHT, Hatch.NONE, Hatch.RISING
    };

    private static final int MAX_BAR_WIDTH = 70;

    @Override
    public String id() {
        return figure.id();
    }

    @Override
    public String title() {
        return figure.words().title();
    }

    @Override
    public Map<String, String> at() {
        return PlotSettings.of(figure.setting(), "");
    }

    @Override
    public Scale scale() {
        return Scale.NONE
                .with(Double.NaN, 0)
                .with(Double.NaN, figure.valueAxis().to());
    }

    @Override
    public List<Legend.Entry> legend() {
        List<String> here = figure.series().stream().map(Figure.Series::name).toList();
        return layers.stream()
                .filter(here::contains)
                .map(layer -> new Legend.Entry(layer, color(layer), hatch(layer), null, null))
                .toList();
    }

    @Override
    public void paintPanel(Graphics2D graphics, int width, int height, Scale shared) {
        Axes axes = new Axes(XAxis.of(figure, 0, 1), ValueAxis.between(0, shared.yMax()), 6, width, height);
        axes.paint(graphics, figure.words());
        double wide = Math.min(MAX_BAR_WIDTH, 0.7 * (axes.x(1) - axes.x(0)));
        for (int bar = 0; bar < figure.categories().size(); bar++) {
            double foot = 0;
            for (Figure.Series layer : figure.series()) {
                double top = foot + layer.y()[bar];
                double high = axes.y(foot) - axes.y(top);
                Rectangle2D area =
                        new Rectangle2D.Double(axes.x(bar) - wide / 2, axes.y(top), wide, high > 3 ? high - 1 : high);
                hatch(layer.name()).fill(graphics, area, color(layer.name()));
                foot = top;
            }
        }
    }

    private Hatch hatch(String layer) {
        return HATCHES[layers.indexOf(layer) % HATCHES.length];
    }

    private Color color(String layer) {
        return COLORS[layers.indexOf(layer) % COLORS.length];
    }
}
