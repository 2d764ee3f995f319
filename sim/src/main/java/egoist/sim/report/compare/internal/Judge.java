package egoist.sim.report.compare.internal;

import egoist.sim.report.Interval;
import egoist.sim.report.compare.Comparison;
import egoist.sim.report.results.Treatment;
import egoist.sim.report.results.internal.SeedValues;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.internal.Outcomes;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.inference.TTest;

/**
 * Gives the verdict on one candidate, B, against another, A. Every verdict of the simulator comes from here. A difference in
 * the outcome decides only if the better side has left out no more than the other.
 *
 * @param level the significance level for the adjusted p-values
 * @param tolerance differences up to this share of A's mean count as no difference
 * @param pairing tells how the given seeds of a treatment can be compared
 */
record Judge(
        ResultColumn outcome, double level, double tolerance, BiFunction<Treatment, List<Integer>, Pairing> pairing) {
    /** A shortfall in delivery, in percentage points, that counts even if the seeds are too few to prove it. */
    static final double LARGE_SHORTFALL = 1;

    /** @param recorded whether one side is the single observation of a real overlay */
    record Pairing(boolean paired, boolean sameNetwork, boolean recorded) {
        /** Within one run, a seed gives every treatment the same network. */
        static final Pairing BY_SEED = new Pairing(true, true, false);
    }

    record Pair(Candidate a, Candidate b) {}

    private record Test(double meanA, double meanB, Interval difference, double pValue, boolean sameNetwork) {}

    /** Tests the pairs that have values in common, with Holm's correction for their number. Each row has B's treatment. */
    List<Comparison.Row> rows(List<Pair> pairs) {
        List<Test> tests =
                pairs.stream().map(pair -> test(pair, Candidate::values)).toList();
        double[] p = holm(IntStream.range(0, pairs.size())
                .mapToDouble(i -> whyUntested(pairs.get(i)).isEmpty() ? tests.get(i).pValue : Double.NaN)
                .toArray());
        return IntStream.range(0, p.length)
                .filter(i -> !Double.isNaN(tests.get(i).difference.mean()))
                .mapToObj(i -> row(pairs.get(i), tests.get(i), p[i]))
                .toList();
    }

    /** Each pair is tested alone: Holm's correction would let more candidates win, the more rows a table has. */
    boolean deliversLess(Candidate candidate, Candidate other) {
        Test test = test(new Pair(other, candidate), each -> each.of(Beside.DELIVERED));
        return test.difference.mean() < -LARGE_SHORTFALL || (test.difference.mean() < 0 && test.pValue < level);
    }

    private Test test(Pair pair, Function<Candidate, SeedValues> column) {
        SeedValues ofA = column.apply(pair.a);
        SeedValues ofB = column.apply(pair.b);
        List<Integer> common = ofA.common(ofB);
        Pairing how = pairing.apply(pair.b.treatment(), common);
        double[] a = ofA.values(how.paired ? common : ofA.seeds());
        double[] b = ofB.values(how.paired ? common : ofB.seeds());
        double meanA = Interval.of(a).mean();
        double meanB = Interval.of(b).mean();
        if (how.paired) {
            double[] differences =
                    ofB.with(ofA, (second, first) -> second - first).values(common);
            return new Test(meanA, meanB, Interval.of(differences), pValue(differences), true);
        }
        Welch welch = how.recorded ? Welch.ofOne(a, b) : Welch.of(a, b);
        return new Test(
                meanA, meanB, welch.difference(), how.sameNetwork ? welch.pValue() : Double.NaN, how.sameNetwork);
    }

    private static Optional<Comparison.Verdict> whyUntested(Pair pair) {
        if (!pair.b.values().isComplete()) {
            return Optional.of(Comparison.Verdict.INCOMPLETE);
        }
        if (!pair.a.values().isComplete()) {
            return Optional.of(Comparison.Verdict.REFERENCE_INCOMPLETE);
        }
        return Optional.of(Comparison.Verdict.CANNOT_DIFFER).filter(verdict -> pair.b.cannotDifferFrom(pair.a));
    }

    private Comparison.Row row(Pair pair, Test test, double p) {
        double difference = test.difference.mean();
        double relative = test.meanA == 0 ? Double.NaN : difference / Math.abs(test.meanA);
        Comparison.Verdict byOutcome = Comparison.Verdict.SAME;
        if (difference != 0 && Double.isNaN(p)) {
            byOutcome = Comparison.Verdict.TOO_FEW;
        } else if (difference != 0 && p < level && !(Math.abs(relative) <= tolerance)) {
            boolean moreIsBetter =
                    Outcomes.moreIsBetter(outcome, pair.b.treatment().metric());
            byOutcome = (difference > 0) == moreIsBetter ? Comparison.Verdict.BETTER : Comparison.Verdict.WORSE;
        }
        Comparison.Verdict verdict = test.sameNetwork
                ? whyUntested(pair).orElse(verdict(pair, byOutcome))
                : Comparison.Verdict.OTHER_NETWORK;
        return new Comparison.Row(pair.b.treatment(), test.meanA, test.meanB, test.difference, relative, p, verdict);
    }

    private Comparison.Verdict verdict(Pair pair, Comparison.Verdict byMeans) {
        // A lower bound can lose, but it can neither win nor be equal.
        boolean open = (pair.b.cutOff() && byMeans != Comparison.Verdict.WORSE)
                || (pair.a.cutOff() && byMeans != Comparison.Verdict.BETTER);
        Comparison.Verdict verdict = open ? Comparison.Verdict.CUT_OFF : byMeans;
        if (verdict != Comparison.Verdict.WORSE && deliversLess(pair.b, pair.a)) {
            return Comparison.Verdict.DELIVERS_LESS;
        }
        return verdict != Comparison.Verdict.BETTER && deliversLess(pair.a, pair.b)
                ? Comparison.Verdict.DELIVERS_MORE
                : verdict;
    }

    /**
     * Returns the two-sided p-value of a paired t-test. If all differences are equal, the result is 1 if they are zero
     * and 0 otherwise.
     */
    static double pValue(double[] differences) {
        if (differences.length < 2) {
            return Double.NaN;
        }
        double first = differences[0];
        for (double difference : differences) {
            if (difference != first) {
                return new TTest().tTest(0, differences);
            }
        }
        return first == 0 ? 1 : 0;
    }

    /** Adjusts p-values by Holm's step-down method. NaN values stay NaN and do not count as tests. */
    static double[] holm(double[] p) {
        int[] order = IntStream.range(0, p.length)
                .filter(i -> !Double.isNaN(p[i]))
                .boxed()
                .sorted((i, j) -> Double.compare(p[i], p[j]))
                .mapToInt(Integer::intValue)
                .toArray();
        double[] adjusted = p.clone();
        double largest = 0;
        for (int rank = 0; rank < order.length; rank++) {
            largest = Math.max(largest, Math.min(1, (order.length - rank) * p[order[rank]]));
            adjusted[order[rank]] = largest;
        }
        return adjusted;
    }
}
