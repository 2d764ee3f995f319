package egoist.sim.report.results;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.messages.DeliveryLog;
import egoist.sim.report.Interval;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.MeasureMean;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of one group of peers, averaged over the random seeds, for one neighbour selection policy and one
 * combination of parameters. They are computed from the result file {@code groups.csv}.
 *
 * @param figures the mean of each of {@link GroupColumns} over the seeds that have a value
 */
public record GroupSummary(Treatment treatment, String group, int seeds, Map<ResultColumn, Interval> figures) {
    /** The field of the manifest that names the policies of the groups with their own. Folders before 0.19 lack it. */
    public static final String POLICIES = "group_policies";

    private static final Map<ResultColumn, String> MESSAGE_TIMES = Map.of(
            GroupColumns.PROPAGATION_P50, "messages-p50-ms",
            GroupColumns.PROPAGATION_P90, "messages-p90-ms",
            GroupColumns.RECEPTION_P50, "messages-reception-p50-ms",
            GroupColumns.RECEPTION_P90, "messages-reception-p90-ms");

    private static final String PUBLISHED = "messages-published";

    private record Key(Treatment treatment, String group) {}

    /** Summarizes {@code groups.csv} in the order of that file; empty if the run has no groups. */
    public static List<GroupSummary> of(ResultFolder folder) {
        Map<Key, List<ResultRows.Run>> runs = new LinkedHashMap<>();
        for (ResultRows.GroupRun row : folder.groupRuns()) {
            runs.computeIfAbsent(new Key(row.run().treatment(), row.group()), key -> new ArrayList<>())
                    .add(row.run());
        }
        List<GroupSummary> rows = new ArrayList<>();
        runs.forEach((key, own) -> {
            Map<ResultColumn, Interval> figures = new LinkedHashMap<>();
            for (ResultColumn column : GroupColumns.ALL) {
                figures.put(
                        column,
                        SeedValues.of(own, ResultRows.Run::seed, run -> run.value(column))
                                .mean());
            }
            rows.add(new GroupSummary(key.treatment, key.group, own.size(), figures));
        });
        return rows;
    }

    /**
     * Returns the rows for tables and charts. Without the application propagation, {@code groups.csv} has the times of
     * a default message. If peers published messages, the times of their first class take its place, unless the deadline cut them off.
     */
    public static List<GroupSummary> shown(ResultFolder folder) {
        List<GroupSummary> rows = of(folder);
        Map<Treatment, List<MeasureMean>> means = rows.isEmpty()
                ? Map.of()
                : folder.measureMeans().stream().collect(Collectors.groupingBy(MeasureMean::treatment));
        String label = rows.isEmpty() ? "" : firstClass(folder);
        for (GroupSummary row : rows) {
            List<MeasureMean> own = means.getOrDefault(row.treatment, List.of());
            if (ComparisonSettings.hasOnlyMessages(
                    own.stream().map(MeasureMean::measure).toList())) {
                MESSAGE_TIMES.forEach((column, name) -> row.figures.put(
                        column,
                        own.stream()
                                .filter(mean -> mean.measure().equals(MeasureLabels.labelled(label, name))
                                        && mean.at().equals("group-" + row.group))
                                .filter(mean -> own.stream()
                                        .noneMatch(other -> other.measure()
                                                        .equals(MeasureLabels.labelled(label, DeliveryLog.CUT_OFF))
                                                && other.at().equals(name + ":" + mean.at())))
                                .map(MeasureMean::value)
                                .findFirst()
                                .orElse(Interval.NONE)));
            }
        }
        return rows;
    }

    /** Returns one class for all rows, so that they stay comparable if a sweep turns a class off. */
    private static String firstClass(ResultFolder folder) {
        return folder.measureMeans().stream()
                .map(MeasureMean::measure)
                .filter(name -> name.endsWith(PUBLISHED))
                .map(MeasureLabels::label)
                .findFirst()
                .orElse("");
    }

    public Interval figure(ResultColumn column) {
        return figures.getOrDefault(column, Interval.NONE);
    }

    /** Returns the fewest seeds that any of the means covers. */
    public int completeSeeds() {
        return figures.values().stream()
                .mapToInt(Interval::count)
                .filter(count -> count > 0)
                .min()
                .orElse(0);
    }

    /** Returns whether the group had peers with any seed. */
    public boolean hasPeers() {
        return GroupColumns.hadPeers(column -> figure(column).mean());
    }
}
