package egoist.sim.report.html;

import static egoist.sim.report.html.ReportData.number;
import static egoist.sim.report.html.ReportData.numbers;
import static egoist.sim.report.html.ReportData.valueAxis;

import egoist.sim.report.Summary;
import egoist.sim.report.figure.CostSeries;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Period;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.figure.Remark;
import egoist.sim.report.figure.SweepMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Converts charts and heat maps to the maps and lists that the scripts of the HTML report draw. */
final class ChartData {
    /** Maximum number of heat map cells in the page. Each takes about 30 bytes for each result. */
    private static final long MAX_HEAT_MAP_CELLS = 20_000;

    private ChartData() {}

    /** Returns false for a policy's ratio to itself, and for curves along an axis that affects none of them. */
    static boolean varies(Figure figure) {
        List<double[]> curves = figure.series().stream().map(Figure.Series::y).toList();
        if (figure.kind() == Figure.Kind.BARS || figure.isOverTime()) {
            return true;
        }
        if (curves.stream().allMatch(curve -> curve.length == 1)) {
            return curves.size() > 1 || !figure.id().startsWith("ratio-");
        }
        return curves.stream().anyMatch(curve -> Arrays.stream(curve).anyMatch(y -> y != curve[0]));
    }

    private static boolean varies(SweepMap.Layer layer) {
        return layer.fields().stream().map(SweepMap.Field::value).distinct().count() > 1;
    }

    static Map<String, Object> figure(Figure figure) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("id", figure.id());
        map.put("kind", figure.kind().name().toLowerCase(Locale.ROOT));
        map.put("title", figure.words().title());
        map.put("caption", figure.words().caption());
        map.put("metric", figure.setting().metric());
        map.put("n", figure.setting().peers());
        map.put("k", figure.setting().degree());
        map.put("point", figure.setting().point().toString());
        map.put("at", figure.setting().point().values());
        map.put("xLabel", figure.words().xLabel());
        map.put("yLabel", figure.words().yLabel());
        map.put("ruler", valueAxis(figure.valueAxis()));
        map.put("categories", figure.categories());
        map.put("distribution", figure.isDistribution());
        map.put("errorBars", figure.hasErrorBars());
        map.put("warmup", number(figure.warmup()));
        map.put("axisWarmup", number(figure.axisWarmup()));
        // The page adds the caveats of the study to all its charts and tables alike.
        map.put("footnotes", figure.withCaveats(List.of()).footnotes());
        map.put("series", figure.series().stream().map(ChartData::series).toList());
        return map;
    }

    static Map<String, Object> withFaults(Figure figure, JsonNode manifest) {
        Map<String, Object> map = figure(figure);
        map.put(
                "faults",
                Period.ofFaults(figure, manifest).stream()
                        .map(fault -> List.of(fault.name(), numbers(new double[] {fault.from(), fault.until()})))
                        .toList());
        return map;
    }

    private static Map<String, Object> series(Figure.Series series) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("name", series.name());
        map.put("x", numbers(series.x()));
        map.put("y", numbers(series.y()));
        map.put("half", numbers(series.half()));
        addRemarks(map, series.remarks());
        if (map.containsKey("remarks")) {
            map.put("footnotes", Remark.footnotes(Map.of(series.name(), series.remarks())));
        }
        return map;
    }

    private static void addRemarks(Map<String, Object> series, List<Remark> remarks) {
        List<String> texts = remarks.stream().map(Remark::text).toList();
        if (texts.stream().anyMatch(text -> !text.isEmpty())) {
            series.put("remarks", texts);
        }
    }

    /**
     * Returns heat maps for each pair of the run's dimensions (swept settings, n and k), starting with the first two
     * dimensions. No more maps are added once the page has its maximum number of heat map cells.
     */
    static List<Map<String, Object>> maps(List<Summary.Row> summary, CostSeries cost, RankedSeries ranked) {
        List<String> dimensions = SweepMap.dimensions(summary);
        List<Map<String, Object>> maps = new ArrayList<>();
        long fields = 0;
        for (int y = 1; y < dimensions.size(); y++) {
            for (int x = 0; x < y && (maps.isEmpty() || fields + summary.size() <= MAX_HEAT_MAP_CELLS); x++) {
                SweepMap.of(summary, cost, ranked, dimensions.get(x), dimensions.get(y)).stream()
                        .filter(map -> map.layers().stream().anyMatch(ChartData::varies))
                        .forEach(map -> maps.add(map(map)));
                fields += summary.size();
            }
        }
        return maps;
    }

    private static Map<String, Object> map(SweepMap sweep) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("value", sweep.value());
        map.put("metric", sweep.metric());
        map.put("name", sweep.names().title());
        map.put("label", sweep.names().label());
        map.put("moreIsBetter", sweep.moreIsBetter());
        map.put("x", sweep.x());
        map.put("y", sweep.y());
        map.put("columns", sweep.columns());
        map.put("rows", sweep.rows());
        map.put("held", sweep.held());
        map.put(
                "series",
                sweep.layers().stream()
                        // The reference policy's ratio to itself says nothing.
                        .filter(layer -> !sweep.value().equals("ratio")
                                || layer.fields().stream().anyMatch(field -> field.value() != 1))
                        .map(ChartData::layer)
                        .toList());
        return map;
    }

    private static Map<String, Object> layer(SweepMap.Layer layer) {
        List<SweepMap.Field> fields = layer.fields();
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("name", layer.policy());
        map.put("x", fields.stream().map(SweepMap.Field::column).toList());
        map.put("y", fields.stream().map(SweepMap.Field::row).toList());
        map.put("z", fields.stream().map(field -> number(field.value())).toList());
        map.put("half", fields.stream().map(field -> number(field.half())).toList());
        map.put(
                "range",
                numbers(new double[] {layer.range().getMin(), layer.range().getMax()}));
        map.put("footnotes", layer.footnotes());
        List<Remark> remarks = fields.stream().map(SweepMap.Field::remark).toList();
        addRemarks(map, remarks);
        if (map.containsKey("remarks")) {
            map.put("shares", remarks.stream().map(Remark::share).toList());
            map.put("lowerBounds", remarks.stream().map(Remark::isLowerBound).toList());
            map.put("cannotWin", remarks.stream().map(Remark::cannotWin).toList());
        }
        return map;
    }
}
