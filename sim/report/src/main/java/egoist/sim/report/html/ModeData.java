package egoist.sim.report.html;

import static egoist.sim.report.html.ReportData.number;

import egoist.sim.report.Interval;
import egoist.sim.report.compare.ModeSummary;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.text.ModeTables;
import egoist.sim.result.Outcomes;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.ResultColumn;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the JSON data for the table in the HTML report that compares the modes in which a scenario was run. For
 * example, the table shows simulated results beside those measured over real sockets.
 */
final class ModeData {
    private ModeData() {}

    static Map<String, Object> of(ModeSummary summary, Map<String, OwnOutcome> own) {
        List<ModeSummary.Row> rows = summary.main();
        Map<String, Integer> decimals = ModeTables.decimals(rows);
        boolean penalty = hasPenalty(summary);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("names", summary.modes());
        data.put(
                "rows",
                rows.stream()
                        .map(row -> row(row, title(row, own, penalty), summary.modes(), decimals))
                        .toList());
        return data;
    }

    private static Map<String, Object> row(
            ModeSummary.Row row, String title, List<String> modes, Map<String, Integer> decimals) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("policy", row.treatment().policy());
        map.put("k", row.treatment().degree());
        map.put("n", row.treatment().peers());
        map.put("metric", row.treatment().metric());
        map.put("at", row.treatment().point().values());
        map.put("figure", row.figure());
        map.put("title", title);
        map.put("decimals", decimals.getOrDefault(ModeTables.title(row), 0));
        map.put("values", modes.stream().map(mode -> pair(row.value(mode))).toList());
        map.put("ratio", pair(row.ratio()));
        return map;
    }

    /** Returns the title of a row, with words in place of the key of a measure. */
    static String title(ModeSummary.Row row, Map<String, OwnOutcome> own, boolean penalty) {
        if (row.figure().equals(ResultColumn.COST.name()) && penalty) {
            return ModeTables.title(row).replaceFirst("^cost", "cost with penalty");
        }
        if (Outcomes.figure(row.figure()).isPresent()) {
            return ModeTables.title(row);
        }
        OwnOutcome ofUser = own.get(row.figure());
        ResultColumn measure =
                (ofUser == null ? Outcomes.describe(row.figure()) : ofUser.describe(row.figure(), false)).column(false);
        String unit = Outcomes.unit(measure, row.treatment().metric());
        // The application has the same titles as the messages of the run.
        return measure.title()
                + (row.figure().startsWith("propagation-") ? " on the final links" : "")
                + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    /** Returns whether a penalty makes any cost differ from that of the existing paths. */
    static boolean hasPenalty(ModeSummary summary) {
        return Figures.groups(
                        summary.rows().stream()
                                .filter(row -> row.figure().matches("(path-)?cost")
                                        && !row.treatment().widerIsBetter())
                                .toList(),
                        ModeSummary.Row::treatment)
                .values()
                .stream()
                .anyMatch(costs -> !costs.get(0)
                        .values()
                        .equals(costs.get(costs.size() - 1).values()));
    }

    private static List<@Nullable BigDecimal> pair(Interval value) {
        return Arrays.asList(number(value.mean()), number(value.halfWidth()));
    }
}
