package egoist.sim.report.html;

import egoist.cli.Version;
import egoist.sim.report.Decimals;
import egoist.sim.report.Interval;
import egoist.sim.report.NumberText;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.ModeSummary;
import egoist.sim.report.compare.RankedValues;
import egoist.sim.report.compare.ReachCurves;
import egoist.sim.report.figure.CostSeries;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.Land;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.figure.SweepMap;
import egoist.sim.report.figure.ValueAxis;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.FolderNames;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.EstimatedShares;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.ResultColumn;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Builds most of the data that the scripts of the HTML report display: the description of the experiment, the tables of
 * mean results, and the charts of {@link ChartData}. The data are maps and lists, ready to be written as JSON. Equal results give equal
 * data.
 */
final class ReportData {
    private static final MathContext SIX_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);

    private ReportData() {}

    static Map<String, Object> of(ResultFolder folder, Optional<ComparisonResult> result) {
        RankedSeries ranked = RankedValues.of(result, folder);
        List<Summary.Row> summary = folder.summary();
        CostSeries cost = CostSeries.of(folder, ranked.name());
        Map<Treatment, Interval> costs = cost.costs(summary).means();
        Map<Treatment, Interval> ratios = cost.ratios(summary).means();
        TopologyData topology = TopologyData.of(folder);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("meta", meta(folder));
        data.put("runs", folder.runs().size());
        data.put(
                "policies",
                result
                        .map(given -> ReachCurves.styles(given, folder))
                        .orElseGet(() -> PolicyStyle.all(folder))
                        .entrySet()
                        .stream()
                        .map(each -> style(each.getKey(), each.getValue()))
                        .toList());
        data.put(
                "columns",
                summary.isEmpty()
                        ? List.of()
                        : summary.get(0).figures().keySet().stream()
                                .filter(column -> !column.title().isEmpty() && !column.equals(ResultColumn.PATH_COST))
                                .map(column -> new TreeMap<>(Map.of("name", column.name(), "title", column.title())))
                                .toList());
        data.put(
                "origins",
                Provenance.data(
                        folder.manifest(),
                        summary.stream().mapToInt(Summary.Row::peers).max().orElse(0)));
        Map<Treatment, ComparisonResult.Entry> entries = ComparisonResult.byTreatment(
                result.map(ComparisonResult::rankingOfCosts).orElse(List.of()));
        Set<Treatment> leaders = result.stream()
                .flatMap(each -> each.settings().stream())
                .map(setting -> setting.leader().treatment())
                .collect(Collectors.toSet());
        data.put(
                "summary",
                summary.stream()
                        .map(row -> row(row, costs, ratios, entries.get(row.treatment()), leaders))
                        .toList());
        Map<String, String> headings = new TreeMap<>();
        Figures.groups(summary, Summary.Row::metric)
                .forEach((metric, rows) -> headings.put(metric, cost.kind(rows).heading(metric)));
        data.put("costHeadings", headings);
        data.put(
                "groups",
                GroupSummary.shown(folder).stream()
                        .filter(GroupSummary::hasPeers)
                        .map(ReportData::group)
                        .toList());
        data.put("modes", ModeData.of(ModeSummary.of(folder), OwnOutcome.in(folder.manifest())));
        data.put("decimals", decimals(summary, cost));
        data.put("dimensions", SweepMap.dimensions(summary));
        JsonNode manifest = folder.manifest();
        data.put(
                "ranked",
                new TreeMap<>(Map.of("id", ranked.id(), "charts", ranked.chartIds(), "leader", ranked.leader())));
        data.put(
                "figures",
                Figures.ofAllPoints(folder, ranked).stream()
                        .filter(ChartData::varies)
                        .map(figure -> ChartData.withFaults(figure, manifest))
                        .toList());
        data.put("maps", ChartData.maps(summary, cost, ranked));
        data.put("estimates", estimates(folder));
        data.put("worlds", topology.placements());
        data.put("topologies", topology.runs());
        data.put("omitted", topology.omitted());
        data.put("land", topology.needsLand() ? Land.steps() : List.of());
        return data;
    }

    /** Returns the share of estimated delays and its notes, for each point of the sweep that has any. */
    private static Map<String, Object> estimates(ResultFolder folder) {
        EstimatedShares shares = Figures.estimates(folder);
        Map<String, Object> byPoint = new TreeMap<>();
        for (Summary.Row row : folder.summary()) {
            String point = row.point().toString();
            List<String> notes = shares.footnotes(List.of(point));
            if (!notes.isEmpty()) {
                byPoint.put(point, new TreeMap<>(Map.of("percent", shares.percent(point), "notes", notes)));
            }
        }
        return byPoint;
    }

    private static Map<String, Object> meta(ResultFolder folder) {
        JsonNode manifest = folder.manifest();
        Map<String, Object> meta = new LinkedHashMap<>();
        meta.put("name", folder.name());
        List<String> modes = FolderModes.swept(folder);
        meta.put(
                "mode", FolderModes.described(modes.isEmpty() ? FolderModes.single(folder) : String.join(", ", modes)));
        meta.put("description", manifest.path("description").asString("").strip());
        meta.put(
                "changes",
                manifest.path("set").valueStream().map(JsonNode::asString).toList());
        meta.put(
                "version",
                Version.recorded(
                        manifest.path("egoist").asString(""),
                        manifest.path("commit").asString("")));
        meta.put("commit", manifest.path("commit").asString(""));
        meta.put("seed", manifest.path("seed").asString(""));
        meta.put("churn", manifest.path("churn").asString("").replaceFirst("^no churn(; )?", ""));
        meta.put("hash", manifest.path("scenario_sha256").asString(""));
        meta.put("status", manifest.path("status").asString(""));
        meta.put("scenario", manifest.path("scenario").asString(""));

        meta.put(
                "command",
                FolderModes.isRecording(folder) ? "" : Provenance.command(manifest, FolderNames.shown(folder)));
        return meta;
    }

    private static Map<String, Object> style(String name, PolicyStyle style) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("name", name);
        map.put("color", style.color());
        map.put("dash", style.dash());
        map.put("width", style.width());
        map.put("marker", style.marker().path());
        return map;
    }

    /** Returns the number of decimals to show, by metric and column. */
    private static Map<String, Map<String, Integer>> decimals(List<Summary.Row> summary, CostSeries cost) {
        Map<String, Map<String, Integer>> decimals = new LinkedHashMap<>();
        Figures.groups(summary, Summary.Row::metric).forEach((metric, rows) -> {
            Map<String, Integer> columns = new LinkedHashMap<>();
            columns.put("cost", Decimals.of(cost.costs(rows).means().values()));
            columns.put("ratio", Decimals.of(cost.ratios(rows).means().values()));
            rows.get(0)
                    .figures()
                    .keySet()
                    .forEach(column -> columns.put(
                            column.name(),
                            Decimals.of(
                                    rows.stream().map(row -> row.figure(column)).toList())));
            decimals.put(metric, columns);
        });
        return decimals;
    }

    private static Map<String, Object> row(
            Summary.Row row,
            Map<Treatment, Interval> costs,
            Map<Treatment, Interval> ratios,
            ComparisonResult.@Nullable Entry entry,
            Set<Treatment> leaders) {
        Interval cost = costs.getOrDefault(row.treatment(), Interval.NONE);
        Interval ratio = ratios.getOrDefault(row.treatment(), Interval.NONE);
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("policy", row.policy());
        map.put("k", row.degree());
        map.put("n", row.peers());
        map.put("metric", row.metric());
        map.put("point", row.point().toString());
        map.put("at", row.point().values());
        map.put("seeds", cost.count());
        map.put("cost", number(cost.mean()));
        map.put("half", number(cost.halfWidth()));
        map.put("ratio", number(ratio.mean()));
        map.put("ratioHalf", number(ratio.halfWidth()));
        row.figures().forEach((column, value) -> {
            map.put(column.name(), number(value.mean()));
            map.put(column.name() + "Half", number(value.halfWidth()));
        });
        map.put("leads", leaders.contains(row.treatment()));
        map.put("verdict", entry == null ? "" : entry.verdict().word());
        return map;
    }

    private static Map<String, Object> group(GroupSummary row) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("policy", row.treatment().policy());
        map.put("k", row.treatment().degree());
        map.put("n", row.treatment().peers());
        map.put("metric", row.treatment().metric());
        map.put("point", row.treatment().point().toString());
        map.put("group", row.group());
        map.put("seeds", row.seeds());
        row.figures()
                .forEach((column, value) ->
                        map.put(column.name(), numbers(new double[] {value.mean(), value.halfWidth(), value.count()})));
        return map;
    }

    static List<@Nullable BigDecimal> valueAxis(ValueAxis valueAxis) {
        return numbers(new double[] {valueAxis.from(), valueAxis.to(), valueAxis.step()});
    }

    static List<@Nullable BigDecimal> numbers(double[] values) {
        List<@Nullable BigDecimal> list = new ArrayList<>(values.length);
        for (double value : values) {
            list.add(number(value));
        }
        return list;
    }

    /** Rounds to six significant digits. Returns null for NaN and infinity. */
    static @Nullable BigDecimal number(double value) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            return null;
        }
        BigDecimal rounded =
                new BigDecimal(NumberText.text(value)).round(SIX_DIGITS).stripTrailingZeros();
        return rounded.scale() < 0 ? rounded.setScale(0) : rounded;
    }
}
