package egoist.sim.report.text;

import egoist.cli.Terminal;
import egoist.sim.report.Interval;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.ResultColumn;
import java.util.List;

/**
 * Formats a terminal table with the simulation results of each group of peers, such as its path cost and its number of
 * links. The table omits groups without peers, and parameters that are the same in all rows.
 */
public final class GroupTable {
    private static final String LEGEND = """
        path cost: from the group's peers to all peers that they reach in the final overlay
        links out, links in: links that a peer of the group opened, and links that others opened to it
        90 % (ms): time until 90 % of all peers have a message from the group
        """;

    private GroupTable() {}

    /** Returns the table, ending in a newline; empty if the run has no groups. */
    public static String of(List<GroupSummary> all, boolean legend, int columns) {
        List<GroupSummary> rows = all.stream().filter(GroupSummary::hasPeers).toList();
        if (rows.isEmpty()) {
            return "";
        }
        OutputTable<GroupSummary> table = new OutputTable<>(rows);
        table.varyingSettings(GroupSummary::treatment).forEach(table::add);
        table.addLeft("policy", row -> row.treatment().policy());
        table.addLeft("group", GroupSummary::group);
        table.endKeys();
        table.add(
                "peers", row -> NumberText.fixed(row.figure(GroupColumns.PEERS).mean(), 0));
        table.add(
                "path cost",
                row -> withInterval(
                        row, ResultColumn.PATH_COST, OutputTable.costDecimals(row.figure(ResultColumn.PATH_COST))));
        if (rows.stream()
                .anyMatch(row -> row.figure(ResultColumn.UNREACHABLE_SHARE).mean() > 0)) {
            table.add(
                    "no path %",
                    row -> NumberText.fixed(
                            100 * row.figure(ResultColumn.UNREACHABLE_SHARE).mean(), 1));
        }
        table.add(
                "links out",
                row -> NumberText.fixed(row.figure(GroupColumns.LINKS_OUT).mean(), 1));
        table.add(
                "links in",
                row -> NumberText.fixed(row.figure(GroupColumns.LINKS_IN).mean(), 1));
        if (rows.stream()
                .anyMatch(row -> row.figure(GroupColumns.PROPAGATION_P90).count() > 0)) {
            table.add("90 % (ms)", row -> withInterval(row, GroupColumns.PROPAGATION_P90, 0));
        }
        return table.terminal(columns) + (legend ? Terminal.fitted(LEGEND, columns, 2) : "");
    }

    private static String withInterval(GroupSummary row, ResultColumn column, int decimals) {
        Interval value = row.figure(column);

        boolean partial = value.count() > 0 && value.count() < row.seeds();
        return OutputTable.styled(value, decimals)
                + (partial ? " (" + value.count() + " of " + row.seeds() + " seeds)" : "");
    }
}
