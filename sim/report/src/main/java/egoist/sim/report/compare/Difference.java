package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.NumberText;
import egoist.sim.report.Treatment;

/**
 * The result of one statistical test, which compares the mean result of an alternative B, such as a neighbour selection
 * policy, with that of a baseline A. It holds both means, their difference, the p-value and the conclusion.
 *
 * @param difference the mean of B - A; its count is the number of pairs, or 0 if the samples are unpaired. It has
 *     no interval if that would include 0 although the test's own interval does not
 * @param tested the same on the scale of the test, which is that of the {@link Gaps}
 * @param pValue adjusted for the number of tests; NaN if no test is possible
 */
public record Difference(
        Treatment treatment,
        double meanA,
        double meanB,
        Interval difference,
        Interval tested,
        RelativeChange change,
        double pValue,
        Verdict verdict) {
    /** How B compares with A. */
    public enum Verdict {
        BETTER("better"),
        WORSE("worse"),
        /** The difference is not significant or within the tolerance, or the better side may deliver much less. */
        SAME("unclear"),
        TOO_FEW("too few seeds"),
        OTHER_NETWORK("on another network"),
        /** B leaves out more of what should be delivered, and its value is not significantly worse. */
        DELIVERS_LESS("delivers less"),
        /** A leaves out more of what should be delivered, and B's value is not significantly better. */
        DELIVERS_MORE("delivers more"),
        /** B has the worst possible value in some seeds and A in none, although B is not significantly worse. */
        NEVER("never"),
        /** B lacks a value for some seeds. The numbers are those of the other seeds. */
        INCOMPLETE("incomplete"),
        /** A lacks a value for some seeds. The numbers are those of the other seeds. */
        REFERENCE_INCOMPLETE("reference incomplete"),
        /** A time is only a lower bound, which leaves the comparison open. */
        CUT_OFF("cut off"),
        /** The setting in which the sides differ has no effect. */
        CANNOT_DIFFER("cannot differ");

        private final String words;

        Verdict(String words) {
            this.words = words;
        }

        /** Returns the verdict as it is printed in tables. */
        @Override
        public String toString() {
            return words;
        }

        /** Returns whether B is significantly worse than A, or leaves out more. */
        boolean isRegression() {
            return this == WORSE || this == DELIVERS_LESS || this == NEVER || this == INCOMPLETE;
        }
    }

    /** Returns whether the values were paired by seed, which requires that A and B ran on the same networks. */
    public boolean paired() {
        return difference.count() > 0;
    }

    /** Returns the difference divided by the magnitude of A's mean; NaN if that mean is 0. */
    public double relative() {
        return change.value();
    }

    /** Formats the change in per cent with its interval. */
    public String changeText() {
        return change.text();
    }

    public String pText() {
        return pValue < 0.0005 ? "<0.001" : NumberText.fixed(pValue, 3);
    }
}
