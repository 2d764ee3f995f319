package egoist.sim.report.text;

import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.messages.DeliveryLog;
import egoist.sim.report.Interval;
import egoist.sim.report.MeasureSummary;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Treatment;
import egoist.sim.report.figure.Figures;
import egoist.sim.result.NumberStyle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Formats a terminal table with the additional results of an experiment, such as the delivery times of messages. It has a
 * row for each result and setting, and a column for each policy.
 * Results that consist of many values, such as distributions, are left out and appear only in the CSV files.
 */
public final class MeasureTable {

    private static final int DIGITS = 4;
    private static final int MAX_DECIMALS = 6;

    /**
     * These measures always have a qualifier in {@code at}. They are shown anyway, or the setting that asks for them
     * would print nothing.
     */
    private static final Set<String> WITH_VARIANTS =
            Set.of("real-bits-per-s", "broadcast-finish-s", "newcomer-cost-ratio");

    private MeasureTable() {}

    private static boolean isLostShareOfShownTime(MeasureSummary.Row row) {
        return row.measure().endsWith(DeliveryLog.LOST) && !row.at().contains(":");
    }

    /** Returns whether a row is the time until a share that, in every seed, some message did not reach. */
    private static boolean isNever(MeasureSummary.Row row) {
        return row.value().count() == 0 && row.measure().matches("(.*/)?propagation-p[0-9.]+-ms");
    }

    /** Returns the table for a terminal of the given width. */
    public static String of(List<MeasureSummary.Row> rows, int columns) {
        List<MeasureSummary.Row> shown = rows.stream()
                .filter(row -> (row.at().isEmpty()
                                || WITH_VARIANTS.stream().anyMatch(row.measure()::endsWith)
                                || isLostShareOfShownTime(row))
                        && (row.value().count() > 0 || isNever(row)))
                .toList();
        Map<String, Double> greatest = new HashMap<>();
        shown.stream()
                .filter(row -> Double.isFinite(row.value().mean()))
                .forEach(row ->
                        greatest.merge(row.measure(), Math.abs(row.value().mean()), Math::max));
        if (shown.isEmpty()) {
            return "";
        }
        Set<Map.Entry<Treatment, String>> cutOff = rows.stream()
                .filter(row -> row.measure().endsWith(DeliveryLog.CUT_OFF))
                .map(row ->
                        Map.entry(MeasureSummary.treatment(row), row.measure().replace(DeliveryLog.CUT_OFF, row.at())))
                .collect(Collectors.toCollection(HashSet::new));
        rows.stream()
                .filter(row -> row.measure().equals(RecoveryMeasures.UNRECOVERED)
                        && row.value().mean() > 0)
                .forEach(row -> cutOff.add(Map.entry(MeasureSummary.treatment(row), RecoveryMeasures.RECOVERY)));
        Function<MeasureSummary.Row, String> cell = row -> cell(
                row,
                style(greatest.getOrDefault(row.measure(), 0.0)),
                cutOff.contains(Map.entry(MeasureSummary.treatment(row), row.measure())));
        List<List<MeasureSummary.Row>> lines = List.copyOf(Figures.groups(
                        shown,
                        row -> List.of(name(row), MeasureSummary.treatment(row).setting()))
                .values());
        OutputTable<List<MeasureSummary.Row>> table = new OutputTable<>(lines);
        table.addLeft("measure", line -> name(line.get(0)));
        table.varyingSettings(line -> MeasureSummary.treatment(line.get(0))).forEach(table::addLeft);
        table.endKeys();
        for (String policy : Figures.groups(shown, MeasureSummary.Row::policy).keySet()) {
            table.add(
                    policy,
                    line -> line.stream()
                            .filter(row -> row.policy().equals(policy))
                            .map(cell)
                            .findAny()
                            .orElse(""));
        }
        return table.terminal(columns);
    }

    private static String name(MeasureSummary.Row row) {
        return row.measure() + (row.at().isEmpty() ? "" : ":" + row.at());
    }

    /** Returns the style that gives the largest mean of a measure four significant digits. */
    private static NumberStyle style(double greatest) {
        return new NumberStyle(Math.min(MAX_DECIMALS, NumberStyle.decimals(greatest == 0 ? 1 : greatest, DIGITS)));
    }

    private static String cell(MeasureSummary.Row row, NumberStyle style, boolean cutOff) {
        if (isNever(row)) {
            return "never";
        }
        Interval value = row.value();
        if (Double.isInfinite(value.mean())) {
            return value.mean() < 0 ? "-infinite" : "infinite";
        }
        return (cutOff ? "over " + style.text(value.mean()) : style.text(value.mean(), value.halfWidth()))
                + (value.count() < row.seeds() ? " (" + value.count() + " of " + row.seeds() + " seeds)" : "");
    }
}
