package egoist.sim.report.compare.internal;

import egoist.sim.report.Interval;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.Ruler;
import egoist.sim.result.internal.Outcomes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The outcome of each compared value in one setting of an answer, and the traffic that the value needs for it. The x axis is
 * logarithmic. It shows the time of messages, whose traffic is then on the y axis, or else the control traffic for a path cost.
 *
 * @param points the values that have a result, best first
 * @param lines the points to join
 */
public record TradeOff(String id, Figure.Words words, List<TradeOff.Point> points, List<List<TradeOff.Point>> lines) {
    public static final String OF_MESSAGES = "time-bytes";
    public static final String OF_PATHS = "cost-traffic";

    /** @param efficient whether it competes, and every better competitor sends more */
    public record Point(String name, Interval x, Interval y, boolean competes, boolean efficient) {}

    /** Returns nothing unless two values have a traffic and a time of messages or a path cost. */
    public static Optional<TradeOff> of(Answer answer, Answer.Setting setting) {
        Beside column = Stream.of(Beside.CONTROL, Beside.KBYTES)
                .filter(each -> setting.entries().stream()
                        .anyMatch(entry -> entry.candidate().mean(each) > 0))
                .findFirst()
                .orElse(Beside.KBYTES_PER_SECOND);
        boolean ofPaths = column == Beside.CONTROL;
        List<Answer.Entry> entries = setting.entries().stream()
                .filter(entry -> entry.candidate().mean(column) > 0
                        && entry.mean().mean() > 0
                        && !entry.candidate().cutOff())
                .sorted(Comparator.comparing(Answer.Entry::candidate, Ranking.bestFirst(answer.outcome()))
                        .thenComparingDouble(entry -> entry.candidate().mean(column)))
                .toList();
        List<Point> points = new ArrayList<>();
        double least = Double.POSITIVE_INFINITY;
        for (Answer.Entry entry : entries) {
            Interval traffic = Interval.of(entry.candidate().mean(column));
            boolean efficient = entry.competes() && !entry.isAheadByShortfall() && traffic.mean() < least;
            least = efficient ? traffic.mean() : least;
            points.add(new Point(
                    entry.name(),
                    ofPaths ? traffic : entry.mean(),
                    ofPaths ? entry.mean() : traffic,
                    entry.competes(),
                    efficient));
        }
        String unit = Outcomes.unit(answer.outcome(), setting.metric());
        if (points.size() < 2 || !(ofPaths || unit.equals("ms"))) {
            return Optional.empty();
        }
        List<List<Point>> series = ofPaths ? series(points) : List.of();
        String caption = "The x axis is logarithmic. "
                + (series.isEmpty()
                        ? "A line joins the points that no other beats in both."
                        : "A line joins the variants of a policy.");
        String outcome = new AnswerText(answer).title(setting.metric()) + (unit.isEmpty() ? "" : " (" + unit + ")");
        Figure.Words words = ofPaths
                ? new Figure.Words(
                        "Paths against control traffic",
                        caption,
                        "control traffic of a peer (kbit/s, logarithmic)",
                        outcome)
                : new Figure.Words(
                        "Time against bytes sent",
                        caption,
                        outcome.replaceFirst("\\)$", ", logarithmic)"),
                        column == Beside.KBYTES ? "sent per peer and message (kB)" : "sent per peer (kB/s)");
        return Optional.of(new TradeOff(
                ofPaths ? OF_PATHS : OF_MESSAGES,
                words,
                points,
                series.isEmpty()
                        ? List.of(points.stream().filter(Point::efficient).toList())
                        : series));
    }

    /** Groups the points whose names differ only in a final number. */
    private static List<List<Point>> series(List<Point> points) {
        List<Point> numbered = points.stream()
                .filter(point -> point.name.matches(".*[0-9]"))
                .sorted(Comparator.comparingDouble(point -> point.x.mean()))
                .toList();
        return Figures.groups(numbered, point -> point.name.replaceFirst("[0-9.]+$", "")).values().stream()
                .filter(line -> line.size() > 1)
                .toList();
    }

    /** Returns where the x axis starts. The axis is wide enough for two of the ticks 1, 2 and 5. */
    public double from() {
        return across().getMin() / margin();
    }

    public double to() {
        return across().getMax() * margin();
    }

    /** Returns the y axis. Path costs differ by a few per cent, so their axis need not start at 0. */
    public Ruler ruler() {
        DoubleSummaryStatistics ends = points.stream()
                .flatMapToDouble(point -> DoubleStream.of(
                        point.y.mean(), point.y.mean() - point.y.halfWidth(), point.y.mean() + point.y.halfWidth()))
                .filter(end -> end > 0)
                .summaryStatistics();
        return Ruler.between(id.equals(OF_PATHS) ? ends.getMin() : 0, ends.getMax());
    }

    private DoubleSummaryStatistics across() {
        return points.stream().mapToDouble(point -> point.x.mean()).summaryStatistics();
    }

    private double margin() {
        return Math.max(1.2, Math.sqrt(5 * across().getMin() / across().getMax()));
    }
}
