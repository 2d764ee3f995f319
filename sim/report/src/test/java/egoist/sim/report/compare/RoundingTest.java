package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.Effort;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A time of messages is computed from the rounded numbers of an older folder, but stored directly in a newer one. The
 * same simulations must still count as equal.
 */
class RoundingTest {
    private static final Judge JUDGE =
            new Judge(ResultColumn.PATH_COST, Ranking.LEVEL, 0, (treatment, seeds) -> Pairing.BY_SEED);

    private static Candidate candidate(String name, SeedValues values, SeedValues delivered) {
        return new Candidate(
                new Treatment(name, 2, 9, "delay", Point.NONE),
                values,
                Set.of(),
                Map.of(ExtraColumns.DELIVERED, delivered),
                WorstCaseEstimate.UNKNOWN,
                false,
                "",
                Map.of(),
                Candidate.Paths.UNKNOWN,
                MessageAdvice.UNKNOWN);
    }

    private static Difference compare(Candidate before, Candidate after) {
        List<Judge.Pair> pairs = List.of(new Judge.Pair(before, after));
        return JUDGE.rows(pairs, JUDGE.family(pairs)).get(0);
    }

    @Test
    void errorsOfRoundingAreNoDifferenceButSmallChangesAre() {
        for (int index = 0; index < Effort.cases(200, 5000); index++) {
            Random random = new Random(index);
            List<Integer> seeds = IntStream.range(0, 1 + index % 8).boxed().toList();
            SeedValues times = SeedValues.of(seeds, Integer::intValue, seed -> 100 + 50 * random.nextDouble());
            SeedValues delivered = times.map(time -> 100 - time / 100);
            Candidate before = candidate("before", times, delivered);

            Difference rounded = compare(
                    before,
                    candidate(
                            "after",
                            times.map(time -> time * (1 + 1e-8 * random.nextGaussian())),
                            delivered.map(share -> share * (1 + 1e-9 * random.nextGaussian()))));
            assertEquals(Difference.Verdict.SAME, rounded.verdict(), "case " + index);
            assertEquals(0, rounded.difference().mean(), "case " + index);

            Difference slower = compare(before, candidate("after", times.map(time -> time + 0.001), delivered));
            assertEquals(0.001, slower.difference().mean(), 1e-9, "case " + index);
        }
    }
}
