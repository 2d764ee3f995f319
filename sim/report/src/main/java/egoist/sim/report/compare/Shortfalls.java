package egoist.sim.report.compare;

import egoist.sim.result.ResultColumn;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * Applies a ranking's rule on shortfalls to the terms of an assertion. A mean that leaves out missing paths or messages
 * may look too good, so this class estimates the worst value that it could have had with them.
 */
final class Shortfalls {
    private final Judge judge;

    Shortfalls(ResultColumn outcome) {
        this.judge = new Judge(outcome, Ranking.LEVEL, 0, (treatment, seeds) -> Pairing.BY_SEED);
    }

    /**
     * Returns the worst mean of a candidate that delivers less than some others; empty if it does not. After a large
     * shortfall, it cannot lead a ranking, and so no mean is too bad.
     */
    Optional<Double> worst(Candidate own, List<Candidate> others) {
        return others.stream()
                .filter(other -> judge.deliversLess(own, other))
                .map(other -> Judge.hasLargeShortfall(own, other)
                        ? Double.NaN
                        : judge.filled(own, other).average())
                .map(mean -> Double.isNaN(mean) ? unbounded(own) : mean)
                .reduce(judge.moreIsBetter(own) ? Math::min : Math::max);
    }

    /**
     * Returns the worst mean of a candidate that is compared only with numbers, which stand for complete results. Under
     * churn, every overlay misses a little, so only a large shortfall counts. The longest remaining path says nothing
     * about an overlay that has fallen apart.
     */
    Optional<Double> worstAlone(Candidate own) {
        double missing = 100 - coveredPercent(own);
        if (missing > Judge.SEVERE_SHORTFALL) {
            return Optional.of(unbounded(own));
        }
        double filled = own.missing()
                .filled(own.values(), missing / 100, own.missing(), judge.moreIsBetter(own))
                .average();
        return Optional.of(filled).filter(mean -> missing > Judge.LARGE_SHORTFALL && !mean.isNaN());
    }

    /** Returns the percentage of the paths or messages that a candidate's mean covers; NaN if it leaves out none. */
    static double coveredPercent(Candidate own) {

        return DoubleStream.of(own.mean(ExtraColumns.DELIVERED), 100 - own.mean(ExtraColumns.LOST))
                .filter(percent -> !Double.isNaN(percent))
                .min()
                .orElse(Double.NaN);
    }

    private double unbounded(Candidate own) {
        return judge.moreIsBetter(own) ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
}
