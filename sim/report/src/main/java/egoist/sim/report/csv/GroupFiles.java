package egoist.sim.report.csv;

import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.GroupResult;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats the two result files of a scenario that divides its peers into groups. {@code groups.csv} has one row for
 * each simulation and group, and {@code groups-summary.csv} has the means over the random seeds.
 */
public final class GroupFiles {

    static final String SUMMARY = "groups-summary.csv";

    private GroupFiles() {}

    /** Returns the fields of a row of {@code groups.csv}. */
    static List<String> row(GroupResult result) {
        List<String> row = new ArrayList<>(List.of(result.group()));
        for (ResultColumn column : GroupColumns.ALL) {
            double value = result.value(column);
            row.add(column.form() == ResultColumn.Form.WHOLE ? Long.toString((long) value) : NumberText.text(value));
        }
        return row;
    }

    /**
     * Writes {@link #SUMMARY} into a folder.
     *
     * @param axes names of the swept settings, which become the last columns
     */
    public static void writeSummary(Path directory, List<String> axes, List<GroupSummary> rows) throws IOException {
        OutputTable<GroupSummary> table = new OutputTable<>(rows);
        table.addTreatment(GroupSummary::treatment);
        table.add("group", GroupSummary::group);
        table.add("seeds", GroupSummary::seeds);
        for (ResultColumn column : GroupColumns.ALL) {
            table.add(column.column(), row -> row.figure(column).mean());
            if (column.form() != ResultColumn.Form.WHOLE) {
                table.add(column.intervalColumn(), row -> row.figure(column).halfWidth());
            }
        }
        table.add("complete_seeds", GroupSummary::completeSeeds);
        table.addAxes(axes, row -> row.treatment().point());
        Files.writeString(directory.resolve(SUMMARY), table.csv());
    }
}
