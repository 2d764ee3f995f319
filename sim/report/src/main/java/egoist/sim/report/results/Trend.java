package egoist.sim.report.results;

import egoist.sim.measure.Settling;
import egoist.sim.report.SeedValues;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import java.util.Map;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Describes whether a result, such as the path cost, was still changing when its simulations ended. If it was, a
 * ranking of the compared policies warns that longer simulations could give a different order. Each simulation samples
 * the result over time. To detect a steady change, this class divides the later samples into a few consecutive blocks,
 * and applies the Mann-Kendall trend test to the blocks' means.
 *
 * @param figure the result that is described
 * @param change how much the result would change at its final pace if the simulations were twice as long; 0 if it has
 *     settled or only fluctuates
 * @param measured the samples that the result's mean covers
 * @param cutShort whether a simulation in mode {@code game} has too few epochs to show a trend, and its links still
 *     changed in the last one
 */
public record Trend(ResultColumn figure, double change, Series measured, RunPeriod period, boolean cutShort) {
    public static final Trend NONE =
            new Trend(ResultColumn.COST, 0, Series.NONE, new RunPeriod(false, 0, 0, 0, 1, false), false);

    /** The least Mann-Kendall score, in standard deviations. It would mean a level of 1 % if the blocks were independent. */
    private static final double MIN_Z = 2.58;

    /** The least value of Kendall's tau, at which four in five pairs of blocks follow the trend. */
    private static final double MIN_TAU = 0.6;

    /**
     * In mode {@code game}, a change by this share without any step back needs no significance, which one short
     * simulation could never reach.
     */
    private static final double STEEP_CHANGE = 0.05;

    /**
     * Returns whether the result still moves at the end, or has shifted while it was measured although no fault
     * explains that.
     */
    public boolean isUnsettled() {
        return cutShort || change != 0 || (!period.hasFault() && measured.isShifted());
    }

    /** Returns whether the samples stand for the given values. Those of a record do, although its mean covers all calls. */
    public boolean describes(SeedValues values) {
        return Outcomes.figure(figure.name()).isEmpty() || measured.hasMeans(values);
    }

    /** Returns whether the seeds are too few for a test. */
    public boolean isHeuristic() {
        return measured.bySeed().size() < Series.TESTED_SEEDS;
    }

    /**
     * Returns the steady change of the end of a run, continued for some more samples; 0 if there is none. Each seed's
     * samples are cut into a few blocks, whose means must move in one direction. A change also counts without passing
     * the Mann-Kendall test if it is steep in mode {@code game}, or if single seeds show it and move the mean of all
     * seeds.
     *
     * @param end at least {@link Settling#MIN_BLOCKS} samples for each seed
     */
    static double change(Series end, double further, boolean inGame) {
        double level = Math.abs(end.each(StatUtils::mean).average());
        // A result that has never been negative is taken to stop at 0.
        boolean hasFloor = end.bySeed().values().stream().allMatch(samples -> StatUtils.min(samples) >= 0);
        double continued = further * end.each(Settling::pace).average();
        double change = hasFloor ? Math.max(-end.late().average(), continued) : continued;
        SeedValues scores = end.each(samples -> Math.signum(change) * score(Settling.blocks(samples)));
        SeedValues counts = end.each(samples -> Settling.blocks(samples).length);
        double pairs = counts.map(n -> n * (n - 1) / 2).average();
        double variance = counts.map(n -> n * (n - 1) * (2 * n + 5) / 18).average()
                / end.bySeed().size();
        SeedValues moved = end.each(Trend::movement);
        // A series with memory often drifts one way for a while, but not far, and not alike in all seeds.
        boolean far = Math.abs(moved.average()) > end.noise();
        boolean clear =
                (end.bySeed().size() >= Series.TESTED_SEEDS && Series.isSignificant(scores, Series.STRICT_LEVEL))
                        || (scores.average() >= MIN_Z * Math.sqrt(variance)
                                && (far || Series.isSignificant(moved, Series.LEVEL)));
        boolean steady = clear && scores.average() >= MIN_TAU * pairs;
        boolean steep = inGame && scores.average() == pairs && Math.abs(change) >= STEEP_CHANGE * level;
        // Seeds that have settled must not outvote those that move the mean.
        boolean inSomeSeeds = far
                && end.bySeed().size() > 1
                && end.bySeed().values().stream()
                        .anyMatch(samples -> change * change(new Series(Map.of(0, samples)), further, inGame) > 0);
        return Math.abs(change) >= Settling.MIN_CHANGE * level && (steady || steep || inSomeSeeds) ? change : 0;
    }

    private static double movement(double[] samples) {
        double[] blocks = Settling.blocks(samples);
        return blocks[blocks.length - 1] - blocks[0];
    }

    /** Returns the number of rising pairs of values minus that of falling ones. */
    private static double score(double[] values) {
        double score = 0;
        for (int later = 1; later < values.length; later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                score += Math.signum(values[later] - values[earlier]);
            }
        }
        return score;
    }
}
