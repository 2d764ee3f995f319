package egoist.sim.report.results;

import egoist.sim.report.Treatment;
import egoist.sim.result.ResultFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * One step of a policy that changes an overlay link by link, as read from {@code changes.csv}. Step 0 is the start.
 *
 * @param added the new link as a text with the names of its ends; empty in step 0
 * @param removed the link that it replaces; empty if there is none
 * @param ends the ids of the peers at the ends of the new link, and then of any link that it replaces
 * @param pathCost the mean cost of the paths that exist after the step
 * @param missing the share of pairs without a path after the step
 */
public record ChangeStep(
        int number, String added, String removed, List<Integer> ends, double pathCost, double missing) {

    /** Returns the steps by treatment and seed. Policies that make their changes in no order have none. */
    public static Map<Treatment, NavigableMap<Integer, List<ChangeStep>>> read(ResultFolder folder) {
        Map<Treatment, NavigableMap<Integer, List<ChangeStep>>> all = new LinkedHashMap<>();
        CsvTable.forEach(folder.axes(), folder.directory().resolve(ResultFile.CHANGES.fileName()), row -> {
            if (!row.text("step").isEmpty()) {
                add(
                        row,
                        all.computeIfAbsent(row.treatment(), any -> new TreeMap<>())
                                .computeIfAbsent(row.integer("seed"), any -> new ArrayList<>()));
            }
        });
        return all;
    }

    /** A move has two rows, of which the removed link's comes first. */
    private static void add(CsvTable.Row row, List<ChangeStep> steps) {
        int number = row.integer("step");
        String arrow = row.textIfAny(ResultFile.FLOW).equals(ResultFile.TO_PEER) ? " <- " : " -> ";
        String link = number == 0
                ? ""
                : row.text("peer_name")
                        + (row.text("both_ways").equals("true") ? " <-> " : arrow)
                        + row.text("neighbour_name");
        List<Integer> ends =
                new ArrayList<>(number == 0 ? List.of() : List.of(row.integer("peer"), row.integer("neighbour")));
        String removed = "";
        if (!steps.isEmpty() && steps.get(steps.size() - 1).number == number) {
            ChangeStep removal = steps.remove(steps.size() - 1);
            removed = removal.added;
            ends.addAll(removal.ends);
        }
        steps.add(new ChangeStep(
                number, link, removed, ends, row.number("path_cost_mean"), row.number("unreachable_share")));
    }
}
