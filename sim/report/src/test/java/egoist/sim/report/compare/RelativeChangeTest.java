package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RelativeChangeTest {
    private static final Pattern TEXT = Pattern.compile("(\\S+)(?: \\+-(\\S+)| \\((\\S+) to (\\S+)\\))?");

    private static Candidate side(String name, double[] values) {
        List<Integer> seeds = IntStream.range(0, values.length).boxed().toList();
        return BareCandidates.of(
                new Treatment(name, 2, 9, "delay", Point.NONE),
                SeedValues.of(seeds, Integer::intValue, seed -> values[seed]).bySeed());
    }

    private static Difference test(double[] a, double[] b, double level, boolean paired) {
        Judge judge = new Judge(ResultColumn.COST, level, 0, (of, seeds) -> new Pairing(paired, true, false));
        List<Judge.Pair> pairs = List.of(new Judge.Pair(side("a", a), side("b", b)));
        return judge.rows(pairs, judge.family(pairs)).get(0);
    }

    /** The ratios 2 and 2.2 have the mean logarithm 0.7408, and Student's t with one degree of freedom is 12.706. */
    @Test
    void aLopsidedIntervalHasBothEnds() {
        Difference row = test(new double[] {10, 100}, new double[] {20, 220}, 0.05, true);

        assertEquals("+118 (+14 to +284)", row.changeText());
        assertEquals(0.14485, row.change().low(), 1e-4);
        assertEquals(Double.NaN, row.change().halfWidth());
        assertEquals(Double.NaN, row.difference().halfWidth());
        assertEquals(
                "+1450 (-100 to +1e+12)",
                test(new double[] {1, 1}, new double[] {30, 1}, 0.05, true).changeText());
    }

    @Test
    void aSignificantChangeHasNoIntervalThatIncludesZero() {
        Random random = new Random(1);
        int significant = 0;
        for (int round = 0; round < Effort.cases(3_000, 100_000); round++) {
            int seeds = random.nextInt(2, 8);
            double noise = Math.pow(10, random.nextDouble(-5, 0.5));
            double effect = noise * random.nextDouble(-6, 6);
            double shift = round % 3 == 0 ? -1 : 0;
            double spread = random.nextDouble(2);
            double[] base =
                    random.doubles(seeds).map(each -> Math.exp(spread * each)).toArray();
            double[] a = IntStream.range(0, seeds)
                    .mapToDouble(i -> base[i] + 2 * shift)
                    .toArray();
            double[] b = IntStream.range(0, seeds)
                    .mapToDouble(i -> base[i] * Math.exp(effect + noise * random.nextGaussian()) + 2 * shift)
                    .toArray();
            Difference row = test(a, b, List.of(0.05, 0.05, 0.01, 0.2).get(round % 4), round % 5 != 0);
            if (row.verdict() == Difference.Verdict.BETTER || row.verdict() == Difference.Verdict.WORSE) {
                significant++;
                assertExcludesZero(row);
            }
        }
        assertTrue(significant > 1_000, significant + " were significant");
    }

    private static void assertExcludesZero(Difference row) {
        RelativeChange change = row.change();
        String both = row.changeText() + " of " + row;
        assertTrue(change.low() * change.value() > 0 && change.high() * change.value() > 0, both);
        assertFalse(change.halfWidth() >= Math.abs(change.value()), both);
        assertFalse(row.difference().halfWidth() >= Math.abs(row.difference().mean()), both);

        Matcher text = TEXT.matcher(row.changeText());
        assertTrue(text.matches(), both);
        double shown = Double.parseDouble(text.group(1));
        double half = text.group(2) == null ? 0 : Double.parseDouble(text.group(2));
        double low = text.group(3) == null ? shown - half : Double.parseDouble(text.group(3));
        double high = text.group(3) == null ? shown + half : Double.parseDouble(text.group(4));
        assertTrue(low * high > 0 && low <= shown && shown <= high, both);
    }

    @Test
    void distantConstantsDifferWithTwoSeedsAndACoinDoesNot() {
        for (boolean paired : new boolean[] {true, false}) {
            assertEquals(
                    0,
                    test(new double[] {1, 1}, new double[] {60, 60}, 0.05, paired)
                            .pValue());
            assertEquals(
                    0,
                    test(new double[] {.01, .01}, new double[] {.6, .6}, 0.05, paired)
                            .pValue());
            assertEquals(
                    0.125,
                    test(new double[] {0, 0}, new double[] {1, 1}, 0.05, paired).pValue());
            assertEquals(
                    0.125,
                    test(new double[] {2, 2}, new double[] {3, 3}, 0.05, paired).pValue());
        }
    }
}
