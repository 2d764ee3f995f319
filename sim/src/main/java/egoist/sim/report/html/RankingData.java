package egoist.sim.report.html;

import egoist.sim.report.compare.BestSettings;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FaultLines;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.compare.RankingText;
import egoist.sim.report.compare.ReachCurves;
import egoist.sim.report.compare.TradeOff;
import egoist.sim.report.compare.Verdict;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.ValueAxis;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the JSON data for the first section of the HTML report, which ranks the compared policies or parameter values.
 * The data comprise the ranking table, the sentences that name the winner, and the accompanying charts.
 */
final class RankingData {
    private RankingData() {}

    static Map<String, Object> of(ComparisonResult result, ResultFolder folder) {
        RankingText text = new RankingText(result);
        RankingTable table = new RankingTable(result);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("heading", text.heading());
        data.put("caption", text.caption());
        data.put("faults", new FaultLines(result).all());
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
            each.put("leaders", text.leaders(setting));

            each.put("sentence", text.sentence(setting));
            each.put(
                    "chart",
                    TradeOff.of(result, setting).map(RankingData::chart).orElse(Map.of()));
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
        Map<String, Object> styles = new LinkedHashMap<>();
        ReachCurves.styles(result, folder).forEach((name, style) -> styles.put(name, ReportData.style(name, style)));
        data.put("styles", styles);
        data.put("ofPolicies", result.comparison().among().equals(ComparisonSettings.POLICY));
        return data;
    }

    private static Map<String, Object> chart(TradeOff tradeOff) {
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
        chart.put("points", tradeOff.points().stream().map(RankingData::point).toList());
        chart.put(
                "lines",
                tradeOff.lines().stream()
                        .map(line -> line.stream().map(TradeOff.Point::name).toList())
                        .toList());
        return chart;
    }

    private static Map<String, Object> point(TradeOff.Point point) {
        return new TreeMap<>(Map.of(
                "name",
                point.name(),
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
        row.put("cells", table.table(List.of(), List.of()).cells(entry));
        row.put("style", entry.verdict() == Verdict.BEST ? "best" : entry.competes() ? "" : "unranked");
        row.put("values", values);
        return row;
    }
}
