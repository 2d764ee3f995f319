package egoist.sim.result;

import egoist.protocol.annotation.Internal;
import egoist.sim.game.EpochSample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Declares one standard result that every simulation reports, such as the mean path cost. Each result is a column of
 * {@code runs.csv}. The result files, checkpoints, tables, assertions, HTML report and manual all take their columns
 * from {@link #ALL}. A new result therefore needs only an entry in that list, and a line in {@code outcomes.txt} that
 * gives its unit and says whether more is better.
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

    /** The cost that policies are compared by. */
    public static final ResultColumn COST = figure("cost", "cost_mean")
            .meaning("mean cost of the paths; a pair without a path costs the penalty, or is left out if there is none")
            .overSeeds(OverSeeds.INTERVAL)
            .title("cost")
            .decimals(2)
            .build(RunSamples::cost);

    public static final ResultColumn REWIRED = figure("rewired", "rewired_peers_per_epoch")
            .meaning("peers that opened a link, each counted once per epoch from the end of the warm-up")
            .title("peers rewired / epoch")
            .heading("rewired/epoch")
            .decimals(1)
            .build(run -> run.changes(EpochSample::rewiredPeers));

    public static final ResultColumn LINKS = figure("links", "links_changed_per_epoch")
            .meaning("new links per epoch after the warm-up")
            .title("links changed / epoch")
            .heading("links/epoch")
            .decimals(1)
            .build(run -> run.changes(EpochSample::linksChanged));

    public static final ResultColumn EFFICIENCY = figure("efficiency", "efficiency_mean")
            .meaning("mean over ordered pairs of 1/delay, 0 without a path")
            .title("efficiency (1/ms)")
            .build(RunSamples::efficiency);

    /**
     * The number of ordered pairs of peers without a path in the last sample of a run. In contrast,
     * {@link #UNREACHABLE_SHARE} covers all samples over which the cost is averaged.
     */
    public static final ResultColumn UNREACHABLE = figure("unreachable", "unreachable_pairs")
            .meaning("ordered pairs without a path at the end")
            .form(Form.WHOLE)
            .title("pairs without a path")
            .heading("unreachable")
            .build(RunSamples::unreachablePairs);

    public static final ResultColumn BITS = figure("bits", "control_bits_per_s")
            .meaning("messages sent per present peer, with any policy running inside Egoist's protocol (mode protocol)")
            .title("control bit/s per peer in Egoist's protocol")
            .build(RunSamples::bitsPerSecond);

    public static final ResultColumn UNCONVERGED = figure("unconverged", "converged")
            .meaning("whether the simulation converged, in mode game; the summary counts seeds that did not")
            .form(Form.FLAG)
            .overSeeds(OverSeeds.ZEROS)
            .build(RunSamples::atRest);

    /**
     * The mean cost without the penalty for pairs of peers that have no path. This value equals {@link #COST} if every
     * pair has a path, or if there is no penalty.
     */
    public static final ResultColumn PATH_COST = figure("path-cost", "path_cost_mean")
            .meaning("mean over the pairs that have a path, in the measured samples")
            .title("cost of existing paths")
            .decimals(2)
            .build(RunSamples::pathCost);

    /** The share of ordered pairs without a path, from 0 to 1. */
    public static final ResultColumn UNREACHABLE_SHARE = figure("unreachable-share", "unreachable_share")
            .meaning("share of ordered pairs without a path, averaged over the measured time")
            .title("share of pairs without a path")
            .decimals(4)
            .build(RunSamples::unreachableShare);

    /** The share of {@link #COST} that is penalty for pairs without a path. */
    public static final ResultColumn PENALTY_SHARE = figure("penalty-share", "penalty_share")
            .meaning("share of the cost that is the penalty for pairs without a path")
            .decimals(2)
            .build(RunSamples::penaltyShare);

    /** The penalty for one pair without a path. It depends on the network, so it differs between seeds. */
    public static final ResultColumn PENALTY = figure("pair-penalty", "pair_penalty")
            .meaning("cost of one pair without a path; empty if the cost leaves such pairs out")
            .overSeeds(OverSeeds.NOTHING)
            .build(RunSamples::penalty);

    /**
     * The number of directed links in the overlay that a policy has built, which can differ from the k links per peer
     * that were requested.
     */
    public static final ResultColumn DIRECTED_LINKS = figure("directed-links", "directed_links")
            .meaning("links of all peers, in the measured samples; a link used both ways counts twice")
            .title("directed links")
            .build(RunSamples::directedLinks);

    /** The epoch in which a simulation in mode {@code game} converged; NaN if it did not. */
    public static final ResultColumn REST_EPOCH = figure("rest-epoch", "rest_epoch")
            .meaning("the epoch from which no peer changed links, if a simulation in mode game converged")
            .form(Form.WHOLE)
            .overSeeds(OverSeeds.NOTHING)
            .build(RunSamples::restEpoch);

    /**
     * The number of epochs after which the links repeat, if a simulation in mode {@code game} cycles instead of
     * converging; NaN otherwise.
     */
    public static final ResultColumn CYCLE_EPOCHS = figure("cycle-epochs", "cycle_epochs")
            .meaning("the period of a simulation in mode game that repeats itself for ever")
            .form(Form.WHOLE)
            .overSeeds(OverSeeds.NOTHING)
            .build(RunSamples::cycle);

    /**
     * The highest minus the lowest cost after the warm-up, as a share of the mean cost. A small value shows that the
     * cost is stable even if the links never converge.
     */
    public static final ResultColumn COST_RANGE = figure("cost-range", "cost_range")
            .meaning("highest minus lowest cost after the warm-up, as a share of the mean")
            .overSeeds(OverSeeds.NOTHING)
            .build(RunSamples::costRange);

    /** All standard results, in the order of their columns in the result files. */
    public static final List<ResultColumn> ALL = List.of(
            COST,
            REWIRED,
            LINKS,
            EFFICIENCY,
            UNREACHABLE,
            BITS,
            figure("epochs", "epochs")
                    .meaning("epochs in mode game, or samples in another mode")
                    .form(Form.WHOLE)
                    .overSeeds(OverSeeds.NOTHING)
                    .build(run -> run.all().size()),
            UNCONVERGED,
            PATH_COST,
            UNREACHABLE_SHARE,
            PENALTY_SHARE,
            PENALTY,
            DIRECTED_LINKS,
            REST_EPOCH,
            CYCLE_EPOCHS,
            COST_RANGE);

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

    private static Builder figure(String name, String column) {
        return new Builder(name, column);
    }

    /** Every result is looked up by its column, so hashing all components would slow down large studies. */
    @Override
    public int hashCode() {
        return column.hashCode();
    }

    /** Builds a column. By default it holds a number that is averaged over the seeds, and that no table shows. */
    private static final class Builder {
        private final String name;
        private final String column;
        private String meaning = "";
        private Form form = Form.NUMBER;
        private OverSeeds overSeeds = OverSeeds.MEAN;
        private String title = "";
        private String heading = "";
        private int decimals;

        Builder(String name, String column) {
            this.name = name;
            this.column = column;
        }

        Builder meaning(String meaning) {
            this.meaning = meaning;
            return this;
        }

        Builder form(Form form) {
            this.form = form;
            return this;
        }

        Builder overSeeds(OverSeeds overSeeds) {
            this.overSeeds = overSeeds;
            return this;
        }

        Builder title(String title) {
            this.title = title;
            return this;
        }

        Builder heading(String heading) {
            this.heading = heading;
            return this;
        }

        Builder decimals(int decimals) {
            this.decimals = decimals;
            return this;
        }

        /** Returns the column, with the unit and the direction that {@code outcomes.txt} declares. */
        ResultColumn build(ToDoubleFunction<RunSamples> value) {
            Optional<DeclaredOutcome> declared = DeclaredOutcome.find(name);
            String unit = declared.map(DeclaredOutcome::unit).orElse("");
            boolean moreIsBetter =
                    declared.filter(DeclaredOutcome::moreIsBetter).isPresent();
            return new ResultColumn(
                    name, column, unit, meaning, moreIsBetter, form, overSeeds, title, heading, decimals, value);
        }
    }
}
