package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.MeasureColumn;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.Outcome;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Mode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the results of a scenario that was run in several modes. From the least to the most realistic, the modes are
 * {@code game} (no messages), {@code protocol} (simulated messages) and {@code live} (real sockets). For each result,
 * the summary holds the mean in every mode, and the ratio between the two most realistic modes that were run. The ratio
 * is computed for each random seed and then averaged, because a seed gives the same network in every mode.
 *
 * @param modes the modes that have results, from the least to the most realistic
 * @param rows in the order of the run; empty unless there are several modes
 */
public record ModeSummary(List<String> modes, List<Row> rows) {
    /**
     * One result of one policy and setting.
     *
     * @param treatment without the mode
     * @param figure the name of a result, or that of a measure with its {@code at} after a colon
     * @param values the mean over the seeds, for each mode that has the result
     * @param ratio the mean over the seeds of {@link #numerator} / {@link #denominator}; {@link Interval#NONE} if
     *     either is missing, or the denominator is 0 for any seed
     */
    public record Row(Treatment treatment, String figure, Map<String, Interval> values, Interval ratio) {
        public Interval value(String mode) {
            return values.getOrDefault(mode, Interval.NONE);
        }
    }

    private record Key(Treatment treatment, String figure) {}

    public static ModeSummary of(ResultFolder folder) {
        List<String> modes = FolderModes.swept(folder);
        if (modes.size() < 2) {
            return new ModeSummary(modes, List.of());
        }
        Map<Key, Map<String, Map<Integer, Double>>> values = new LinkedHashMap<>();
        MeasureColumn.Visitor add = (treatment, seed, figure, value) -> {
            if (!Double.isNaN(value)) {
                values.computeIfAbsent(
                                new Key(new ComparedAxis(Mode.KEY).with("", treatment), figure),
                                key -> new LinkedHashMap<>())
                        .computeIfAbsent(FolderModes.of(treatment), mode -> new LinkedHashMap<>())
                        .put(seed, value);
            }
        };
        List<ResultRows.Run> runs = folder.runs();
        for (ResultColumn column : ResultColumn.ALL) {
            if (column.isCompared()) {
                runs.forEach(run -> add.visit(run.treatment(), run.seed(), column.name(), run.value(column)));
            }
        }
        MeasureColumn.forEach(folder, add);
        ObservationTable table = ObservationTable.of(folder, true);
        for (Treatment treatment : table.treatments()) {
            for (String name : table.names(treatment)) {
                // The file has no row for these measures when they are 0.
                if (table.outcome(name).absence() != Outcome.Absence.NO_VALUE) {
                    table.values(treatment, name)
                            .bySeed()
                            .forEach((seed, value) -> add.visit(treatment, seed, name, value));
                }
            }
        }
        ModeSummary summary = new ModeSummary(modes, new ArrayList<>());
        values.forEach((key, byMode) -> summary.rows.add(summary.row(key, byMode)));
        return summary;
    }

    /** Returns the most realistic mode. */
    public String numerator() {
        return modes.get(modes.size() - 1);
    }

    /** Returns the mode that the most realistic one is compared with: the next less realistic. */
    public String denominator() {
        return modes.get(modes.size() - 2);
    }

    private Row row(Key key, Map<String, Map<Integer, Double>> byMode) {
        Map<String, Interval> means = new LinkedHashMap<>();
        byMode.forEach((mode, bySeed) -> means.put(mode, new SeedValues(bySeed).mean()));
        Interval ratio = new SeedValues(byMode.getOrDefault(numerator(), Map.of()))
                .ratioTo(new SeedValues(byMode.getOrDefault(denominator(), Map.of())));
        return new Row(key.treatment, key.figure, means, ratio);
    }

    /**
     * Returns the rows for a table that people read. It omits distributions, the formulas of the papers, results that
     * are always 0, and the path cost if it equals the cost.
     */
    public List<Row> main() {
        List<String> informative = rows.stream()
                .filter(row -> row.values.values().stream().anyMatch(value -> value.mean() != 0))
                .map(Row::figure)
                .distinct()
                .toList();
        List<String> omitted =
                new ArrayList<>(List.of(ResultColumn.UNREACHABLE.name(), ResultColumn.PENALTY_SHARE.name()));
        if (!informative.contains(ResultColumn.PENALTY_SHARE.name())) {
            omitted.add(ResultColumn.PATH_COST.name());
        }
        return rows.stream()
                .filter(row -> informative.contains(row.figure) && !omitted.contains(row.figure))
                .filter(row -> !row.figure.contains(":") && !row.figure.startsWith("paper-"))
                .filter(row -> row.values.size() > 1
                        || ResultColumn.ALL.stream()
                                .anyMatch(column -> column.name().equals(row.figure)))
                .toList();
    }
}
