package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Outcomes;
import egoist.sim.sweep.Point;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.inference.TTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rule for a shortfall of over one percentage point on generated results. */
class ShortfallTest {
    private final SplitMix64 random = new SplitMix64(1);

    /** The worst result is so close to the mean that no shortfall could explain a clear lead. */
    private Candidate candidate(String name, int seeds, double delay, double delivered) {
        List<Integer> all = IntStream.range(0, seeds).boxed().toList();
        return new Candidate(
                new Treatment(name, 2, 9, "delay", Point.NONE),
                SeedValues.of(all, Integer::intValue, seed -> delay + noise()),
                Set.copyOf(all),
                Map.of(ExtraColumns.DELIVERED, SeedValues.of(all, Integer::intValue, seed -> delivered + noise())),
                new WorstCaseEstimate(130, 1, false),
                false,
                "",
                Map.of(),
                Candidate.Paths.UNKNOWN,
                MessageAdvice.UNKNOWN);
    }

    private double noise() {
        double rise = random.nextDouble();
        return 5 * (rise - random.nextDouble());
    }

    private Candidate anyCandidate(String name, int seeds) {
        return candidate(name, seeds, 80 + 20 * random.nextInt(3), 95 - 4 * random.nextInt(3));
    }

    private static ComparisonResult result(List<Candidate> candidates, String outcome, String against) {
        return result(candidates, outcome, against, 0);
    }

    private static ComparisonResult result(
            List<Candidate> candidates, String outcome, String against, double tolerance) {
        Judge judge = new Judge(
                Outcomes.column(outcome, false), Ranking.LEVEL, tolerance, (treatment, seeds) -> Pairing.BY_SEED);
        return ComparisonResult.of(
                candidates, ComparisonSettings.DEFAULT.with("against", against), judge, true, !against.isEmpty());
    }

    private static boolean exceeds(SeedValues one, SeedValues other) {
        return one.average() > other.average()
                && new TTest().pairedTTest(one.values(one.seeds()), other.values(one.seeds()), Ranking.LEVEL);
    }

    private static Verdict expected(Candidate less, Candidate more) {
        if (less.values().seeds().size() == 1) {
            return Verdict.UNTESTED;
        }
        if (less.values().average() > more.values().average()
                && exceeds(less.values().map(Math::log), more.values().map(Math::log))) {
            return Verdict.WORSE;
        }
        return exceeds(more.of(ExtraColumns.DELIVERED), less.of(ExtraColumns.DELIVERED))
                ? Verdict.DELIVERS_LESS
                : Verdict.UNCLEAR;
    }

    @ParameterizedTest
    @ValueSource(strings = {"path-cost", "messages-p90-ms"})
    void theRankingAndTheDifferencesFollowOneRule(String outcome) {
        Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
        for (int study = 0; study < Effort.cases(200, 10_000); study++) {
            Candidate less = anyCandidate("less", 1 + study % 6);
            Candidate more = anyCandidate("more", 1 + study % 6);
            if (more.mean(ExtraColumns.DELIVERED) - less.mean(ExtraColumns.DELIVERED) < 1.001) {
                continue;
            }
            List<Candidate> both = List.of(less, more);
            Verdict verdict = expected(less, more);
            Verdict ofLeader = switch (verdict) {
                case WORSE -> Verdict.BEST;
                case DELIVERS_LESS -> Verdict.NONE;
                default -> verdict;
            };
            String where = "study " + study;
            assertEquals(
                    List.of("more " + ofLeader, "less " + verdict),
                    result(both, outcome, "")
                            .entries()
                            .map(entry -> entry.name() + " " + entry.verdict())
                            .toList(),
                    where);
            SeedValues gaps =
                    more.of(ExtraColumns.DELIVERED).with(less.of(ExtraColumns.DELIVERED), (one, other) -> one - other);
            boolean loses = verdict != Verdict.UNCLEAR
                    || gaps.average() > 10
                    || gaps.bySeed().values().stream().allMatch(gap -> gap > 1);
            ComparisonResult againstMore = result(both, outcome, "more");
            ComparisonResult againstLess = result(both, outcome, "less");
            assertEquals(loses, againstMore.hasWorse(), where);
            assertEquals(loses, againstLess.hasBetter(), where);
            assertFalse(againstMore.hasBetter() || againstLess.hasWorse(), where);
            seen.add(verdict);
        }
        assertEquals(EnumSet.of(Verdict.UNTESTED, Verdict.WORSE, Verdict.DELIVERS_LESS, Verdict.UNCLEAR), seen);
    }

    @Test
    void amongManyRivalsALargeShortfallNeverLeads() {
        for (int study = 0; study < Effort.cases(150, 10_000); study++) {
            int seeds = 1 + study % 5;
            List<Candidate> all = IntStream.range(0, 3 + study % 3)
                    .mapToObj(i -> anyCandidate("p" + i, seeds))
                    .toList();
            ComparisonResult result = result(all, "path-cost", "");
            ComparisonResult.Entry leader = result.settings().get(0).leader();
            String sentence = new RankingText(result).conclusion();
            String where = "study " + study + ": " + sentence;
            assertTrue(sentence.startsWith(leader.name() + " "), where);
            result.entries().skip(1).forEach(entry -> {
                double shortfall = leader.candidate().mean(ExtraColumns.DELIVERED)
                        - entry.candidate().mean(ExtraColumns.DELIVERED);
                assertTrue(shortfall > -1.001, where);
                assertNotEquals(Verdict.BEST, entry.verdict(), where);
                if (shortfall > 1.001) {
                    Difference.Verdict row = entry.change().verdict();
                    assertEquals(row == Difference.Verdict.WORSE, entry.verdict() == Verdict.WORSE, where);
                    assertEquals(
                            row == Difference.Verdict.DELIVERS_LESS, entry.verdict() == Verdict.DELIVERS_LESS, where);
                }
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "62 37, true",
        "62 0, true",
        "40 -5 0, true",
        "2 9, true",
        "9 0.5, false",
        "1 1.5, false",
        "18 0 0, false"
    })
    void aShortfallFailsWithoutATestIfItIsInEverySeedOrSevere(String points, boolean fails) {
        double[] gaps = Stream.of(points.split(" ", -1))
                .mapToDouble(Double::parseDouble)
                .toArray();
        for (ExtraColumns column : List.of(ExtraColumns.DELIVERED, ExtraColumns.NO_PATH)) {
            DoubleUnaryOperator shown = missing -> column == ExtraColumns.NO_PATH ? missing : 100 - missing;
            Candidate before = withShares("before", gaps.length, column, seed -> shown.applyAsDouble(5));
            Candidate after = withShares("after", gaps.length, column, seed -> shown.applyAsDouble(5 + gaps[seed]));
            ComparisonResult result =
                    result(List.of(before, after), column == ExtraColumns.NO_PATH ? "cost" : "path-cost", "before");
            assertEquals(fails, result.hasWorse());
            assertEquals(
                    fails,
                    new RankingNotes(result)
                            .brief().stream().anyMatch(note -> note.kind() == NoteKind.FAILING_SHORTFALL));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "unreachable-share, 0.05, 1",
        "propagation-missed-share:group-a, 0.05, 1",
        "messages-delivered-share, 0.95, -1",
        "propagation-reached, 0.95, -1"
    })
    void aShortfallAlsoFailsIfItIsTheOutcomeUnlessItIsTolerated(String outcome, double share, int sign) {
        List<Candidate> both = List.of(
                BareCandidates.of(new Treatment("before", 2, 9, "delay", Point.NONE), Map.of(0, share, 1, share)),
                BareCandidates.of(
                        new Treatment("after", 2, 9, "delay", Point.NONE),
                        Map.of(0, share + sign * 0.62, 1, share + sign * 0.37)));
        assertTrue(result(both, outcome, "before").hasWorse());
        assertFalse(result(both, outcome, "before").hasBetter());
        assertTrue(result(both, outcome, "after").hasBetter());
        assertFalse(result(both, outcome, "after").hasWorse());
        assertFalse(result(both, outcome, "before", 10).hasWorse());
    }

    private static Candidate withShares(String name, int seeds, ExtraColumns column, IntToDoubleFunction share) {
        List<Integer> all = IntStream.range(0, seeds).boxed().toList();
        return new Candidate(
                new Treatment(name, 2, 9, "delay", Point.NONE),
                SeedValues.of(all, Integer::intValue, seed -> 100),
                Set.copyOf(all),
                Map.of(column, SeedValues.of(all, Integer::intValue, share::applyAsDouble)),
                new WorstCaseEstimate(130, 1, false),
                false,
                "",
                Map.of(),
                Candidate.Paths.UNKNOWN,
                MessageAdvice.UNKNOWN);
    }

    /** The shares delivered have a standard deviation of two points. The manual quotes these rates. */
    @ParameterizedTest
    @CsvSource({"1, 0.36", "2, 0.16", "3, 0.07", "5, 0.05", "10, 0.05"})
    @Tag("slow")
    void equalRivalsFailByChanceAtTheStatedRate(int seeds, double rate) {
        int studies = Effort.cases(500, 20_000);
        long failed = IntStream.range(0, studies)
                .filter(study -> result(
                                List.of(candidate("a", seeds, 100, 90), candidate("b", seeds, 100, 90)),
                                "path-cost",
                                "a")
                        .hasWorse())
                .count();
        assertEquals(rate, (double) failed / studies, 0.01 + 3 * Math.sqrt(rate * (1 - rate) / studies));
    }

    /** The delays and the shares are each tested at 5 %. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 10})
    void chanceDecidesAtMostOneStudyInTenBetweenEqualRivals(int seeds) {
        int studies = Effort.cases(500, 20_000);
        long decided = IntStream.range(0, studies)
                .mapToObj(study -> result(
                        List.of(candidate("a", seeds, 100, 90), candidate("b", seeds, 100, 90)), "path-cost", ""))
                .filter(result -> result.entries().anyMatch(entry -> entry.verdict() != Verdict.UNCLEAR))
                .count();
        double standardError = Math.sqrt(0.1 * 0.9 * studies);
        assertTrue(decided < 0.1 * studies + 2 * standardError, decided + " of " + studies);
    }
}
