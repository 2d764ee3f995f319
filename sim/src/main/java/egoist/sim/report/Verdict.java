package egoist.sim.report;

import egoist.sim.report.compare.Standing;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The outcome of the significance tests between a policy and the others in the same setting. */
enum Verdict {
    BEST("best", "* best: significantly better than every other policy (paired t-tests, Holm's correction, p < 0.05)"),
    UNCLEAR(
            "unclear",
            "unclear: has the best mean or is not significantly worse than it; more seeds may find a winner"),
    WORSE("worse", "worse: significantly worse than the policy with the best mean"),
    UNTESTED("1 seed", "1 seed: a test for a winner needs at least two seeds"),
    BOUND("bound", "bound: links to all peers whatever k is, so it does not compete"),
    /** No test is possible, because the policy has no value or no other policy was run in the same setting. */
    NONE("", "");

    final String word;
    final String legend;

    Verdict(String word, String legend) {
        this.word = word;
        this.legend = legend;
    }

    /** Returns the verdict for each row, in order, judged by the given cost column. */
    static List<Verdict> of(List<Summary.Row> rows, ResultColumn cost) {
        Map<Treatment, Map<Integer, Double>> values = new LinkedHashMap<>();
        rows.forEach(row -> values.put(treatment(row), row.bySeed(cost)));
        values.values().removeIf(Map::isEmpty);
        Map<Treatment, Standing> standings = Standing.of(values);
        Map<Treatment.Setting, Integer> competitors = new HashMap<>();
        Map<Treatment.Setting, Integer> leaders = new HashMap<>();
        standings.forEach((treatment, standing) -> {
            competitors.merge(treatment.setting(), 1, Integer::sum);
            leaders.merge(treatment.setting(), standing == Standing.WORSE ? 0 : 1, Integer::sum);
        });
        return rows.stream()
                .map(row -> {
                    Treatment treatment = treatment(row);
                    Standing standing = standings.get(treatment);
                    if (Treatment.isMesh(row.policy())) {
                        return BOUND;
                    }
                    if (standing == null || competitors.getOrDefault(treatment.setting(), 0) < 2) {
                        return NONE;
                    }
                    if (row.cost().count() < 2) {
                        return UNTESTED;
                    }
                    if (standing == Standing.WORSE) {
                        return WORSE;
                    }
                    return leaders.getOrDefault(treatment.setting(), 0) == 1 ? BEST : UNCLEAR;
                })
                .toList();
    }

    static Treatment treatment(Summary.Row row) {
        return new Treatment(row.policy(), row.degree(), row.peers(), row.metric(), row.point());
    }
}
