package egoist.sim.report.plot;

import egoist.sim.report.Summary;
import egoist.sim.report.figure.SweepMap;
import egoist.sim.report.results.Treatment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Of all drawings of a run one of each main kind and metric: in the setting that the report shows first, and of those that show one policy
 * that of best response, or else of the best.
 */
final class Few {
    /** As in the report: where k varies, this one if it is among them. */
    private static final String USUAL_DEGREE = "3";

    private static final Set<String> DETAILS =
            Set.of("rewired-time", "efficiency-time", "unreachable-time", "path-cost-time");

    private final Map<String, String> first = new LinkedHashMap<>();

    Few(List<Summary.Row> rows) {
        for (String dimension : SweepMap.dimensions(rows)) {
            List<String> values = rows.stream()
                    .map(row -> SweepMap.at(row, dimension))
                    .distinct()
                    .toList();
            first.put(dimension, dimension.equals("k") && values.contains(USUAL_DEGREE) ? USUAL_DEGREE : values.get(0));
        }
        boolean best = rows.stream().anyMatch(row -> row.policy().equals("best-response"));
        first.put("policy", best || rows.isEmpty() ? "best-response" : best(rows));
    }

    /** The best policy in the first setting that keeps to its k links; the first where all are meshes. */
    private static String best(List<Summary.Row> rows) {
        Summary.Row start = rows.get(0);
        double sign = Treatment.widerIsBetter(start.metric()) ? -1 : 1;
        return rows.stream()
                .filter(row -> row.metric().equals(start.metric())
                        && row.peers() == start.peers()
                        && row.degree() == start.degree()
                        && row.point().equals(start.point())
                        && row.cost().count() > 0
                        && !Treatment.isMesh(row.policy()))
                .min(Comparator.comparingDouble(row -> sign * row.cost().mean()))
                .orElse(start)
                .policy();
    }

    List<Drawing> of(List<Drawing> drawings) {
        List<Drawing> few = new ArrayList<>();
        Set<String> kinds = new HashSet<>();
        for (boolean usual : new boolean[] {true, false}) {
            for (Drawing drawing : drawings) {
                String kind = drawing.id() + " " + drawing.at().get("metric");
                if (!DETAILS.contains(drawing.id()) && (!usual || isUsual(drawing)) && kinds.add(kind)) {
                    few.add(drawing);
                }
            }
        }
        return few;
    }

    /** Best response's ratio to itself says nothing. */
    private boolean isUsual(Drawing drawing) {
        if (drawing.id().startsWith("sweep-ratio")) {
            return !"best-response".equals(drawing.at().get("policy"));
        }
        return drawing.at().entrySet().stream()
                .allMatch(each ->
                        first.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }
}
