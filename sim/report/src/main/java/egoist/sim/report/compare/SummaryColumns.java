package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The columns that {@code --details} adds to the ranking of a run, such as the number of links and the rewirings. They
 * come from the run's summary, and so a ranking of groups or applications has none.
 */
final class SummaryColumns {
    private final Map<Treatment, Summary.Row> rows = new HashMap<>();
    private final Map<String, Function<ComparisonResult.Entry, String>> cells = new LinkedHashMap<>();
    private final List<String> legend = new ArrayList<>();

    SummaryColumns(ComparisonResult result, List<Summary.Row> summary) {
        summary.forEach(row -> rows.put(row.treatment(), row));
        if (!result.comparison().group().isEmpty()
                || !result.entries().allMatch(entry -> rows.containsKey(entry.treatment()))) {
            return;
        }
        if (!result.ranksPaths() && !ResultColumn.COST.isCalled(result.outcome().name())) {
            boolean penalty = summary.stream().anyMatch(ResultNotes::isPenalised);
            add(penalty ? "cost with penalty" : "cost", row -> OutputTable.cost(row.cost()));
            if (summary.stream().anyMatch(ResultNotes::isDisconnected)) {
                add(
                        ExtraColumns.NO_PATH.heading,
                        row -> ExtraColumns.NO_PATH.text(100 * row.value(ResultColumn.UNREACHABLE_SHARE)));
            }
        }
        // A ratio of costs with a penalty could contradict a ranking of the existing paths.
        if (summary.stream().anyMatch(row -> row.ratio().count() > 0)
                && !(result.ranksPaths() && summary.stream().anyMatch(ResultNotes::isPenalised))) {
            add("ratio to BR", row -> OutputTable.styled(row.ratio(), 3));
            legend.add("ratio to BR: the cost divided by that of best response in the same network, seed by seed");
        }
        if (has(ResultColumn.DIRECTED_LINKS)) {
            add("links", row -> NumberText.fixed(row.value(ResultColumn.DIRECTED_LINKS), 0));
            legend.add("links: directed links of all peers together");
        }
        Summary.columns(summary).stream()
                .filter(column ->
                        !column.heading().isEmpty() && !column.equals(ResultColumn.UNREACHABLE) && has(column))
                .forEach(column ->
                        add(column.heading(), row -> OutputTable.text(row.figure(column), column.decimals())));
        legend.add(
                "rewired/epoch, links/epoch: peers that open a link, and the links that they open, after the warm-up");
        if (has(ResultColumn.UNCONVERGED)) {
            add("at rest", row -> atRest(row.figure(ResultColumn.UNCONVERGED)));
            legend.add("at rest: simulations in which peers stopped changing links");
        }
    }

    private boolean has(ResultColumn column) {
        return rows.values().stream().anyMatch(row -> !Double.isNaN(row.value(column)));
    }

    private void add(String heading, Function<Summary.Row, String> cell) {
        cells.put(heading, entry -> cell.apply(Objects.requireNonNull(rows.get(entry.treatment()))));
    }

    private static String atRest(Interval unconverged) {
        return Double.isNaN(unconverged.mean())
                ? "-"
                : (unconverged.count() - (int) unconverged.mean()) + "/" + unconverged.count();
    }

    /** Returns the cell of an entry in each column, by the column's heading. */
    Map<String, Function<ComparisonResult.Entry, String>> cells() {
        return cells;
    }

    List<String> legend() {
        return legend;
    }
}
