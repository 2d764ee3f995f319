package egoist.sim.report.plot;

import egoist.sim.report.Interval;
import egoist.sim.report.NumberText;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.Difference;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.compare.RankingText;
import egoist.sim.report.compare.ReachCurves;
import egoist.sim.report.compare.RelativeChange;
import egoist.sim.report.compare.TradeOff;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.ValueAxis;
import egoist.sim.result.EstimatedShares;
import egoist.sim.result.Outcomes;
import egoist.sim.sweep.Point;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws a ranking of simulation results as a horizontal bar chart. Each compared alternative, such as a neighbour
 * selection policy, gets a bar with its confidence interval, and a label such as "best" or "worse".
 *
 * @param change whether a bar shows the change against the user's reference. Its interval is then that of the test,
 *     whereas the intervals of two means can overlap although the means differ significantly
 */
record RankingDrawing(
        ComparisonResult result, ComparisonResult.Setting setting, boolean change, Map<String, PolicyStyle> styles)
        implements Drawing {
    private static final Color GREY = new Color(0xd5dae0);
    private static final int FONT_SIZE = 12;
    private static final int MAX_BAR_HEIGHT = 48;

    /** Returns all charts of the selected settings of a ranking. */
    static List<Drawing> of(ComparisonResult result, Predicate<Point> at, Map<String, PolicyStyle> styles) {
        return result.settings().stream()
                .filter(setting -> isSelected(setting, at))
                .flatMap(setting -> Stream.<Optional<Drawing>>of(
                        Optional.of(new RankingDrawing(result, setting, false, styles)),
                        Optional.<Drawing>of(new RankingDrawing(result, setting, true, styles))
                                .filter(drawing ->
                                        !result.comparison().against().isEmpty()
                                                && setting.entries().stream()
                                                        .anyMatch(entry -> entry.change() != null)),
                        ReachCurves.of(setting)
                                .map(curves -> new CurveDrawing(
                                        curves.withCaveats(caveats(result, setting)), styles, "", List.of())),
                        TradeOff.of(result, setting)
                                .map(tradeOff -> new TradeOffDrawing(
                                        tradeOff, setting.at(), styles, new Footnotes(result, setting.entries())))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<String> caveats(ComparisonResult result, ComparisonResult.Setting setting) {
        return EstimatedShares.in(result.limits())
                .footnotes(setting.entries().stream()
                        .map(entry -> entry.treatment().point().toString())
                        .distinct()
                        .toList());
    }

    static boolean isSelected(ComparisonResult.Setting setting, Predicate<Point> at) {
        return setting.entries().stream()
                .anyMatch(entry -> at.test(entry.treatment().point()));
    }

    @Override
    public String id() {
        return change ? "change" : "answer";
    }

    @Override
    public String title() {
        return new RankingText(result).heading();
    }

    @Override
    public Map<String, String> at() {
        return setting.at();
    }

    @Override
    public Scale scale() {
        Scale scale = Scale.NONE.with(Double.NaN, origin()).with(Double.NaN, change ? 0 : setting.axisEnd());
        if (!change && setting.axisStart() < 0) {
            scale = scale.with(Double.NaN, setting.axisStart());
        }
        for (ComparisonResult.Entry entry :
                change || origin() > 0 ? setting.entries() : List.<ComparisonResult.Entry>of()) {
            Bar bar = bar(entry);
            // The upper end of a ratio can be so far away that it would flatten the bars.
            scale = scale.with(Double.NaN, bar.value)
                    .with(Double.NaN, bar.low)
                    .with(Double.NaN, Math.min(bar.high, bar.value + 2 * (bar.value - bar.low)));
        }
        return scale;
    }

    /** Returns where the bars start, which is 1 for a ratio. */
    private double origin() {
        // A result that has the direction of a cost, but no unit, is a ratio of costs.
        boolean isRatio = result.outcome().unit().isEmpty()
                && Outcomes.followsMetric(result.outcome().name());
        return !change && isRatio ? 1 : 0;
    }

    /** The end of a bar, and those of its interval; each is NaN if there is none. */
    private record Bar(double value, double low, double high) {}

    private Bar bar(ComparisonResult.Entry entry) {
        if (change) {
            RelativeChange share = entry.relative();
            return new Bar(100 * share.value(), 100 * share.low(), 100 * share.high());
        }
        Interval mean = entry.mean();
        return new Bar(mean.mean(), mean.mean() - mean.halfWidth(), mean.mean() + mean.halfWidth());
    }

    @Override
    public void paintPanel(Graphics2D graphics, int width, int height, Scale shared) {
        List<ComparisonResult.Entry> entries = setting.entries();
        Footnotes caveats = new Footnotes(result, entries);
        List<String> legend = new ArrayList<>(
                change
                        ? List.of("better, worse: significantly so than "
                                + result.comparison().against()
                                + " (t-tests, Holm's correction); unclear: not significantly")
                        : new RankingTable(result).verdicts(entries));
        legend.addAll(caveats.legend());
        double foot = height - 44.0 - Legend.paintFootnote(graphics, legend, width, height);
        double row = foot / entries.size();
        int size = (int) Math.max(1, Math.min(FONT_SIZE, row));
        // Where there is room, the share delivered gets its own line, which leaves more width for the bars.
        Function<ComparisonResult.Entry, List<String>> remark = entry -> List.of(
                (remark(entry) + caveats.marks(entry.treatment())).split(" (?=\\(\\d)", row > 3 * size ? 2 : 1));
        double left = 16 + Math.min(0.35 * width, widest(entry -> List.of(entry.name()), size));
        double right = width - 24 - widest(remark, size);
        ValueAxis valueAxis = ValueAxis.between(shared.yMin(), shared.yMax());
        DoubleUnaryOperator x = value -> left
                + (right - left)
                        * Math.max(0, Math.min(1, (value - valueAxis.from()) / (valueAxis.to() - valueAxis.from())));
        graphics.setStroke(new BasicStroke(1f));
        for (long tick = Math.round(valueAxis.from() / valueAxis.step());
                tick <= Math.round(valueAxis.to() / valueAxis.step());
                tick++) {
            double at = x.applyAsDouble(tick * valueAxis.step());
            graphics.setColor(GREY);
            graphics.draw(new Line2D.Double(at, 0, at, foot));
            graphics.setColor(Legend.INK);
            Fonts.center(graphics, NumberText.text(tick * valueAxis.step()), FONT_SIZE, at, foot + 16, width);
        }
        double start = x.applyAsDouble(origin());
        graphics.draw(new Line2D.Double(start, 0, start, foot));
        String unit = change
                ? "% more than with " + result.comparison().against()
                : Outcomes.unit(result.outcome(), setting.metric());
        Fonts.center(
                graphics,
                new RankingText(result).title(setting.metric()) + (unit.isEmpty() ? "" : " (" + unit + ")"),
                FONT_SIZE + 1,
                width / 2.0,
                foot + 36,
                width);
        for (int i = 0; i < entries.size(); i++) {
            ComparisonResult.Entry entry = entries.get(i);
            double y = (i + 0.5) * row;
            paintBar(graphics, entry, x, y, Math.min(MAX_BAR_HEIGHT, 0.7 * row));
            Fonts.writeTo(graphics, Fonts.fitting(entry.name(), size, left - 12), size, left - 8, y + size / 3.0);
            List<String> lines = remark.apply(entry);
            for (int line = 0; line < lines.size(); line++) {
                double middle = y + (line - (lines.size() - 1) / 2.0) * (size + 2);
                Fonts.write(graphics, lines.get(line), size, right + 8, middle + size / 3.0);
            }
        }
    }

    /** A chart of changes shows the tests against its reference, and not those against the leader. */
    private String remark(ComparisonResult.Entry entry) {
        if (!change || !entry.competes()) {
            return RankingText.remark(entry);
        }
        Difference test = entry.change();
        return test == null ? "" : test.verdict().toString();
    }

    private double widest(Function<ComparisonResult.Entry, List<String>> lines, int size) {
        return setting.entries().stream()
                .flatMap(entry -> lines.apply(entry).stream())
                .mapToDouble(line -> Fonts.width(line, size))
                .max()
                .orElse(0);
    }

    private Color color(ComparisonResult.Entry entry) {
        return entry.competes()
                ? Color.decode(Legend.style(styles, entry.name()).color())
                : GREY;
    }

    private void paintBar(
            Graphics2D graphics, ComparisonResult.Entry entry, DoubleUnaryOperator x, double y, double height) {
        Bar bar = bar(entry);
        if (!Double.isNaN(bar.value)) {
            double start = x.applyAsDouble(origin());
            double end = x.applyAsDouble(bar.value);
            graphics.setColor(color(entry));
            graphics.fill(new Rectangle2D.Double(Math.min(start, end), y - height / 2, Math.abs(end - start), height));
        }
        graphics.setColor(Legend.INK);
        if (!Double.isNaN(bar.low) && !entry.candidate().cutOff()) {
            graphics.draw(new Line2D.Double(x.applyAsDouble(bar.low), y, x.applyAsDouble(bar.high), y));
        }
    }
}
