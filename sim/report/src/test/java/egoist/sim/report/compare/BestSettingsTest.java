package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.Effort;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.report.results.ShareBasis;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The best choices of a sweep, for random sweeps in which some overlays are split. */
class BestSettingsTest {
    private static Candidate candidate(Treatment treatment, double mean, double delivered) {
        SeedValues values = SeedValues.of(List.of(0, 1, 2), Integer::intValue, seed -> mean + seed - 1);
        return new Candidate(
                treatment,
                values,
                Set.of(),
                Map.of(ExtraColumns.DELIVERED, values.map(value -> delivered)),
                WorstCaseEstimate.UNKNOWN,
                false,
                "",
                Map.of(),
                Candidate.Paths.UNKNOWN,
                MessageAdvice.UNKNOWN);
    }

    private static ComparisonResult rank(List<Candidate> candidates, String... choices) {
        Judge judge = new Judge(ResultColumn.PATH_COST, Ranking.LEVEL, 0, (treatment, seeds) -> Pairing.BY_SEED);
        return ComparisonResult.of(
                candidates,
                ComparisonSettings.DEFAULT,
                judge,
                true,
                false,
                new StudyFacts(List.of(choices), Optional.empty(), ShareBasis.PEERS));
    }

    private static Treatment at(String policy, String metric, int k, int eps) {
        return new Treatment(policy, k, 20, metric, new Point(Map.of("eps", "" + eps)));
    }

    @Test
    void theTunedPolicyGetsItsBestWholeOverlayWhoeverLeads() {
        for (int seed = 0; seed < Effort.cases(40, 5000); seed++) {
            Random random = new Random(seed);
            String metric = random.nextBoolean() ? "delay" : "bandwidth";
            double rival = random.nextBoolean() ? 10 : 500;
            List<Candidate> tuned = new ArrayList<>();
            List<Candidate> all = new ArrayList<>();
            for (int eps = 0; eps < 6; eps++) {
                boolean split = eps > 0 && random.nextInt(3) == 0;
                tuned.add(candidate(at("tuned", metric, 4, eps), 20 + 100 * random.nextDouble(), split ? 60 : 100));
                all.add(candidate(at("rival", metric, 4, eps), rival, 100));
            }
            all.addAll(tuned);
            int sign = metric.equals("delay") ? 1 : -1;
            Point best = tuned.stream()
                    .filter(each -> each.mean(ExtraColumns.DELIVERED) == 100)
                    .min(Comparator.comparingDouble(each -> sign * each.values().average()))
                    .orElseThrow()
                    .treatment()
                    .point();

            assertEquals(
                    "By the means, tuned is best with " + best + ".",
                    new RankingText(rank(all, "eps")).conclusion(),
                    "seed " + seed);
            assertEquals("", new RankingText(rank(all)).conclusion(), "an axis that describes the problem");
        }
    }

    @Test
    void moreLinksAreNeverCalledBestAndEachKHasItsOwnChoice() {
        for (boolean alike : new boolean[] {true, false}) {
            List<Candidate> all = new ArrayList<>();
            for (int k = 2; k <= 3; k++) {
                all.add(candidate(at("p", "delay", k, 0), 100.0 / k, 100));
                all.add(candidate(at("p", "delay", k, 1), 100.0 / k + (alike || k == 2 ? -5 : 5), 100));
            }
            assertEquals(
                    alike
                            ? "By the means, p is best with eps = 1."
                            : "By the means, the best eps for p differs between the settings.",
                    new RankingText(rank(all, "eps")).conclusion());
        }
    }
}
