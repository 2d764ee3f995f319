package egoist.sim.report.plot;

import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.TradeOff;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.ValueAxis;
import egoist.sim.sweep.Point;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws a scatter chart that plots two simulation results against each other, such as delivery time and traffic. Each
 * compared alternative, such as a neighbour selection policy, is a labelled point with its confidence intervals.
 */
record TradeOffDrawing(TradeOff tradeOff, Map<String, String> at, Map<String, PolicyStyle> styles, Footnotes caveats)
        implements Drawing {
    /**
     * Returns a chart of one ranking's outcome against another's for each selected setting. An outcome may have axes of
     * its own.
     */
    static List<Drawing> versus(
            ComparisonResult result,
            ComparisonResult other,
            Predicate<Point> selected,
            Map<String, PolicyStyle> styles) {
        List<Drawing> drawings = new ArrayList<>();
        for (ComparisonResult.Setting setting : result.settings()) {
            for (ComparisonResult.Setting across : other.settings()) {
                Map<String, String> at = new LinkedHashMap<>(setting.at());
                at.putAll(across.at());
                if (at.entrySet().containsAll(setting.at().entrySet())
                        && RankingDrawing.isSelected(setting, selected)) {
                    TradeOff.versus(result, setting, other, across)
                            .ifPresent(points -> drawings.add(new TradeOffDrawing(
                                    points, at, styles, new Footnotes(List.of(result, other), setting.entries()))));
                }
            }
        }
        return drawings;
    }

    @Override
    public String id() {
        return tradeOff.id();
    }

    @Override
    public String title() {
        return tradeOff.words().title();
    }

    @Override
    public Scale scale() {
        return Scale.NONE
                .with(tradeOff.from(), tradeOff.valueAxis().from())
                .with(tradeOff.to(), tradeOff.valueAxis().to());
    }

    private String name(TradeOff.Point point) {
        return point.name()
                + (point.competes() ? "" : " (not ranked)")
                + caveats.marks(point.entry().treatment());
    }

    private Color color(TradeOff.Point point) {
        return point.competes()
                ? Color.decode(Legend.style(styles, point.name()).color())
                : Color.LIGHT_GRAY;
    }

    @Override
    public void paintPanel(Graphics2D graphics, int width, int height, Scale shared) {
        Axes axes = new Axes(
                tradeOff.isLogarithmic()
                        ? XAxis.finePowers(shared.xMin(), shared.xMax())
                        : XAxis.linear(ValueAxis.between(shared.xMin(), shared.xMax())),
                ValueAxis.between(shared.yMin(), shared.yMax()),
                6,
                width,
                height
                        - Legend.paintFootnote(
                                graphics,
                                Stream.concat(caveats.legend().stream(), tradeOff.footnotes().stream())
                                        .toList(),
                                width,
                                height));
        Figure.Words words = tradeOff.words();
        String xLabel = words.xLabel() + (tradeOff.isLogarithmic() ? ", logarithmic" : "");
        axes.paint(graphics, new Figure.Words(words.title(), words.caption(), xLabel, words.yLabel()));
        PointLabels labels = new PointLabels(axes.area());
        graphics.setColor(Legend.MUTED);
        for (List<TradeOff.Point> line : tradeOff.lines()) {
            for (int i = 1; i < line.size(); i++) {
                TradeOff.Point from = line.get(i - 1);
                TradeOff.Point to = line.get(i);
                graphics.draw(labels.avoid(new Line2D.Double(
                        axes.x(from.x().mean()),
                        axes.y(from.y().mean()),
                        axes.x(to.x().mean()),
                        axes.y(to.y().mean()))));
            }
        }
        graphics.setStroke(new BasicStroke(1.5f));
        for (TradeOff.Point point : tradeOff.points()) {
            PolicyStyle style = Legend.style(styles, point.name());
            double x = point.x().mean();
            double y = point.y().mean();
            double across = point.x().count() > 1 ? point.x().halfWidth() : 0;
            double up = point.y().count() > 1 ? point.y().halfWidth() : 0;
            graphics.setColor(color(point));
            double left = axes.x(Math.max(shared.xMin(), x - across));
            double right = axes.x(Math.min(shared.xMax(), x + across));
            double bottom = axes.y(Math.max(shared.yMin(), y - up));
            graphics.draw(labels.avoid(new Line2D.Double(left, axes.y(y), right, axes.y(y))));
            graphics.draw(labels.avoid(new Line2D.Double(axes.x(x), bottom, axes.x(x), axes.y(y + up))));
            graphics.fill(labels.avoid(style.marker().at(axes.x(x), axes.y(y), 5.5)));
        }
        for (TradeOff.Point point : tradeOff.points()) {
            graphics.setColor(color(point));
            labels.write(
                    graphics,
                    name(point),
                    axes.x(point.x().mean()),
                    axes.y(point.y().mean()));
        }
    }
}
