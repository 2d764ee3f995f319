package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.inference.TTest;
import org.apache.commons.math3.stat.ranking.NaturalRanking;

/**
 * One t-test of the gap between the values of two alternatives A and B, before the {@code Judge} corrects it for the
 * number of tests and gives a verdict.
 *
 * @param tested the mean gap on the scale of the test
 * @param freedom the degrees of freedom
 */
record TestedGap(
        double meanA,
        double meanB,
        Interval difference,
        Interval tested,
        boolean ofRatios,
        double freedom,
        double pValue,
        boolean sameNetwork) {

    /** A level above the usual one calls changes significant whose 95 % interval includes 0, so it gets a narrower one. */
    double narrowing(double level) {
        if (level <= Ranking.LEVEL || !(freedom > 0)) {
            return 1;
        }
        TDistribution t = new TDistribution(null, freedom);
        return t.inverseCumulativeProbability(1 - level / 2) / t.inverseCumulativeProbability(0.975);
    }

    RelativeChange change(double level) {
        return RelativeChange.of(meanA, difference.mean(), tested, ofRatios, narrowing(level));
    }

    /** The seeds' differences can scatter around 0 although their ratios do not. */
    Interval agreeingDifference(double level) {
        boolean contradicts = narrowing(level) * tested.halfWidth() < Math.abs(tested.mean())
                && difference.halfWidth() >= Math.abs(difference.mean());
        return contradicts ? new Interval(difference.count(), difference.mean(), Double.NaN) : difference;
    }

    /** An infinite value has no distance from the others, but it has a rank among them. */
    static TestedGap ofRanks(Pairing how, double[] a, double[] b) {
        double[] ranks = new NaturalRanking()
                .rank(DoubleStream.concat(Arrays.stream(a), Arrays.stream(b)).toArray());
        double[] ofA = Arrays.copyOf(ranks, a.length);
        double[] ofB = Arrays.copyOfRange(ranks, a.length, ranks.length);
        TestedGap test = of(how, ofA, ofB, new Gaps(ofA, ofB, false), isAlwaysInfinite(a, b) || isAlwaysInfinite(b, a));
        double meanA = Interval.of(a).mean();
        double meanB = Interval.of(b).mean();
        double gap = test.tested.mean();
        double byRanks = gap == 0 ? 0 : gap * Double.POSITIVE_INFINITY;
        Interval difference = new Interval(
                test.difference.count(), Double.isNaN(meanB - meanA) ? byRanks : meanB - meanA, Double.NaN);
        return new TestedGap(meanA, meanB, difference, test.tested, false, test.freedom, test.pValue, test.sameNetwork);
    }

    private static boolean isAlwaysInfinite(double[] values, double[] others) {
        return values.length > 1
                && Arrays.stream(values).allMatch(value -> Double.isInfinite(value) && value == values[0])
                && Arrays.stream(others).noneMatch(Double::isInfinite);
    }

    /**
     * Returns whether each side has one value in all seeds, and the two are too far apart to be the faces of a coin, or
     * neighbouring counts or shares, which repeat by chance.
     */
    static boolean areDistantConstants(double[] a, double[] b) {
        if (!areEqual(a) || !areEqual(b)) {
            return false;
        }
        double less = Math.min(a[0], b[0]);
        double more = Math.max(a[0], b[0]);
        return more - less > 1 + Welch.ROUNDING || (less > 0 && more / less > 2 + Welch.ROUNDING);
    }

    /** @param certain whether a gap cannot be due to chance */
    static TestedGap of(Pairing how, double[] a, double[] b, Gaps gaps, boolean certain) {
        double meanA = Interval.of(a).mean();
        double meanB = Interval.of(b).mean();
        if (how.paired()) {
            Interval difference = Interval.of(new Gaps(a, b, false).bySeed());
            double[] tested = gaps.bySeed();
            double p = certain && tested[0] != 0 ? 0 : pairedP(tested);
            return new TestedGap(meanA, meanB, difference, Interval.of(tested), gaps.ofRatios(), a.length - 1, p, true);
        }
        BiFunction<double[], double[], Welch> unpaired = how.recorded() ? Welch::ofOne : Welch::of;
        Welch welch = unpaired.apply(gaps.a(), gaps.b());
        return new TestedGap(
                meanA,
                meanB,
                unpaired.apply(a, b).difference(),
                welch.difference(),
                gaps.ofRatios(),
                welch.freedom(),
                !how.sameNetwork() ? Double.NaN : certain && meanA != meanB ? 0 : welch.pValue(),
                how.sameNetwork());
    }

    /** Returns the two-sided p-value of a paired t-test, or {@link Welch#chanceOfConstants} if all differences are equal. */
    static double pairedP(double[] differences) {
        if (differences.length < 2) {
            return Double.NaN;
        }
        if (!areEqual(differences)) {
            return new TTest().tTest(0, differences);
        }
        return differences[0] == 0 ? 1 : Welch.chanceOfConstants(differences.length, differences.length);
    }

    /** Returns whether there are several differences, and they are equal apart from rounding. */
    static boolean areEqual(double[] differences) {
        return differences.length > 1
                && Arrays.stream(differences)
                        .allMatch(each -> Math.abs(each - differences[0]) <= Welch.ROUNDING * Math.abs(each));
    }
}
