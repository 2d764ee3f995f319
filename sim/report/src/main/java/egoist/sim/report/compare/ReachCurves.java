package egoist.sim.report.compare;

import egoist.sim.report.Treatment;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the chart that shows what share of the peers a message has reached over time. The chart appears in a report
 * that compares alternatives, such as neighbour selection policies, and has one curve for each alternative.
 */
public final class ReachCurves {
    private ReachCurves() {}

    /** Returns the chart of one setting; empty unless the compared outcome concerns messages. */
    public static Optional<Figure> of(ComparisonResult.Setting setting) {
        List<Figure.Series> curves = setting.entries().stream()
                .filter(entry -> !entry.candidate().curve().isEmpty())
                .map(ReachCurves::curve)
                .toList();
        Figure.Words words = new Figure.Words(
                "Share of peers reached over time",
                "Means over messages and seeds; further left is better. A curve ends at the largest share that the messages reached in time, apart from a few lost ones.",
                "time since the message was sent (ms)",
                "share of peers reached");
        Treatment.Setting at = new Treatment.Setting(setting.metric(), 0, 0, new Point(setting.at()));
        return curves.isEmpty()
                ? Optional.empty()
                : Optional.of(new Figure(Figure.REACH_ID, Figure.Kind.LINES, words, at, List.of(), curves));
    }

    private static Figure.Series curve(ComparisonResult.Entry entry) {
        Map<Double, Double> times = entry.candidate().curve();
        return new Figure.Series(
                entry.name(),
                times.values().stream().mapToDouble(Double::doubleValue).toArray(),
                times.keySet().stream().mapToDouble(percent -> percent / 100).toArray(),
                times.keySet().stream().mapToDouble(percent -> Double.NaN).toArray(),
                "");
    }

    /** Returns the style of each policy, group and compared value of a study, which is the same in all its charts. */
    public static Map<String, PolicyStyle> styles(ComparisonResult result, ResultFolder folder) {
        return PolicyStyle.extended(
                PolicyStyle.all(folder, RankedValues.of(Optional.of(result), folder)),
                result.entries()
                        .map(ComparisonResult.Entry::name)
                        .distinct()
                        .sorted()
                        .toList());
    }
}
