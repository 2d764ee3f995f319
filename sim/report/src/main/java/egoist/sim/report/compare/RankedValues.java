package egoist.sim.report.compare;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.Treatment;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.figure.Remark;
import egoist.sim.report.figure.ResultSeries;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Outcomes;
import egoist.sim.result.OwnOutcome;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Hands the values of a ranking to the charts, which show them before all other results. */
public final class RankedValues {
    private RankedValues() {}

    public static RankedSeries of(Optional<ComparisonResult> ranking, ResultFolder folder) {
        return ranking.map(result -> of(result, folder)).orElse(RankedSeries.NONE);
    }

    private static RankedSeries of(ComparisonResult result, ResultFolder folder) {
        Map<Treatment, Integer> order = new HashMap<>();
        folder.summary().forEach(row -> order.put(row.treatment(), order.size()));
        boolean namesPolicy =
                order.keySet().stream().map(Treatment::policy).distinct().count() > 1;
        List<ResultSeries.Value> values = result.entries()
                .map(entry -> value(entry, remark(result, entry), folder.axes(), namesPolicy))
                .collect(Collectors.toCollection(ArrayList::new));
        // Curves and the values on an axis keep the order of the run, whichever of them leads.
        values.sort(
                Comparator.comparing((ResultSeries.Value value) -> order.getOrDefault(value.treatment(), order.size()))
                        .thenComparing(ResultSeries.Value::curve));
        String name = result.outcome().name();
        String id = chartId(name, folder);
        String overTime = "";
        boolean byGroup = !folder.axes().contains(ComparisonSettings.GROUP)
                && result.entries()
                        .anyMatch(entry -> entry.treatment().point().values().containsKey(ComparisonSettings.GROUP));
        if (byGroup) {
            id = "group-" + (id.equals("cost") ? "path-cost" : id);
        } else if (result.comparison().group().isEmpty()) {
            overTime = overTimeId(id);
        } else {
            id += "-group-" + result.comparison().group();
        }
        // If metrics are compared, one setting of the ranking has several.
        Map<String, ResultSeries> byMetric = new LinkedHashMap<>();
        for (var own :
                Figures.groups(values, value -> value.treatment().metric()).entrySet()) {
            ResultSeries.Names names = names(result, own.getKey());
            // The same result of all peers has charts too.
            String title = names.title() + (byGroup ? " by group" : "");
            byMetric.put(
                    own.getKey(),
                    new ResultSeries(
                            id, new ResultSeries.Names(title, names.caption(), names.label()), own.getValue()));
        }
        List<String> leaders = result.settings().stream()
                .map(ComparisonResult.Setting::leader)
                .filter(ComparisonResult.Entry::competes)
                .map(entry -> value(entry, remark(result, entry), folder.axes(), namesPolicy)
                        .curve())
                .toList();
        return new RankedSeries(
                name,
                id,
                overTime,
                leaders.stream()
                        .distinct()
                        .max(Comparator.comparingInt(curve -> Collections.frequency(leaders, curve)))
                        .orElse(""),
                byMetric,
                byMetric.keySet().stream()
                        .filter(metric -> Outcomes.moreIsBetter(result.outcome(), metric))
                        .collect(Collectors.toSet()));
    }

    public static ResultSeries.Names names(ComparisonResult result, String metric) {
        String title = new RankingText(result).title(metric);
        String unit = Outcomes.unit(result.outcome(), metric);
        return new ResultSeries.Names(
                title.substring(0, 1).toUpperCase(Locale.ROOT) + title.substring(1),
                "The ranked result, as a mean over the seeds; "
                        + (Outcomes.moreIsBetter(result.outcome(), metric) ? "more" : "less") + " is better.",
                title + (unit.isEmpty() ? "" : " (" + unit + ")"));
    }

    /** The axes that a ranking adds to those of the sweep, such as that of the groups, become curves of one chart. */
    private static ResultSeries.Value value(
            ComparisonResult.Entry entry, Remark remark, List<String> swept, boolean namesPolicy) {
        Treatment of = entry.treatment();
        Map<String, String> point = new LinkedHashMap<>(of.point().values());
        Map<String, String> added = new LinkedHashMap<>(point);
        point.keySet().retainAll(swept);
        added.keySet().removeAll(swept);
        String curve = added.isEmpty()
                ? of.policy()
                : String.join(", ", added.values()) + (namesPolicy ? " among " + of.policy() : "");
        Treatment treatment = new Treatment(of.policy(), of.degree(), of.peers(), of.metric(), new Point(point));
        return new ResultSeries.Value(curve, treatment, entry.mean(), remark);
    }

    /** Returns what a chart must say beside the mean of an entry. */
    public static Remark remark(ComparisonResult result, ComparisonResult.Entry entry) {
        Candidate candidate = entry.candidate();
        String name = MeasureLabels.plain(result.outcome().name());
        boolean cannotWin = entry.verdict() == Verdict.DELIVERS_LESS || entry.isAheadByShortfall();
        if (name.matches("(messages|propagation|reception)-.*")) {
            return new Remark(
                    "not delivered", 100 - candidate.mean(ExtraColumns.DELIVERED), candidate.cutOff(), cannotWin);
        }
        boolean isOfPaths =
                Outcomes.followsMetric(name) || !Outcomes.describe(name).omits().isEmpty();
        return new Remark(
                Remark.NO_PATH, isOfPaths ? candidate.paths().missingPercent() : 0, candidate.cutOff(), cannotWin);
    }

    /** Returns the id that the usual charts of a result have, so that their files keep their names. */
    private static String chartId(String name, ResultFolder folder) {
        if (OwnOutcome.in(folder.manifest()).containsKey(name)) {
            return "measure-" + name.replaceAll("[/ ]", "-");
        }
        String declared = Outcomes.declaredName(name);
        return switch (declared) {
            case "path-cost" -> "cost";
            case "links" -> "rewired";
            case "rewired" -> "rewired-peers";
            default -> declared.replaceFirst("(?<=\\d)-ms$", "");
        };
    }

    private static String overTimeId(String id) {
        if (RecoveryMeasures.ALL.contains(id)) {
            return Figure.OUTAGE_ID;
        }
        return switch (id) {
            case "rewired-peers" -> "rewired-time";
            case "unreachable-share" -> "unreachable-time";
            // The times of messages have the curve of the share reached.
            default ->
                id.matches("(.*/)?(messages|propagation)-p[0-9.]+") ? id.replaceFirst("-p[0-9.]+$", "") : id + "-time";
        };
    }
}
