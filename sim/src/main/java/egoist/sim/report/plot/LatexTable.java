package egoist.sim.report.plot;

import egoist.protocol.annotation.Internal;
import egoist.sim.report.Decimals;
import egoist.sim.report.Interval;
import egoist.sim.report.Numbers;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.Standing;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.SweepMap;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats the summary of a run as a LaTeX table that needs no packages.
 *
 * @hidden
 */
@Internal
public final class LatexTable {
    private LatexTable() {}

    /** Returns the table, with one row per policy and setting. Settings that do not vary get no column. */
    public static String of(ResultFolder folder) {
        List<Summary.Row> rows = folder.summary();
        Map<Treatment, Standing> standings = new HashMap<>(Standing.of(folder));
        Set<Treatment.Setting> undecided = standings.entrySet().stream()
                .filter(each -> each.getValue() == Standing.CLOSE)
                .map(each -> each.getKey().setting())
                .collect(Collectors.toSet());
        standings.replaceAll((treatment, standing) ->
                standing == Standing.BEST && undecided.contains(treatment.setting()) ? Standing.CLOSE : standing);
        List<String> dimensions = SweepMap.dimensions(rows);
        boolean metrics = rows.stream().map(Summary.Row::metric).distinct().count() > 1;
        Map<String, Function<Summary.Row, Interval>> figures = new LinkedHashMap<>();
        String metric = metrics || rows.isEmpty() ? "" : rows.get(0).metric();
        String inUnit = Treatment.unit(metric).isEmpty() ? "" : " (" + Treatment.unit(metric) + ")";
        String cost = Figures.hasPenalty(rows) ? "cost with penalty" : "mean cost";
        figures.put((Treatment.widerIsBetter(metric) ? "mean bandwidth" : cost) + inUnit, Summary.Row::cost);
        if (rows.stream().anyMatch(row -> row.value(ResultColumn.UNREACHABLE_SHARE) > 0)) {
            figures.put("existing paths" + inUnit, row -> row.figure(ResultColumn.PATH_COST));
            figures.put("share without a path", row -> row.figure(ResultColumn.UNREACHABLE_SHARE));
        }
        if (rows.stream().anyMatch(row -> !Double.isNaN(row.ratio().mean()))) {
            figures.put("ratio to best response", Summary.Row::ratio);
        }
        figures.put("links changed / epoch", row -> row.figure(ResultColumn.LINKS));

        List<String> head =
                new ArrayList<>(dimensions.stream().map(LatexText::of).toList());
        if (metrics) {
            head.add("metric");
        }
        int names = head.size() + 1;
        head.add("policy");
        figures.keySet().forEach(name -> head.add(LatexText.of(name)));
        StringBuilder table = new StringBuilder("% " + folder.name().replaceAll("\\s+", " ")
                + ": means and half their 95 % confidence intervals over the seeds.\n"
                + "% Bold: significantly best of its setting. Dagger: significantly worse than the best. Circle: some runs were"
                + " still re-wiring.\n");
        table.append("\\begin{tabular}{")
                .append("l".repeat(names))
                .append("r".repeat(figures.size()))
                .append("}\n\\hline\n");
        table.append(String.join(" & ", head)).append(" \\\\\n\\hline\n");
        for (Summary.Row row : rows) {
            List<String> cells = new ArrayList<>();
            dimensions.forEach(dimension -> cells.add(LatexText.of(SweepMap.at(row, dimension))));
            if (metrics) {
                String unit = Treatment.unit(row.metric());
                cells.add(LatexText.of(row.metric() + (unit.isEmpty() ? "" : " (" + unit + ")")));
            }
            cells.add(policy(row, standings.get(treatment(row))));
            figures.values().forEach(figure -> cells.add(number(row, rows, figure)));
            table.append(String.join(" & ", cells)).append(" \\\\\n");
        }
        return table.append("\\hline\n\\end{tabular}\n").toString();
    }

    private static Treatment treatment(Summary.Row row) {
        return new Treatment(row.policy(), row.degree(), row.peers(), row.metric(), row.point());
    }

    private static String policy(Summary.Row row, @Nullable Standing standing) {
        String name = LatexText.of(row.policy());
        return (standing == Standing.BEST ? "\\textbf{" + name + "}" : name)
                + (standing == Standing.WORSE ? "$^\\dagger$" : "")
                + (row.value(ResultColumn.UNCONVERGED) > 0 ? "$^\\circ$" : "");
    }

    private static String number(Summary.Row row, List<Summary.Row> rows, Function<Summary.Row, Interval> figure) {
        int decimals = Decimals.of(rows.stream()
                .filter(other -> other.metric().equals(row.metric()))
                .map(figure)
                .toList());
        Interval interval = figure.apply(row);
        if (Double.isNaN(interval.mean())) {
            return "--";
        }
        String half =
                Double.isNaN(interval.halfWidth()) ? "" : " \\pm " + Numbers.fixed(interval.halfWidth(), decimals);
        return "$" + Numbers.fixed(interval.mean(), decimals) + half + "$";
    }
}
