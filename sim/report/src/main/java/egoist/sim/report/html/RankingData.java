package egoist.sim.report.html;

import egoist.sim.report.OutputTable;
import egoist.sim.report.Treatment;
import egoist.sim.report.compare.BestSettings;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FaultLines;
import egoist.sim.report.compare.RankedValues;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.compare.RankingText;
import egoist.sim.report.compare.ReachCurves;
import egoist.sim.report.compare.RecoveryText;
import egoist.sim.report.compare.TradeOff;
import egoist.sim.report.compare.Verdict;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.Remark;
import egoist.sim.report.figure.ValueAxis;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the JSON data for the first section of the HTML report, which ranks the compared policies or parameter values.
 * The data comprise the ranking table, the sentences that name the winner, and the accompanying charts.
 */
final class RankingData {
    private RankingData() {}

    /** @param isIdle whether no peer runs the policy of a treatment */
    static Map<String, Object> of(ComparisonResult result, ResultFolder folder, Predicate<Treatment> isIdle) {
        RecoveryText recovery = new RecoveryText(folder);
        RankingText text = new RankingText(result);
        RankingTable table = new RankingTable(result);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("heading", text.heading());
        data.put("caption", text.caption());
        data.put("faults", NoteData.inWords(new FaultLines(result).all()));
        data.put("key", recovery.key(result.entries().toList()));
        data.put("overview", result.settings().size() > 1 ? text.conclusion() : "");
        List<String> headings = table.table(List.of(), List.of()).headings();
        data.put("headings", headings);
        data.put("essential", table.essentialColumns());
        data.put("legend", table.legend());
        Iterator<Map<String, @Nullable Object>> values = table.data().objects().iterator();
        Map<String, List<ComparisonResult.Setting>> byMetric =
                Figures.groups(result.settings(), ComparisonResult.Setting::metric);
        List<ComparisonResult.Setting> best = new BestSettings(result).settings();
        List<Map<String, Object>> settings = new ArrayList<>();
        for (ComparisonResult.Setting setting : result.settings()) {
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("label", text.label(setting));
            each.put("at", setting.at());

            each.put("best", best.contains(setting));
            boolean idle = result.comparison().among().equals(ComparisonSettings.POLICY)
                    && isIdle.test(setting.leader().treatment());
            each.put("isIdle", idle);
            each.put("leaders", idle ? "" : text.leaders(setting));
            each.put(
                    "sentence",
                    idle
                            ? "No peer runs these policies, because all are in groups with their own."
                            : text.sentence(setting));
            each.put("key", recovery.key(setting.entries()));
            each.put(
                    "chart",
                    TradeOff.of(result, setting)
                            .map(chart -> chart(chart, result))
                            .orElse(Map.of()));
            each.put("reach", ReachCurves.of(setting).map(ChartData::figure).orElse(Map.of()));
            each.put("ruler", ReportData.valueAxis(axisOfBars(byMetric.getOrDefault(setting.metric(), List.of()))));
            each.put(
                    "rows",
                    setting.entries().stream()
                            .map(entry -> row(entry, table, values.next()))
                            .toList());
            settings.add(each);
        }
        data.put("settings", settings);
        return data;
    }

    private static Map<String, Object> chart(TradeOff tradeOff, ComparisonResult result) {
        Figure.Words words = tradeOff.words();
        Map<String, Object> chart = new LinkedHashMap<>();
        chart.put("title", words.title());
        chart.put("caption", words.caption());
        chart.put("xLabel", words.xLabel());
        chart.put("yLabel", words.yLabel());
        chart.put("from", tradeOff.from());
        chart.put("to", tradeOff.to());
        chart.put("ruler", ReportData.valueAxis(tradeOff.valueAxis()));
        chart.put("footnotes", tradeOff.footnotes());
        chart.put(
                "points",
                tradeOff.points().stream().map(point -> point(point, result)).toList());
        chart.put(
                "lines",
                tradeOff.lines().stream()
                        .map(line -> line.stream().map(TradeOff.Point::name).toList())
                        .toList());
        return chart;
    }

    private static Map<String, Object> point(TradeOff.Point point, ComparisonResult result) {
        return new TreeMap<>(Map.of(
                "name",
                point.name(),
                "footnotes",
                Remark.footnotes(Map.of(point.name(), List.of(RankedValues.remark(result, point.entry())))),
                "remark",
                RankedValues.remark(result, point.entry()).text(),
                "competes",
                point.competes(),
                "at",
                ReportData.numbers(new double[] {point.x().mean(), point.y().mean()}),
                "half",
                ReportData.numbers(
                        new double[] {point.x().halfWidth(), point.y().halfWidth()})));
    }

    /** Returns one axis for the bars of several settings, so that their lengths can be compared. */
    private static ValueAxis axisOfBars(List<ComparisonResult.Setting> settings) {
        return ValueAxis.between(
                settings.stream()
                        .mapToDouble(ComparisonResult.Setting::axisStart)
                        .min()
                        .orElse(0),
                settings.stream()
                        .mapToDouble(ComparisonResult.Setting::axisEnd)
                        .max()
                        .orElse(0));
    }

    /** @param values the entry's row in the table for programs */
    private static Map<String, Object> row(
            ComparisonResult.Entry entry, RankingTable table, Map<String, @Nullable Object> values) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("name", entry.name());
        OutputTable<ComparisonResult.Entry> shown = table.table(List.of(), List.of());
        List<String> headings = shown.headings();
        List<String> cells = shown.cells(entry);
        row.put(
                "cells",
                IntStream.range(0, cells.size())
                        .mapToObj(i -> RecoveryText.cell(entry, headings.get(i), cells.get(i)))
                        .toList());
        row.put("style", entry.verdict() == Verdict.BEST ? "best" : entry.competes() ? "" : "unranked");
        Map<String, @Nullable Object> all = new LinkedHashMap<>(values);
        RecoveryText.halves(entry, headings).forEach((name, half) -> all.put(name, ReportData.number(half)));
        row.put("values", all);
        return row;
    }
}
