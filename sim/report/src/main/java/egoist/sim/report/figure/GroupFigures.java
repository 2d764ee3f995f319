package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Defines the charts for a scenario that divides its peers into groups. Each chart shows one result, such as the path
 * cost, with a separate curve for each group.
 */
final class GroupFigures {
    /** The prefix of the ids of these charts. */
    static final String PREFIX = "group-";

    private record Key(Treatment treatment, String group) {}

    /** The texts of a chart, and the result that it shows. */
    record Chart(ResultColumn column, String title, String caption, String label) {}

    private final Map<Key, GroupSummary> summaries = new HashMap<>();
    private final List<String> groups;
    private final List<String> policies;

    GroupFigures(List<GroupSummary> rows) {
        rows.forEach(row -> summaries.put(new Key(row.treatment(), row.group()), row));
        this.groups = rows.stream().map(GroupSummary::group).distinct().toList();
        this.policies =
                rows.stream().map(row -> row.treatment().policy()).distinct().toList();
    }

    /** Returns the charts of a metric; empty if the run has no groups. */
    List<Chart> charts(String metric) {
        if (groups.isEmpty()) {
            return List.of();
        }

        return List.of(
                new Chart(
                        ResultColumn.PATH_COST,
                        Figures.quantity(metric) + " by group",
                        "Mean over the paths from a group's peers to all peers that they reach, in the final overlay.",
                        Figures.withUnit(
                                metric.equals("delay") ? "mean delay of paths" : "mean cost of paths", metric)),
                new Chart(
                        ResultColumn.UNREACHABLE_SHARE,
                        "Unreachable peers by group",
                        "Share of all other peers to which a peer of the group has no path; less is better.",
                        "share of peers without a path"),
                new Chart(
                        GroupColumns.PROPAGATION_P90,
                        "Propagation by group",
                        "Time until 90 % of all peers have a message that a peer of the group sends.",
                        "time to send to 90 % (ms)"),
                new Chart(
                        GroupColumns.RECEPTION_P90,
                        "Reception by group",
                        "Time until 90 % of a group's peers have a message that any peer sends.",
                        "time until 90 % receive (ms)"),
                new Chart(
                        GroupColumns.LINKS_IN,
                        "Accepted links by group",
                        "Links that other peers opened to a peer of the group.",
                        "accepted links per peer"));
    }

    /** Returns the texts of a chart, with the values of one group. */
    ResultSeries result(Chart chart, String group, List<Treatment> rows) {
        return new ResultSeries(
                PREFIX + chart.column.name(),
                new ResultSeries.Names(chart.title, chart.caption, chart.label),
                rows.stream()
                        .map(row -> new ResultSeries.Value(
                                row.policy(),
                                row,
                                value(row, group, chart.column),
                                chart.column.equals(ResultColumn.PATH_COST)
                                        ? Remark.noPath(value(row, group, ResultColumn.UNREACHABLE_SHARE)
                                                .mean())
                                        : Remark.NONE))
                        .toList());
    }

    private Interval value(Treatment treatment, String group, ResultColumn column) {
        GroupSummary summary = summaries.get(new Key(treatment, group));
        // A mean of only the seeds in which a message arrived would hide the failures.
        boolean partial = summary != null
                && column.unit().equals("ms")
                && summary.figure(column).count()
                        < summary.figure(GroupColumns.LINKS_IN).count();
        return summary == null || partial ? Interval.NONE : summary.figure(column);
    }

    /**
     * Returns the curves of a chart for all groups.
     *
     * @param byPolicy whether each policy has its own curves, as opposed to being a position on the x axis
     * @param curves returns the curve of each policy for a group
     */
    List<Figure.Series> series(boolean byPolicy, Function<String, List<Figure.Series>> curves) {
        List<Figure.Series> series = new ArrayList<>();
        for (String group : groups) {
            List<Figure.Series> own = curves.apply(group);
            if (byPolicy) {
                own.forEach(curve -> series.add(curve.named(name(group, curve.name()), curve.name())));
            } else if (!own.isEmpty()) {
                series.add(new Figure.Series(
                        group,
                        own.stream().mapToDouble(point -> point.x()[0]).toArray(),
                        own.stream().mapToDouble(point -> point.y()[0]).toArray(),
                        own.stream().mapToDouble(point -> point.half()[0]).toArray(),
                        "",
                        own.stream().map(point -> point.remarks().get(0)).toList()));
            }
        }
        series.sort(Comparator.comparingInt(curve -> byPolicy ? policies.indexOf(curve.policy()) : 0));
        return series;
    }

    private String name(String group, String policy) {
        return policies.size() > 1 ? group + " among " + policy : group;
    }

    /**
     * Returns the style of each curve by its name. With several policies, a curve has the colour of its policy,
     * the dashes of its group, and a marker that distinguishes the policies in greyscale.
     */
    Map<String, PolicyStyle> styles(Map<String, PolicyStyle> ofPolicies) {
        Map<String, PolicyStyle> styles = new LinkedHashMap<>();
        for (int i = 0; i < groups.size(); i++) {
            PolicyStyle own = PolicyStyle.styleAt(i);
            styles.put(groups.get(i), own);
            for (String policy : policies) {
                String color = ofPolicies.getOrDefault(policy, own).color();
                Marker marker = PolicyStyle.styleAt(policies.indexOf(policy)).marker();
                styles.putIfAbsent(name(groups.get(i), policy), new PolicyStyle(color, own.dash(), marker));
            }
        }
        return styles;
    }
}
