package egoist.sim.report.compare;

import egoist.protocol.annotation.Internal;
import egoist.sim.report.Interval;
import egoist.sim.report.compare.internal.Answer;
import egoist.sim.report.compare.internal.Changes;
import egoist.sim.report.compare.internal.Difference;
import egoist.sim.report.compare.internal.ModeChoice;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.internal.Note;
import egoist.sim.result.internal.Question;
import egoist.sim.scenario.Mode;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Compares run B with run A, or the values B of any axis of a run with one value A. For each treatment (a policy in a setting)
 * on both sides, the differences B - A are paired by seed and tested with a t-test. The p-values are adjusted by
 * Holm's method for the number of treatments.
 *
 * <p>If the seeds of the two runs generated different instances of a network, the means are compared by Welch's t-test
 * instead. Runs on different network models or data get no verdict.
 *
 * @param onlyA treatments that only A has
 * @param onlyB treatments that only B has
 * @param sameSeed whether both runs have the same scenario seed
 * @hidden
 */
@Internal
public record Comparison(
        ResultColumn quantity, List<Row> rows, List<Treatment> onlyA, List<Treatment> onlyB, boolean sameSeed) {

    /**
     * How B compares with A.
     *
     * @hidden
     */
    @Internal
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
    }

    /**
     * The comparison of one treatment (a policy in a setting) between the sides A and B.
     *
     * @param difference mean of B - A; its count is the number of pairs, or 0 if the samples are unpaired
     * @param relative the difference divided by the magnitude of A's mean; NaN if that mean is 0
     * @param pValue p-value for the hypothesis of no difference, adjusted for the number of rows; NaN if no test is
     *     possible
     * @hidden
     */
    @Internal
    public record Row(
            Treatment treatment,
            double meanA,
            double meanB,
            Interval difference,
            double relative,
            double pValue,
            Verdict verdict) {
        /**
         * Returns whether the values were paired by seed, which requires that A and B ran on the same network
         * instances.
         */
        public boolean paired() {
            return difference.count() > 0;
        }
    }

    /**
     * Compares two runs.
     *
     * @param level significance level for the adjusted p-values, from 0 to 1
     * @param tolerance differences up to this share of A's mean do not count; at least 0
     */
    public static Comparison of(ResultFolder a, ResultFolder b, ResultColumn quantity, double level, double tolerance) {
        return of(quantity, () -> Answer.between(a, b, question(a, quantity, Question.POLICY, ""), level, tolerance));
    }

    /** Returns notes on which modes {@link #of} compares for two runs, and on settings that make them hard to compare. */
    public static List<String> notes(ResultFolder a, ResultFolder b) {
        return Note.texts(ModeChoice.notes(a, b));
    }

    /** Compares each policy in the other modes of a run (B) with the same policy in one mode (A). */
    public static Comparison ofModes(
            ResultFolder run, String against, ResultColumn quantity, double level, double tolerance) {
        return of(
                quantity,
                () -> Answer.ofDifferences(run, question(run, quantity, Mode.KEY, against), level, tolerance));
    }

    /**
     * Compares two groups of one run under each policy and setting in which both have peers.
     *
     * @param a the run as {@link ResultFolder#ofGroup} returns it for the first group
     */
    public static Comparison ofGroups(
            ResultFolder a, ResultFolder b, ResultColumn quantity, double level, double tolerance) {
        return of(
                quantity,
                () -> Answer.ofDifferences(b, question(b, quantity, Question.GROUP, a.group()), level, tolerance));
    }

    /**
     * Compares each policy of a run (B) with one reference policy (A) in the same setting.
     *
     * @param against label of the reference policy
     * @throws IllegalArgumentException if the run has no such policy; the message lists those that it has
     */
    public static Comparison within(
            ResultFolder run, String against, ResultColumn quantity, double level, double tolerance) {
        return of(
                quantity,
                true,
                () -> Answer.ofDifferences(run, question(run, quantity, Question.POLICY, against), level, tolerance));
    }

    /**
     * Compares treatments of one run (B), each with another (A).
     *
     * @param values the value of each seed
     * @param references for each treatment to test, the one that it is compared with
     */
    public static Comparison paired(
            Map<Treatment, Map<Integer, Double>> values,
            Map<Treatment, Treatment> references,
            ResultColumn quantity,
            double level,
            double tolerance) {
        return of(quantity, Changes.paired(values, references, quantity, level, tolerance));
    }

    static Comparison of(ResultColumn quantity, Changes changes) {
        List<Row> rows = changes.rows().stream()
                .map(row -> new Row(
                        row.treatment(),
                        row.meanA(),
                        row.meanB(),
                        row.difference(),
                        row.relative(),
                        row.pValue(),
                        Verdict.valueOf(row.verdict().name())))
                .toList();
        return new Comparison(quantity, rows, changes.onlyA(), changes.onlyB(), changes.sameSeed());
    }

    private static Question question(ResultFolder run, ResultColumn quantity, String among, String against) {
        return new Question(quantity.name(), among, against, run.group(), "", quantity.moreIsBetter());
    }

    /** Returns the tests of an answer. There are none if the quantity has no value, or a mode or group does not exist. */
    private static Comparison of(ResultColumn quantity, Supplier<Answer> answer) {
        return of(quantity, false, answer);
    }

    /** @param amongPolicies whether the reference is a policy, which must exist */
    private static Comparison of(ResultColumn quantity, boolean amongPolicies, Supplier<Answer> answer) {
        try {
            return of(quantity, answer.get().differences());
        } catch (Question.InvalidException e) {
            if (amongPolicies && e.key().equals("against")) {
                throw e;
            }
            return new Comparison(quantity, List.of(), List.of(), List.of(), true);
        }
    }

    /**
     * Returns whether side B is better than side A in any row, ignoring policies that link to all peers. In a
     * comparison within one run, true means that some policy beats the reference policy.
     */
    public boolean outdone() {
        return rows.stream()
                .anyMatch(row -> row.verdict == Verdict.BETTER
                        && !Treatment.isMesh(row.treatment().policy()));
    }

    /** Returns whether side B is significantly worse than side A, or leaves out more, for any policy in any setting. */
    public boolean regressed() {
        return rows.stream()
                .anyMatch(row -> Difference.Verdict.valueOf(row.verdict.name()).isRegression());
    }
}
