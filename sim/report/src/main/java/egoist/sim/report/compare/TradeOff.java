package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.Remark;
import egoist.sim.report.figure.ValueAxis;
import egoist.sim.result.Outcomes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The data of a scatter chart that weighs performance against traffic. Each point is one of the alternatives that an
 * experiment compares, such as a neighbour selection policy. There are three kinds of chart:
 *
 * <ul>
 *   <li>the bytes sent against the delivery time of messages, with a logarithmic x axis;
 *   <li>the path cost against the control traffic, with a logarithmic x axis;
 *   <li>any two results against each other, with linear axes ({@link #versus}).
 * </ul>
 *
 * @param points the alternatives that have a result, best first
 * @param lines the points to join
 * @param footnotes what must stand below the chart, such as the share of the paths that its costs leave out
 */
public record TradeOff(
        String id,
        Figure.Words words,
        List<TradeOff.Point> points,
        List<List<TradeOff.Point>> lines,
        List<String> footnotes) {
    static final String OF_MESSAGES = "time-bytes";
    static final String OF_PATHS = "cost-traffic";
    static final String OF_OUTCOMES = "versus";

    /**
     * One alternative in the chart.
     *
     * @param efficient whether it is ranked, and every better ranked alternative sends more
     */
    public record Point(ComparisonResult.Entry entry, Interval x, Interval y, boolean efficient) {
        public String name() {
            return entry.name();
        }

        public boolean competes() {
            return entry.competes();
        }
    }

    /** Returns nothing unless two values have a traffic and a time of messages or a path cost. */
    public static Optional<TradeOff> of(ComparisonResult result, ComparisonResult.Setting setting) {
        ExtraColumns column = Stream.of(ExtraColumns.CONTROL, ExtraColumns.KBYTES)
                .filter(each -> setting.entries().stream()
                        .anyMatch(entry -> entry.candidate().mean(each) > 0))
                .findFirst()
                .orElse(ExtraColumns.KBYTES_PER_SECOND);
        boolean ofPaths = column == ExtraColumns.CONTROL;
        List<ComparisonResult.Entry> entries = setting.entries().stream()
                .filter(entry -> entry.candidate().mean(column) > 0
                        && entry.mean().mean() > 0
                        && !entry.candidate().cutOff())
                .sorted(Comparator.comparing(ComparisonResult.Entry::candidate, Ranking.bestFirst(result.outcome()))
                        .thenComparingDouble(entry -> entry.candidate().mean(column)))
                .toList();
        List<Point> points = new ArrayList<>();
        double least = Double.POSITIVE_INFINITY;
        for (ComparisonResult.Entry entry : entries) {
            Interval traffic = entry.candidate().of(column).mean();
            boolean efficient = entry.competes() && !entry.isAheadByShortfall() && traffic.mean() < least;
            least = efficient ? traffic.mean() : least;
            points.add(new Point(entry, ofPaths ? traffic : entry.mean(), ofPaths ? entry.mean() : traffic, efficient));
        }
        String unit = Outcomes.unit(result.outcome(), setting.metric());
        if (points.size() < 2 || !(ofPaths || unit.equals("ms"))) {
            return Optional.empty();
        }
        List<List<Point>> series = ofPaths ? series(points) : List.of();
        String caption = "The x axis is logarithmic."
                + (!series.isEmpty()
                        ? " A line joins the variants of a policy."
                        : points.stream().filter(Point::efficient).count() > 1
                                ? " A line joins the points that no other beats in both."
                                : "");
        String outcome = axisLabel(result, setting);
        Figure.Words words = ofPaths
                ? new Figure.Words(
                        "Paths against control traffic", caption, "control traffic of a peer (kbit/s)", outcome)
                : new Figure.Words(
                        "Time against bytes sent",
                        caption,
                        outcome,
                        column == ExtraColumns.KBYTES ? "sent per peer and message (kB)" : "sent per peer (kB/s)");
        return Optional.of(new TradeOff(
                ofPaths ? OF_PATHS : OF_MESSAGES,
                words,
                points,
                series.isEmpty()
                        ? List.of(points.stream().filter(Point::efficient).toList())
                        : series,
                footnotes(result, points)));
    }

    private static List<String> footnotes(ComparisonResult result, List<Point> points) {
        Map<String, List<Remark>> remarks = new LinkedHashMap<>();
        points.forEach(point -> remarks.put(point.name(), List.of(RankedValues.remark(result, point.entry))));
        return Remark.footnotes(remarks);
    }

    /**
     * Returns the outcome of a setting against that of the same setting in another ranking. Nothing is returned unless
     * a value has both. A lower bound is left out, because a point cannot show it.
     */
    public static Optional<TradeOff> versus(
            ComparisonResult result,
            ComparisonResult.Setting setting,
            ComparisonResult other,
            ComparisonResult.Setting across) {
        Predicate<ComparisonResult.Entry> isKnown =
                entry -> entry.mean().count() > 0 && !entry.candidate().cutOff();
        List<Point> points = setting.entries().stream()
                .filter(isKnown)
                .flatMap(entry -> across.entries().stream()
                        .filter(isKnown.and(same -> same.name().equals(entry.name())))
                        .map(same -> new Point(entry, same.mean(), entry.mean(), false)))
                .toList();
        String title = new RankingText(result).title(setting.metric()) + " against "
                + new RankingText(other).title(across.metric());
        Figure.Words words = new Figure.Words(
                Character.toUpperCase(title.charAt(0)) + title.substring(1),
                "",
                axisLabel(other, across),
                axisLabel(result, setting));
        String id = String.join(
                ".", OF_OUTCOMES, result.comparison().by(), other.comparison().by());
        List<String> footnotes = Stream.of(result, other)
                .flatMap(each -> footnotes(each, points).stream())
                .distinct()
                .toList();
        return points.isEmpty() ? Optional.empty() : Optional.of(new TradeOff(id, words, points, List.of(), footnotes));
    }

    private static String axisLabel(ComparisonResult result, ComparisonResult.Setting setting) {
        String unit = Outcomes.unit(result.outcome(), setting.metric());
        return new RankingText(result).title(setting.metric()) + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    /** Groups the points whose names differ only in a final number. */
    private static List<List<Point>> series(List<Point> points) {
        List<Point> numbered = points.stream()
                .filter(point -> point.name().matches(".*[0-9]"))
                .sorted(Comparator.comparingDouble(point -> point.x.mean()))
                .toList();
        return Figures.groups(numbered, point -> point.name().replaceFirst("[0-9.]+$", "")).values().stream()
                .filter(line -> line.size() > 1)
                .toList();
    }

    public boolean isLogarithmic() {
        return !id.startsWith(OF_OUTCOMES);
    }

    /** Returns where the x axis starts. A logarithmic axis is wide enough for two of the ticks 1, 2 and 5. */
    public double from() {
        return isLogarithmic() ? across().getMin() / margin() : ends(Point::x).getMin();
    }

    public double to() {
        return isLogarithmic() ? across().getMax() * margin() : ends(Point::x).getMax();
    }

    /** Returns the y axis. Only that of traffic must start at 0, because outcomes often differ by a few per cent. */
    public ValueAxis valueAxis() {
        DoubleSummaryStatistics ends = ends(Point::y);
        return ValueAxis.between(id.equals(OF_MESSAGES) ? 0 : ends.getMin(), ends.getMax());
    }

    /** Returns the range of the means and intervals along an axis. It ends at 0 unless a mean is negative. */
    private DoubleSummaryStatistics ends(Function<Point, Interval> axis) {
        double floor = points.stream().map(axis).anyMatch(value -> value.mean() < 0) ? Double.NEGATIVE_INFINITY : 0;
        return points.stream()
                .map(axis)
                .flatMapToDouble(value -> DoubleStream.of(
                        value.mean(), value.mean() - value.halfWidth(), value.mean() + value.halfWidth()))
                .filter(Double::isFinite)
                .map(end -> Math.max(floor, end))
                .summaryStatistics();
    }

    private DoubleSummaryStatistics across() {
        return points.stream().mapToDouble(point -> point.x.mean()).summaryStatistics();
    }

    private double margin() {
        return Math.max(1.2, Math.sqrt(5 * across().getMin() / across().getMax()));
    }
}
