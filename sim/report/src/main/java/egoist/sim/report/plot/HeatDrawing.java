package egoist.sim.report.plot;

import egoist.sim.report.figure.Remark;
import egoist.sim.report.figure.SweepMap;
import egoist.sim.result.NumberStyle;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Draws a heat map of one neighbour selection policy's results over two parameters of an experiment, in the colours of
 * the HTML report. The colour scale covers only the heat maps of one image. Yellow is always its better end.
 *
 * @param caveats footnotes on the data of the whole study
 */
record HeatDrawing(SweepMap map, SweepMap.Layer layer, List<String> caveats) implements Drawing {
    private static final Color[] COLORS = {
        new Color(0xfde725),
        new Color(0x7ad151),
        new Color(0x22a884),
        new Color(0x2a788e),
        new Color(0x414487),
        new Color(0x440154)
    };
    private static final Color CANNOT_WIN = new Color(0xd5dae0);
    private static final int MAX_LABELLED_CELLS = 80;
    private static final int LEFT = 78;
    private static final int RIGHT = 16;
    private static final int TOP = 8;
    private static final int BOTTOM = 52;
    private static final int LINE = 13;
    private static final int DETAIL_SIZE = 10;
    private static final int STEPS = 75;
    private static final int STEP_PIXELS = 2;

    /**
     * The position on the colour scale, between 0 and 1, beyond which a heat map cell is so dark that its text must be
     * white.
     */
    private static final double DARK = 0.55;

    @Override
    public String id() {
        return "sweep-" + map.value() + "." + map.x() + "-" + map.y();
    }

    @Override
    public String title() {
        return map.title();
    }

    @Override
    public Map<String, String> at() {
        Map<String, String> at = new LinkedHashMap<>();
        at.put("metric", map.metric());
        at.putAll(map.held());
        at.put("policy", layer.policy());
        return at;
    }

    @Override
    public Scale scale() {
        return Scale.NONE
                .with(Double.NaN, layer.range().getMin())
                .with(Double.NaN, layer.range().getMax());
    }

    @Override
    public int legendHeight(int width) {
        return 42;
    }

    @Override
    public void paintPanel(Graphics2D graphics, int width, int wholeHeight, Scale shared) {
        List<String> footnotes =
                Stream.concat(layer.footnotes().stream(), caveats.stream()).toList();
        int height = wholeHeight - Legend.paintFootnote(graphics, footnotes, width, wholeHeight);
        double across = (width - LEFT - RIGHT) / (double) map.columns().size();
        double up = (height - TOP - BOTTOM) / (double) map.rows().size();
        for (SweepMap.Field field : layer.fields()) {
            double x = LEFT + across * field.column();
            double y = height - BOTTOM - up * (field.row() + 1);
            double place = place(shared.share(field.value()));
            graphics.setColor(field.remark().cannotWin() ? CANNOT_WIN : color(place));
            graphics.fill(new Rectangle2D.Double(x + 0.5, y + 0.5, across - 1, up - 1));
            graphics.setColor(place < DARK || field.remark().cannotWin() ? Color.BLACK : Color.WHITE);
            if (map.columns().size() * map.rows().size() <= MAX_LABELLED_CELLS) {
                write(graphics, field, x + across / 2, y + up / 2, across, up);
            }
        }
        paintAxes(graphics, height, across, up, width);
    }

    /** Writes the mean into a cell, and below it the interval and the missing share. If only one fits, that is the share. */
    private static void write(Graphics2D graphics, SweepMap.Field field, double x, double y, double across, double up) {
        Remark remark = field.remark();
        List<String> details = Stream.of(
                        remark.share().isEmpty() ? "" : "(" + remark.share() + ")",
                        Double.isNaN(field.half()) || remark.isLowerBound() ? "" : "± " + text(field.half()))
                .filter(line -> !line.isEmpty() && Fonts.width(line, DETAIL_SIZE) < across)
                .limit(Math.max(0, (int) (up / LINE) - 1))
                .toList();
        double baseline = y + 4 - LINE * details.size() / 2.0;
        Fonts.center(
                graphics,
                (remark.isLowerBound() ? ">" : "") + text(field.value()),
                across < 45 ? 9 : 12,
                x,
                baseline,
                across);
        for (int i = 0; i < details.size(); i++) {
            Fonts.center(graphics, details.get(i), DETAIL_SIZE, x, baseline + LINE * (details.size() - i), across);
        }
    }

    /** Converts a position between the smallest and the largest value to one between the best and the worst. */
    private double place(double share) {
        return map.moreIsBetter() ? 1 - share : share;
    }

    private void paintAxes(Graphics2D graphics, int height, double across, double up, int width) {
        graphics.setColor(Legend.INK);
        every(map.columns(), across, 40)
                .forEach((column, name) -> Fonts.center(
                        graphics,
                        name,
                        11,
                        LEFT + across * (column + 0.5),
                        height - BOTTOM + 16,
                        Math.max(across, 60)));
        every(map.rows(), up, 16)
                .forEach((row, name) ->
                        Fonts.center(graphics, name, 11, LEFT - 26, height - BOTTOM - up * (row + 0.5) + 4, 48));
        Fonts.center(graphics, map.x(), 13, LEFT + (width - LEFT - RIGHT) / 2.0, height - BOTTOM + 38, width - LEFT);
        AffineTransform before = graphics.getTransform();
        graphics.translate(18, TOP + (height - TOP - BOTTOM) / 2.0);
        graphics.rotate(-Math.PI / 2);
        Fonts.center(graphics, map.y(), 13, 0, 0, height);
        graphics.setTransform(before);
    }

    /**
     * Returns the axis labels to draw, by their index. Only every n-th label is kept, with n large enough that the
     * labels do not overlap.
     */
    private static Map<Integer, String> every(List<String> names, double width, double needed) {
        Map<Integer, String> kept = new LinkedHashMap<>();
        int step = Math.max(1, (int) Math.ceil(needed / width));
        for (int i = 0; i < names.size(); i += step) {
            kept.put(i, names.get(i));
        }
        return kept;
    }

    /** Draws the colour bar below its name, labelled with the smallest and the largest value and with which is better. */
    @Override
    public void paintLegend(Graphics2D graphics, int width, Scale shared) {
        int bar = STEPS * STEP_PIXELS;
        int left = (width - bar) / 2;
        for (int step = 0; step < STEPS; step++) {
            graphics.setColor(color(place((step + 0.5) / STEPS)));
            graphics.fillRect(left + step * STEP_PIXELS, 22, STEP_PIXELS, 14);
        }
        graphics.setColor(Legend.INK);
        Fonts.center(graphics, map.names().label(), 12, width / 2.0, 14, width);
        boolean more = map.moreIsBetter();
        Fonts.writeTo(graphics, (more ? "worse " : "better ") + text(shared.yMin()), 12, left - 8, 33);
        Fonts.write(graphics, text(shared.yMax()) + (more ? " better" : " worse"), 12, left + bar + 8, 33);
    }

    private static Color color(double share) {
        double place = Math.max(0, Math.min(1, share)) * (COLORS.length - 1);
        int below = Math.min(COLORS.length - 2, (int) place);
        double part = place - below;
        Color low = COLORS[below];
        Color high = COLORS[below + 1];
        return new Color(
                mixed(low.getRed(), high.getRed(), part),
                mixed(low.getGreen(), high.getGreen(), part),
                mixed(low.getBlue(), high.getBlue(), part));
    }

    private static int mixed(int low, int high, double part) {
        return (int) Math.round(low + part * (high - low));
    }

    /** Formats a value with three significant digits. */
    private static String text(double value) {
        return Double.isFinite(value) ? NumberStyle.rounded(value, 3) : "";
    }
}
