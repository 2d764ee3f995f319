package egoist.sim.report.compare;

import egoist.sim.report.Treatment;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultColumn;
import java.util.List;
import java.util.Map;

/** Compares policies and runs in tests, as the command {@code compare} does. */
public final class Comparisons {
    private Comparisons() {}

    /** Compares run B with run A. */
    public static ComparisonResult between(
            ResultFolder a, ResultFolder b, ResultColumn quantity, double level, double tolerance) {
        return FolderComparisons.between(a, b, comparison(quantity, ""), level, tolerance);
    }

    /** Compares each policy of a run with the policy {@code against}. */
    public static ComparisonResult within(
            ResultFolder run, String against, ResultColumn quantity, double level, double tolerance) {
        return FolderComparisons.ofDifferences(run, comparison(quantity, against), level, tolerance);
    }

    /** Ranks the policies by their cost, whatever the run's comparison is. */
    public static ComparisonResult byCost(ResultFolder run) {
        return FolderComparisons.of(run, ComparisonSettings.DEFAULT, Ranking.LEVEL, 0);
    }

    /** Returns the rows that {@code compare} prints. */
    public static Changes table(ComparisonResult result) {
        return result.differences();
    }

    private static ComparisonSettings comparison(ResultColumn quantity, String against) {
        return new ComparisonSettings(
                quantity.name(), ComparisonSettings.POLICY, against, "", "", quantity.moreIsBetter());
    }

    /** Ranks policies, given only their costs. The result is empty if there are none. */
    public static List<ComparisonResult.Setting> ofCosts(Map<Treatment, Map<Integer, Double>> costs) {
        ObservationTable observations = ObservationTable.ofCosts(costs);
        if (observations.names().isEmpty()) {
            return List.of();
        }
        Judge judge = new Judge(ResultColumn.COST, Ranking.LEVEL, 0, (treatment, seeds) -> Pairing.BY_SEED);
        List<Candidate> candidates = new Candidates(observations, ComparisonSettings.DEFAULT).all();
        return ComparisonResult.of(candidates, ComparisonSettings.DEFAULT, judge, true, false)
                .settings();
    }
}
