package egoist.sim.result;

import egoist.protocol.annotation.Internal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Describes one standard result that every simulation reports, such as the mean path cost. Each result is a column of
 * {@code runs.csv}. The result files, checkpoints, tables, assertions, HTML report and manual all take their columns
 * from {@link #ALL}. A new result therefore needs only an entry in {@code StandardResults}.
 *
 * @param name its name in assertions, comparisons and the report
 * @param column its column in {@code runs.csv}
 * @param unit empty for a count, {@code metric} for the unit of the metric
 * @param meaning its description in the manual
 * @param moreIsBetter whether a larger value is better
 * @param form the format of a value
 * @param overSeeds how {@code summary.csv} aggregates the seeds
 * @param title its title in the report
 * @param heading its heading in the terminal table; empty to omit it there
 * @param decimals the number of decimals in that table
 * @param value computes the result from a simulation's samples; NaN if it does not apply
 */
public record ResultColumn(
        String name,
        String column,
        String unit,
        String meaning,
        boolean moreIsBetter,
        Form form,
        OverSeeds overSeeds,
        String title,
        String heading,
        int decimals,
        ToDoubleFunction<RunSamples> value) {
    /** The format of a value in {@code runs.csv}. */
    public enum Form {
        NUMBER,
        WHOLE,
        /** Written as {@code true} for 1 and {@code false} for anything else. */
        FLAG
    }

    /** How {@code summary.csv} aggregates a result over the seeds. */
    public enum OverSeeds {
        /**
         * The summary gives the result's mean over the seeds, its confidence interval, and its ratio to the reference
         * policy.
         */
        INTERVAL,
        MEAN,
        /**
         * The summary counts the seeds for which the result is 0 (false), such as the seeds whose simulation did not
         * converge. The column of that count has the result's name.
         */
        ZEROS,
        NOTHING
    }

    /** All standard results, in the order of their columns in the result files. */
    public static final List<ResultColumn> ALL = StandardResults.columns();

    /** The cost that policies are compared by. */
    public static final ResultColumn COST = named("cost");

    public static final ResultColumn REWIRED = named("rewired");

    public static final ResultColumn LINKS = named("links");

    public static final ResultColumn EFFICIENCY = named("efficiency");

    /**
     * The number of ordered pairs of peers without a path in the last sample of a run. In contrast,
     * {@link #UNREACHABLE_SHARE} covers all samples over which the cost is averaged.
     */
    public static final ResultColumn UNREACHABLE = named("unreachable");

    public static final ResultColumn BITS = named("bits");

    public static final ResultColumn UNCONVERGED = named("unconverged");

    /**
     * The mean cost without the penalty for pairs of peers that have no path. This value equals {@link #COST} if every
     * pair has a path, or if there is no penalty.
     */
    public static final ResultColumn PATH_COST = named("path-cost");

    /** The share of ordered pairs without a path, from 0 to 1. */
    public static final ResultColumn UNREACHABLE_SHARE = named("unreachable-share");

    /** The share of {@link #COST} that is penalty for pairs without a path. */
    public static final ResultColumn PENALTY_SHARE = named("penalty-share");

    /** The penalty for one pair without a path. It depends on the network, so it differs between seeds. */
    public static final ResultColumn PENALTY = named("pair-penalty");

    /**
     * The number of directed links in the overlay that a policy has built, which can differ from the k links per peer
     * that were requested.
     */
    public static final ResultColumn DIRECTED_LINKS = named("directed-links");

    /** The epoch in which a simulation in mode {@code game} converged; NaN if it did not. */
    public static final ResultColumn REST_EPOCH = named("rest-epoch");

    /**
     * The number of epochs after which the links repeat, if a simulation in mode {@code game} cycles instead of
     * converging; NaN otherwise.
     */
    public static final ResultColumn CYCLE_EPOCHS = named("cycle-epochs");

    /**
     * The highest minus the lowest cost after the warm-up, as a share of the mean cost. A small value shows that the
     * cost is stable even if the links never converge.
     */
    public static final ResultColumn COST_RANGE = named("cost-range");

    /**
     * Returns whether a simulation's cost covers only the paths that exist, given its results. The first releases had a
     * penalty, but recorded neither its size nor its share.
     *
     * @hidden
     */
    @Internal
    public static boolean lacksPenalty(ToDoubleFunction<ResultColumn> results) {
        return Double.isNaN(results.applyAsDouble(PENALTY)) && results.applyAsDouble(PENALTY_SHARE) == 0;
    }

    /** Computes the given results of a run. */
    public static Map<ResultColumn, Double> of(RunSamples run, List<ResultColumn> columns) {
        Map<ResultColumn, Double> values = new LinkedHashMap<>();
        columns.forEach(column -> values.put(column, column.value.applyAsDouble(run)));
        return values;
    }

    /**
     * Returns whether the command {@code compare} can compare runs by this result, which requires that the result is
     * averaged over the seeds.
     */
    public boolean isCompared() {
        return overSeeds == OverSeeds.INTERVAL || overSeeds == OverSeeds.MEAN;
    }

    /**
     * Returns whether {@code word} is this result's name or column, ignoring case and treating dashes as underscores.
     */
    public boolean isCalled(String word) {
        String dashed = word.replace('_', '-');
        return name.equalsIgnoreCase(dashed) || column.replace('_', '-').equalsIgnoreCase(dashed);
    }

    /** Returns the result's column in {@code summary.csv}. */
    public String summaryColumn() {
        return overSeeds == OverSeeds.ZEROS ? name : column;
    }

    /** Returns the column of {@code summary.csv} with the half width of the result's 95 % confidence interval. */
    public String intervalColumn() {
        return name.replace('-', '_') + "_ci95";
    }

    /** Returns the name as written on the command line. */
    @Override
    public String toString() {
        return name;
    }

    private static ResultColumn named(String name) {
        return ALL.stream().filter(column -> column.name.equals(name)).findAny().orElseThrow();
    }

    /** Every result is looked up by its column, so hashing all components would slow down large studies. */
    @Override
    public int hashCode() {
        return column.hashCode();
    }
}
