package egoist.sim.report.plot;

import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Period;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.ValueAxis;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Draws a line chart of simulation results, with a confidence band or error bars for each curve. The curves have the
 * same colours, dashes and markers as in the HTML report.
 *
 * @param styles style of each policy of the run
 * @param focus the policy to highlight, with the others in grey; empty to draw all in colour
 */
record CurveDrawing(Figure figure, Map<String, PolicyStyle> styles, String focus, List<Period> faults)
        implements Drawing {
    private static final int MAX_MARKERS = 15;
    private static final Color OTHERS = new Color(0xc9cfd6);
    private static final Color WARMUP = new Color(0xeef0f3);
    private static final Color FAULT = new Color(213, 94, 0, 28);
    private static final int BAND = 56;
    private static final int FOOT = 4;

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
        return PlotSettings.of(figure.setting(), focus);
    }

    @Override
    public List<Drawing> byPolicy() {
        List<Drawing> panels = new ArrayList<>();
        figure.series().stream()
                .map(Figure.Series::policy)
                .distinct()
                .forEach(policy -> panels.add(new CurveDrawing(figure, styles, policy, faults)));
        return panels;
    }

    @Override
    public Scale scale() {
        ValueAxis valueAxis = figure.valueAxis();
        Scale scale = Scale.NONE.with(Double.NaN, valueAxis.from()).with(Double.NaN, valueAxis.to());
        for (Figure.Series series : figure.series()) {
            for (double x : series.x()) {
                scale = scale.with(x, Double.NaN);
            }
        }
        return scale;
    }

    @Override
    public List<Legend.Entry> legend() {
        return figure.series().stream()
                .map(series -> Legend.entry(series.name(), style(series)))
                .toList();
    }

    @Override
    public void paintPanel(Graphics2D graphics, int width, int height, Scale shared) {
        ValueAxis up = figure.isDistribution() ? figure.valueAxis() : ValueAxis.between(shared.yMin(), shared.yMax());
        Axes axes = new Axes(
                XAxis.of(figure, shared.xMin(), shared.xMax()),
                up,
                6,
                width,
                height - Legend.paintFootnote(graphics, figure.footnotes(), width, height));
        if (!Double.isNaN(figure.warmup())) {
            paintPeriod(graphics, axes, new Period("warm-up", 0, figure.warmup()), WARMUP, 0);
        }
        for (int i = 0; i < faults.size(); i++) {
            paintPeriod(graphics, axes, faults.get(i), FAULT, i);
        }
        axes.paint(graphics, figure.words());
        Shape clip = graphics.getClip();
        List<Figure.Series> all = figure.series().stream()
                .sorted(Comparator.comparing(series -> style(series).prominent()))
                .toList();
        boolean bars = !figure.categories().isEmpty() || (focus.isEmpty() && figure.hasErrorBars());
        graphics.clip(axes.area());
        for (Figure.Series series : all) {
            if (isFront(series)) {
                paintIntervals(graphics, axes, series, bars);
            }
        }
        for (boolean front : new boolean[] {false, true}) {
            all.stream()
                    .filter(series -> isFront(series) == front)
                    .forEach(series -> paintCurve(graphics, axes, series, front, offset(axes, series, bars)));
        }
        graphics.setClip(clip);
        all.stream().filter(this::isFront).forEach(series -> paintMarkers(graphics, axes, series, bars));
    }

    private boolean isFront(Figure.Series series) {
        return focus.isEmpty() || series.policy().equals(focus);
    }

    /** @param line the line of its name, which keeps the names of overlapping periods apart */
    private void paintPeriod(Graphics2D graphics, Axes axes, Period period, Color color, int line) {
        Rectangle2D area = axes.area();
        double from = period.from() == 0 ? area.getX() : Math.max(area.getX(), axes.x(period.from()));
        double width = Math.min(axes.x(period.until()), area.getMaxX()) - from;
        if (width > 0) {
            graphics.setColor(color);
            graphics.fill(new Rectangle2D.Double(from, area.getY(), width, area.getHeight()));
            graphics.setColor(Legend.MUTED);
            Fonts.write(graphics, period.name(), 11, from + 8, area.getY() + 13 * (line + 1));
        }
    }

    private PolicyStyle style(Figure.Series series) {
        return Legend.style(styles, series.name());
    }

    private Color color(Figure.Series series) {
        return Color.decode(style(series).color());
    }

    /** Returns by how many pixels a curve is moved sideways, so that error bars at the same x do not cover each other. */
    private double offset(Axes axes, Figure.Series series, boolean bars) {
        int count = figure.series().size();
        if (!bars || isDense(series) || figure.series().stream().allMatch(each -> each.x().length == 1)) {
            return 0;
        }
        double step = figure.categories().isEmpty()
                ? Math.min(4, 0.05 * axes.area().getWidth() / count)
                : Math.min(0.08, 0.6 / count) * (axes.x(1) - axes.x(0));
        return (figure.series().indexOf(series) - (count - 1) / 2.0) * step;
    }

    private boolean isDense(Figure.Series series) {
        return figure.isDistribution() || (figure.categories().isEmpty() && series.x().length > MAX_MARKERS);
    }

    /**
     * Returns whether a point gets a marker and an error bar. Dense curves mark only a few points, staggered between
     * curves.
     */
    private boolean isMarked(Figure.Series series, int point) {
        int step = (series.x().length + 5) / 6;
        int turn = (2 * figure.series().indexOf(series) + 1)
                * step
                / (2 * figure.series().size());
        return !isDense(series) || point % step == turn;
    }

    private void paintCurve(Graphics2D graphics, Axes axes, Figure.Series series, boolean front, double offset) {
        Path2D.Double path = new Path2D.Double();
        for (int i = 0; i < series.x().length; i++) {
            double x = axes.x(series.x()[i]) + offset;
            double y = axes.y(series.y()[i]);
            if (Double.isNaN(y)) {
                continue;
            }
            if (path.getCurrentPoint() == null) {
                path.moveTo(x, y);
            } else {
                path.lineTo(x, y);
            }
        }
        graphics.setColor(front ? color(series) : OTHERS);
        graphics.setStroke(front ? Legend.stroke(style(series)) : new BasicStroke(1f));
        if (path.getCurrentPoint() != null) {
            graphics.draw(path);
        }
    }

    private void paintMarkers(Graphics2D graphics, Axes axes, Figure.Series series, boolean bars) {
        PolicyStyle style = style(series);
        graphics.setColor(color(series));
        for (int i = 0; i < series.x().length; i++) {
            double y = axes.y(series.y()[i]);
            if (!Double.isNaN(y) && isMarked(series, i)) {
                double x = axes.x(series.x()[i]) + offset(axes, series, bars);
                graphics.fill(style.marker().at(x, y, style.prominent() ? 6.5 : 4.5));
            }
        }
    }

    /**
     * Draws a curve's confidence intervals as a band, or as error bars if {@code bars} is set or there is only one
     * point.
     */
    private void paintIntervals(Graphics2D graphics, Axes axes, Figure.Series series, boolean bars) {
        List<double[]> edges = new ArrayList<>();
        double floor = Math.min(0, figure.valueAxis().from());
        for (int i = 0; i < series.x().length; i++) {
            if (!Double.isNaN(series.half()[i]) && (!bars || isMarked(series, i))) {
                edges.add(new double[] {
                    axes.x(series.x()[i]) + offset(axes, series, bars),
                    axes.y(Math.max(floor, series.y()[i] - series.half()[i])),
                    axes.y(series.y()[i] + series.half()[i])
                });
            }
        }
        Color color = color(series);
        if (edges.size() < 2 || bars) {
            graphics.setColor(color);
            graphics.setStroke(new BasicStroke(1.5f));
            for (double[] edge : edges) {
                graphics.draw(new Line2D.Double(edge[0], edge[1], edge[0], edge[2]));
                graphics.draw(new Line2D.Double(edge[0] - FOOT, edge[1], edge[0] + FOOT, edge[1]));
                graphics.draw(new Line2D.Double(edge[0] - FOOT, edge[2], edge[0] + FOOT, edge[2]));
            }
            return;
        }
        Path2D.Double band = new Path2D.Double();
        band.moveTo(edges.get(0)[0], edges.get(0)[2]);
        edges.forEach(edge -> band.lineTo(edge[0], edge[2]));
        for (int i = edges.size() - 1; i >= 0; i--) {
            band.lineTo(edges.get(i)[0], edges.get(i)[1]);
        }
        band.closePath();
        graphics.setColor(new Color(color.getRed(), color.getGreen(), color.getBlue(), BAND));
        graphics.fill(band);
    }
}
