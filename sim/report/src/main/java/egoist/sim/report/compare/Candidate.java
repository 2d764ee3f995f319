package egoist.sim.report.compare;

import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.report.results.Trend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One of the alternatives that a ranking compares, such as one neighbour selection policy, with all the data needed to
 * judge it. These data are its result for each random seed, and the facts that could make that result misleading, such
 * as undelivered messages or missing paths.
 *
 * @param treatment its parameters, including the application, class of messages, group and result folder if these vary
 * @param planned the seeds that its run should have
 * @param beside the values that must be shown beside the result, for the columns that apply
 * @param missing what the deliveries or paths that its result omits count as
 * @param cutOff whether a deadline or the end of the run makes the result a lower bound
 * @param noEffect why the compared parameter has no effect here; empty if it may have one. Candidates with the same
 *     reason cannot differ
 * @param curve the mean time until each percentage of the receivers has a message, as far as it was measured
 */
public record Candidate(
        Treatment treatment,
        SeedValues values,
        Set<Integer> planned,
        Map<ExtraColumns, SeedValues> beside,
        WorstCaseEstimate missing,
        boolean cutOff,
        String noEffect,
        Map<Double, Double> curve,
        Paths paths,
        MessageAdvice advice) {
    /**
     * The paths of the overlay, which matter whatever the outcome is.
     *
     * @param cost the mean cost of those that exist
     * @param ringShare the share of the links that the ring takes; 0 or NaN if it takes none
     */
    public record Paths(double cost, double missingPercent, Trend trend, double ringShare) {
        static final Paths UNKNOWN = new Paths(Double.NaN, Double.NaN, Trend.NONE, 0);
    }

    /** Returns the mean of a further column, or NaN if it does not apply. */
    public double mean(ExtraColumns column) {
        return of(column).average();
    }

    SeedValues of(ExtraColumns column) {
        return beside.getOrDefault(column, SeedValues.NONE);
    }

    /** Returns the deadline of its messages; 0 if it is unknown. */
    double deadlineMillis() {
        return advice.deadlineMicros() / 1e3;
    }

    /** Returns the values in which lost messages count with their deadline, as they do in a time that is cut off. */
    SeedValues countingLost() {
        return cutOff || !beside.containsKey(ExtraColumns.LOST)
                ? values
                : values.with(of(ExtraColumns.LOST), (mean, lost) -> mean + lost / 100 * (deadlineMillis() - mean));
    }

    /** Returns whether any seed ended before the overlay had recovered from a fault. */
    boolean staysSplit() {
        return mean(ExtraColumns.UNRECOVERED) > 0;
    }

    /** Describes a mean that is infinite, such as {@code infinite in 2 of 3}; empty for any other. */
    public Optional<String> infiniteText() {
        int infinite = values.infinite();
        int seeds = values.bySeed().size();
        return Optional.of((values.average() < 0 ? "-" : "") + "infinite"
                        + (infinite < seeds ? " in " + infinite + " of " + seeds : ""))
                .filter(text -> infinite > 0 && values.isComplete());
    }

    /** Formats the mean of a further column, and marks it if it is only a lower bound. */
    String text(ExtraColumns column) {
        return (column == ExtraColumns.RECOVERY && staysSplit() ? "over " : "") + column.text(mean(column));
    }

    Candidate at(Treatment other) {
        return new Candidate(other, values, planned, beside, missing, cutOff, noEffect, curve, paths, advice);
    }

    /**
     * Returns a copy in which a seed counts as missing if another candidate has it, and this candidate's run should
     * have it too.
     */
    Candidate among(Set<Integer> seedsOfAlternatives) {
        SeedValues required = values.requiring(seedsOfAlternatives.stream().filter(planned::contains));
        return new Candidate(treatment, required, planned, beside, missing, cutOff, noEffect, curve, paths, advice);
    }

    /** Returns a copy with only the given seeds. */
    Candidate only(List<Integer> seeds) {
        Map<ExtraColumns, SeedValues> fewer = new HashMap<>(beside);
        fewer.replaceAll((column, all) -> SeedValues.of(seeds, Integer::intValue, all::at));
        return new Candidate(
                treatment,
                SeedValues.of(seeds, Integer::intValue, values::at),
                planned,
                fewer,
                missing,
                cutOff,
                noEffect,
                curve,
                paths,
                advice);
    }

    /** Returns a copy whose pairs without a path count as not delivered, as they must beside a run with a small penalty. */
    Candidate countingMissingPaths() {
        Map<ExtraColumns, SeedValues> more = new HashMap<>(beside);
        more.putIfAbsent(ExtraColumns.DELIVERED, of(ExtraColumns.NO_PATH).map(share -> 100 - share));
        return new Candidate(treatment, values, planned, more, missing, cutOff, noEffect, curve, paths, advice);
    }

    boolean cannotDifferFrom(Candidate other) {
        return !noEffect.isEmpty() && noEffect.equals(other.noEffect);
    }
}
