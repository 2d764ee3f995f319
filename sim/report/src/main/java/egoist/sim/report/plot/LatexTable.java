package egoist.sim.report.plot;

import egoist.sim.report.Decimals;
import egoist.sim.report.Interval;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.compare.RankingText;
import egoist.sim.report.compare.Verdict;
import egoist.sim.report.figure.CostSeries;
import egoist.sim.report.figure.SweepMap;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats simulation results as a LaTeX table for a paper. The table shows either the mean path costs of all neighbour
 * selection policies, or a ranking by any result. It needs no LaTeX packages.
 */
public final class LatexTable {
    /** With more results, headings of one line would make the table wider than a page. */
    private static final int MAX_UNBROKEN_HEADINGS = 3;

    private LatexTable() {}

    /** Returns the ranking whose verdicts and caveats {@link #of(ResultFolder)} shows. */
    public static Optional<ComparisonResult> rankingOfCosts(ResultFolder folder) {
        return rankingOfCosts(folder, FolderComparisons.ofStudy(folder, note -> {}));
    }

    private static Optional<ComparisonResult> rankingOfCosts(ResultFolder folder, Optional<ComparisonResult> study) {
        return study.filter(result -> !result.rankingOfCosts().isEmpty()
                        && result.comparison().where().isEmpty())
                .or(() -> FolderComparisons.byDefault(folder, Ranking.LEVEL, 0));
    }

    /** Returns the table, with one row per policy and setting. Settings that do not vary get no column. */
    public static String of(ResultFolder folder) {
        Optional<ComparisonResult> study = FolderComparisons.ofStudy(folder, note -> {});
        Optional<ComparisonResult> byCost = rankingOfCosts(folder, study);
        List<Summary.Row> rows = folder.summary();
        CostSeries series = CostSeries.of(
                folder, byCost.map(result -> result.outcome().name()).orElse(""));
        Map<Treatment, Interval> costs = series.costs(rows).means();
        Map<Treatment, Interval> ratios = series.ratios(rows).means();
        Optional<Footnotes> caveats =
                byCost.map(result -> new Footnotes(result, result.entries().toList()));
        Map<Treatment, Verdict> verdicts = FolderComparisons.verdicts(
                rows, byCost.map(ComparisonResult::settings).orElse(List.of()));
        List<String> dimensions = SweepMap.dimensions(rows);
        boolean metrics = rows.stream().map(Summary.Row::metric).distinct().count() > 1;
        Map<String, Function<Summary.Row, Interval>> figures = new LinkedHashMap<>();
        String metric = metrics || rows.isEmpty() ? "" : rows.get(0).metric();
        String cost = series.kind(rows).heading(metric);
        figures.put(cost, row -> costs.getOrDefault(row.treatment(), Interval.NONE));
        if (rows.stream().anyMatch(row -> row.value(ResultColumn.UNREACHABLE_SHARE) > 0)) {
            figures.put("share without a path", row -> row.figure(ResultColumn.UNREACHABLE_SHARE));
        }
        if (ratios.values().stream().anyMatch(ratio -> !Double.isNaN(ratio.mean()))) {
            figures.put("ratio to best response", row -> ratios.getOrDefault(row.treatment(), Interval.NONE));
        }
        figures.put("links changed / epoch", row -> row.figure(ResultColumn.LINKS));

        List<String> head =
                new ArrayList<>(dimensions.stream().map(LatexText::of).toList());
        if (metrics) {
            head.add("metric");
        }
        int names = head.size() + 1;
        head.add("policy");
        figures.keySet()
                .forEach(name ->
                        head.add(figures.size() > MAX_UNBROKEN_HEADINGS ? inTwoLines(name) : LatexText.of(name)));
        List<List<String>> lines = new ArrayList<>();
        for (Summary.Row row : rows) {
            List<String> cells = new ArrayList<>();
            dimensions.forEach(dimension -> cells.add(LatexText.of(SweepMap.at(row, dimension))));
            if (metrics) {
                String unit = Treatment.unit(row.metric());
                cells.add(LatexText.of(row.metric() + (unit.isEmpty() ? "" : " (" + unit + ")")));
            }
            Verdict verdict = Verdict.in(verdicts, row);
            cells.add(marked(row.policy(), verdict)
                    + (row.value(ResultColumn.UNCONVERGED) > 0 ? "$^\\circ$" : "")
                    + caveats.map(all -> all.marks(row.treatment())).orElse("")
                    + (verdict == Verdict.INCOMPLETE || verdict == Verdict.NEVER || verdict == Verdict.DELIVERS_LESS
                            ? " (" + verdict.word() + ")"
                            : ""));
            figures.values().forEach(figure -> cells.add(number(row, rows, figure)));
            lines.add(cells);
        }
        List<String> notes = legendOfSigns(rows, verdicts);
        if (byCost.isPresent() && !byCost.equals(study)) {
            notes.add("bold names and daggers judge only the " + cost);
        }
        caveats.ifPresent(all -> notes.addAll(all.legend()));
        return "% " + folder.name().replaceAll("\\s+", " ")
                + ": means and half their 95 % confidence intervals over the seeds.\n"
                + tabular(head, names, lines, notes);
    }

    private static String inTwoLines(String heading) {
        List<String> words =
                Stream.of(heading.split(" ", -1)).map(LatexText::of).toList();
        int half = words.size() / 2;
        return "\\shortstack[r]{\\strut " + String.join(" ", words.subList(0, half)) + "\\\\\\strut "
                + String.join(" ", words.subList(half, words.size())) + "}";
    }

    private static List<String> legendOfSigns(List<Summary.Row> rows, Map<Treatment, Verdict> verdicts) {
        List<String> legend = new ArrayList<>();
        if (verdicts.containsValue(Verdict.BEST)) {
            legend.add("bold: significantly the best of its setting");
        }
        if (verdicts.containsValue(Verdict.WORSE)) {
            legend.add("dagger: significantly worse than the best");
        }
        if (rows.stream().anyMatch(row -> row.value(ResultColumn.UNCONVERGED) > 0)) {
            legend.add("circle: some simulations were still rewiring at the end");
        }
        return legend;
    }

    /**
     * Returns the table of a ranking, with the same cells as in the terminal, and the legend of its caveats as the last
     * rows.
     */
    public static String of(ComparisonResult result) {
        RankingText text = new RankingText(result);
        RankingTable layout = new RankingTable(result);
        Footnotes caveats = new Footnotes(result, result.entries().toList());
        int name = layout.varied().size();
        OutputTable<ComparisonResult.Entry> table = layout.table(List.of(), layout.varied());
        List<List<String>> lines = new ArrayList<>();
        result.entries().forEach(entry -> {
            List<String> cells = new ArrayList<>(table.cells(entry));
            cells.replaceAll(cell -> LatexText.of(cell.replaceFirst("(?<=\\d) \\+-(?=\\d)", " ± ")));
            cells.set(
                    name,
                    marked(entry.name(), entry.verdict() == Verdict.BEST ? Verdict.BEST : Verdict.NONE)
                            + caveats.marks(entry.treatment()));
            lines.add(cells);
        });
        return Stream.of(
                                List.of(text.heading() + " (" + text.caption() + ")"),
                                layout.conclusion(),
                                layout.paperLegend())
                        .flatMap(List::stream)
                        .map(line -> "% " + line.replaceAll("\\s+", " ") + "\n")
                        .collect(Collectors.joining())
                + tabular(table.headings().stream().map(LatexText::of).toList(), name + 1, lines, caveats.legend());
    }

    /** @param names the number of columns that are aligned to the left */
    private static String tabular(List<String> head, int names, List<List<String>> rows, List<String> notes) {
        Function<List<String>, String> row = cells -> String.join(" & ", cells) + " \\\\\n";
        return "{\\footnotesize\\setlength{\\tabcolsep}{3pt}%\n\\begin{tabular}{" + "l".repeat(names)
                + "r".repeat(head.size() - names) + "}\n\\hline\n"
                + row.apply(head) + "\\hline\n"
                + rows.stream().map(row).collect(Collectors.joining()) + "\\hline\n"
                + notes.stream()
                        .map(note ->
                                row.apply(List.of("\\multicolumn{" + head.size() + "}{l}{" + LatexText.of(note) + "}")))
                        .collect(Collectors.joining())
                + "\\end{tabular}\n}\n";
    }

    private static String marked(String name, Verdict verdict) {
        return (verdict == Verdict.BEST ? "\\textbf{" + LatexText.of(name) + "}" : LatexText.of(name))
                + (verdict == Verdict.WORSE ? "$^\\dagger$" : "");
    }

    private static String number(Summary.Row row, List<Summary.Row> rows, Function<Summary.Row, Interval> figure) {
        int decimals = Decimals.of(rows.stream()
                .filter(other -> other.metric().equals(row.metric()))
                .map(figure)
                .toList());
        return number(figure.apply(row), decimals);
    }

    static String number(Interval interval, int decimals) {
        if (Double.isNaN(interval.mean())) {
            return "--";
        }
        String text = OutputTable.styled(interval, decimals).replace("+-", "\\pm ");
        return "$" + text.replaceAll("e\\+?(-?)0?(\\d+)", " \\\\times 10^{$1$2}") + "$";
    }
}
