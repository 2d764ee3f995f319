package egoist.sim.report.plot;

import egoist.sim.policy.PolicyProfile;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.BestSettings;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.figure.SweepMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects a few representative charts from all the charts of an experiment. It selects one chart of each type for each
 * link metric, such as delay or bandwidth. A few types of chart that show details over time are selected only for the ranked result.
 *
 * <p>An experiment may have the same type of chart for several values of a parameter. This class then prefers the value
 * that the experiment's HTML report displays by default. If there is a separate chart for each neighbour selection
 * policy, it prefers the policy {@code best-response}. If that policy was not simulated, it prefers the policy that
 * leads most settings. A heat map always shows that leader.
 */
final class MainDrawings {
    /**
     * The number of links k whose drawings are selected if the run includes that k. The HTML report uses the same
     * default.
     */
    private static final String DEFAULT_DEGREE = "3";

    private static final Set<String> DETAILS = Set.of("rewired-time", "efficiency-time", "unreachable-time");

    private final Map<String, String> first = new LinkedHashMap<>();
    private final String rankedOverTime;
    private final String leader;

    MainDrawings(List<Summary.Row> rows, RankedSeries ranked) {
        this.rankedOverTime = ranked.overTimeId();
        this.leader = ranked.leader();
        for (String dimension : SweepMap.dimensions(rows)) {
            List<String> values = rows.stream()
                    .map(row -> SweepMap.at(row, dimension))
                    .distinct()
                    .toList();
            first.put(
                    dimension,
                    dimension.equals("k") && values.contains(DEFAULT_DEGREE) ? DEFAULT_DEGREE : values.get(0));
        }
        first.put(
                "policy",
                rows.stream()
                        .map(Summary.Row::policy)
                        .filter(MainDrawings::isReference)
                        .findFirst()
                        .orElse(leader));
    }

    private static boolean isReference(String policy) {
        return PolicyProfile.orOwn(policy).isMainReference();
    }

    List<Drawing> of(List<Drawing> drawings) {
        Set<Map<String, String>> best = drawings.stream()
                .filter(RankingDrawing.class::isInstance)
                .limit(1)
                .flatMap(ranking -> new BestSettings(((RankingDrawing) ranking).result()).settings().stream())
                .map(ComparisonResult.Setting::at)
                .collect(Collectors.toSet());
        List<Drawing> few = new ArrayList<>();
        Set<String> kinds = new HashSet<>();
        for (boolean usual : new boolean[] {true, false}) {
            for (Drawing drawing : drawings) {
                String kind = drawing.id() + " " + drawing.at().get("metric");
                boolean isDetail =
                        DETAILS.contains(drawing.id()) && !drawing.id().equals(rankedOverTime);
                if (!isDetail && (!usual || isDefault(drawing, best)) && kinds.add(kind)) {
                    few.add(drawing);
                }
            }
        }
        return few;
    }

    /**
     * Returns whether a drawing shows the setting that the HTML report shows first. A heat map of cost ratios to best
     * response always qualifies, except the map of best response itself, in which every ratio is 1.
     *
     * @param best the best settings of the ranking, which its own charts show
     */
    private boolean isDefault(Drawing drawing, Set<Map<String, String>> best) {
        if (drawing instanceof RankingDrawing
                || drawing instanceof TradeOffDrawing
                || drawing.id().equals(Figure.REACH_ID)) {
            return best.isEmpty() || best.contains(drawing.at());
        }
        if (drawing.id().startsWith("sweep-ratio")) {
            return !isReference(drawing.at().getOrDefault("policy", ""));
        }
        Map<String, String> wanted = new HashMap<>(first);
        if (drawing instanceof HeatDrawing) {
            wanted.put("policy", leader);
        }
        return drawing.at().entrySet().stream()
                .allMatch(each ->
                        wanted.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }
}
