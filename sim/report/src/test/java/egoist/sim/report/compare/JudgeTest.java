package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.random.SplitMix64;
import egoist.sim.report.Interval;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.inference.TTest;
import org.junit.jupiter.api.Test;

class JudgeTest {
    @Test
    void holmAdjustsPValuesStepByStep() {
        double[] adjusted = Judge.holm(new double[] {0.04, 0.01, Double.NaN, 0.03});
        assertArrayEquals(new double[] {0.06, 0.03, Double.NaN, 0.06}, adjusted, 1e-12);
    }

    @Test
    void pValueMatchesAKnownExample() {
        // t = 2.2 / (sqrt(3.7) / sqrt(5)) = 2.5574 with 4 degrees of freedom.
        assertEquals(0.0628, Judge.pValue(new double[] {1, 5, 0, 2, 3}), 0.0005);
    }

    private static List<Difference> tests(double[]... sides) {
        Judge judge = new Judge(ResultColumn.COST, 0.05, 0, (treatment, seeds) -> Pairing.BY_SEED);
        List<Candidate> candidates = IntStream.range(0, sides.length)
                .mapToObj(side -> BareCandidates.of(
                        new Treatment("p" + side, 2, 9, "delay", Point.NONE),
                        Map.of(0, sides[side][0], 1, sides[side][1], 2, sides[side][2])))
                .toList();
        List<Judge.Pair> pairs = IntStream.range(0, sides.length / 2)
                .mapToObj(pair -> new Judge.Pair(candidates.get(2 * pair), candidates.get(2 * pair + 1)))
                .toList();
        return judge.rows(pairs, judge.family(pairs));
    }

    /** The expected values are from {@code scipy.stats.ttest_rel} and its {@code confidence_interval}. */
    @Test
    void positiveValuesAreTestedByTheirRatiosAndOthersByTheirDifferences() {
        Difference ratios =
                tests(new double[] {50, 100, 200}, new double[] {61, 119, 243}).get(0);
        assertEquals(0.0016552622, ratios.pValue(), 1e-9);
        assertEquals(0.0400711214, ratios.change().halfWidth(), 1e-7);
        assertEquals("+21 +-4", ratios.changeText());
        assertEquals(Difference.Verdict.WORSE, ratios.verdict());
        Difference differences =
                tests(new double[] {0, 100, 200}, new double[] {11, 119, 243}).get(0);
        assertEquals(0.1270465293, differences.pValue(), 1e-9);
        assertEquals(0.4136916010, differences.change().halfWidth(), 1e-7);
    }

    @Test
    void identicalTestsCountOnce() {
        double[] a = {50, 100, 200};
        double[] b = {61, 119, 243};
        double alone = tests(a, b).get(0).pValue();
        tests(a, b, a, b, a, b).forEach(test -> assertEquals(alone, test.pValue()));
        assertEquals(
                2 * alone,
                tests(a, b, a, b, a, new double[] {51, 99, 203}).get(1).pValue());
    }

    @Test
    void unpairedMeansAreComparedByWelchsTest() {
        double[] a = {27.5, 21, 19, 23.6, 17, 17.9, 16.9, 20.1, 21.9, 22.6, 23.1, 19.6, 19, 21.7, 21.4};
        double[] b = {27.1, 22, 20.8, 23.4, 23.4, 23.5, 25.8, 22, 24.8, 20.2, 21.9, 22.1, 22.9, 30.5, 24.4};
        Welch welch = Welch.of(a, b);
        assertEquals(new TTest().tTest(a, b), welch.pValue(), 1e-12);
        assertEquals(2.833, welch.difference().mean(), 0.001);
        assertEquals(0, welch.difference().count());
    }

    @Test
    void aRatioKeepsTheSeedsWhoseReferenceIsZero() {
        SeedValues reference = new SeedValues(Map.of(1, 1.0, 2, 0.0, 3, 2.0));
        assertEquals(Interval.NONE, new SeedValues(Map.of(1, 2.0, 2, 3.0, 3, 4.0)).ratioTo(reference));
    }

    @Test
    void nothingLosesToAReferenceThatWasCutOff() {
        Candidate slow =
                BareCandidates.of(new Treatment("b", 2, 9, "delay", Point.NONE), Map.of(1, 50.0, 2, 61.0, 3, 70.0));
        Judge judge = new Judge(ResultColumn.COST, 0.05, 0, (treatment, seeds) -> Pairing.BY_SEED);
        for (boolean cutOff : new boolean[] {false, true}) {
            Candidate reference = new Candidate(
                    new Treatment("a", 2, 9, "delay", Point.NONE),
                    new SeedValues(Map.of(1, 10.0, 2, 20.0, 3, 30.0)),
                    Set.of(),
                    Map.of(),
                    WorstCaseEstimate.UNKNOWN,
                    cutOff,
                    "",
                    Map.of(),
                    Candidate.Paths.UNKNOWN,
                    MessageAdvice.UNKNOWN);
            List<Judge.Pair> pairs = List.of(new Judge.Pair(reference, slow));
            assertEquals(
                    cutOff ? Difference.Verdict.CUT_OFF : Difference.Verdict.WORSE,
                    judge.rows(pairs, judge.family(pairs)).get(0).verdict());
        }
    }

    @Test
    void equalSidesDifferInAboutOneTestInTwenty() {
        SplitMix64 random = new SplitMix64(1);
        Map<String, DoubleSupplier> kinds = new TreeMap<>(Map.of(
                "continuous",
                random::nextDouble,
                "count",
                () -> random.nextInt(4),
                "rounded share",
                () -> Math.round(random.nextInt(3) / 3.0 * 1e9) / 1e9,
                "yes or no",
                () -> random.nextInt(2),
                "rare",
                () -> random.nextInt(5) == 0 ? 60 : 0));
        kinds.forEach((kind, draw) -> {
            for (int seeds = 2; seeds <= 20; seeds++) {
                int significant = 0;
                for (int test = 0; test < 2_000; test++) {
                    double[] differences = DoubleStream.generate(draw)
                            .map(first -> first - draw.getAsDouble())
                            .limit(seeds)
                            .toArray();
                    significant += Judge.pValue(differences) < Ranking.LEVEL ? 1 : 0;
                }
                assertTrue(significant < 0.07 * 2_000, kind + " with " + seeds + " seeds: " + significant);
            }
        });
    }

    @Test
    void aConstantDifferenceNeedsEnoughSeeds() {
        double[] sixty = DoubleStream.generate(() -> 60).limit(10).toArray();
        assertTrue(Judge.pValue(sixty) < 1e-5 && Welch.of(sixty, new double[10]).pValue() < 1e-5);
        assertEquals(0.125, Judge.pValue(new double[] {0.333333333, 0.333333334}));
        assertEquals(0.125, Welch.of(new double[] {1, 1}, new double[2]).pValue());
    }
}
