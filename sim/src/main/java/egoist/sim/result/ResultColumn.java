package egoist.sim.result;

import egoist.sim.game.EpochSample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * A figure of a replication. An entry in {@link #ALL} is all it takes: result files, stored cells, tables, comparisons, assertions,
 * the report and the manual read the list.
 *
 * @param name in assertions, comparisons and the report
 * @param column in {@code runs.csv}
 * @param unit empty for a count, {@code metric} for the unit of the metric
 * @param meaning for the manual
 * @param moreIsBetter whether a larger value is the better one
 * @param form how a value is written
 * @param overSeeds how the seeds of a policy are summed up in {@code summary.csv}
 * @param title in the report
 * @param heading in the table on a terminal; empty to leave it out there
 * @param decimals in that table
 * @param value of a run; NaN where the figure does not apply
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
    /** How a value stands in {@code runs.csv}. */
    public enum Form {
        NUMBER,
        WHOLE,
        /** {@code true} for 1, {@code false} for anything else. */
        FLAG
    }

    /** What {@code summary.csv} holds of the values of all seeds. */
    public enum OverSeeds {
        /** Mean, confidence interval, and the ratio to the reference policy. */
        INTERVAL,
        MEAN,
        /** How many are 0, in a column called by the figure's name. */
        ZEROS,
        NOTHING
    }

    /** The cost that policies are compared by. */
    public static final ResultColumn COST = new ResultColumn(
            "cost",
            "cost_mean",
            "metric",
            "mean over peers of the individual cost, including the penalty for pairs without a path",
            false,
            Form.NUMBER,
            OverSeeds.INTERVAL,
            "cost",
            "",
            2,
            RunSamples::cost);

    public static final ResultColumn REWIRED = new ResultColumn(
            "rewired",
            "rewired_peers_per_epoch",
            "",
            "peers that changed links, per epoch after the warm-up",
            false,
            Form.NUMBER,
            OverSeeds.MEAN,
            "peers rewired / epoch",
            "rewired/epoch",
            1,
            run -> run.changes(EpochSample::rewiredPeers));

    public static final ResultColumn LINKS = new ResultColumn(
            "links",
            "links_changed_per_epoch",
            "",
            "new links per epoch after the warm-up",
            false,
            Form.NUMBER,
            OverSeeds.MEAN,
            "links changed / epoch",
            "links/epoch",
            1,
            run -> run.changes(EpochSample::linksChanged));

    public static final ResultColumn EFFICIENCY = new ResultColumn(
            "efficiency",
            "efficiency_mean",
            "1/ms",
            "mean over ordered pairs of 1/delay, 0 without a path",
            true,
            Form.NUMBER,
            OverSeeds.MEAN,
            "efficiency (1/ms)",
            "",
            0,
            RunSamples::efficiency);

    /** Counts the last sample only; {@link #UNREACHABLE_SHARE} covers the same samples as the cost. */
    public static final ResultColumn UNREACHABLE = new ResultColumn(
            "unreachable",
            "unreachable_pairs",
            "",
            "ordered pairs without a path at the end",
            false,
            Form.WHOLE,
            OverSeeds.MEAN,
            "pairs without a path",
            "unreachable",
            0,
            RunSamples::unreachablePairs);

    public static final ResultColumn BITS = new ResultColumn(
            "bits",
            "control_bits_per_s",
            "bit/s",
            "messages sent per present peer, with any policy running inside Egoist's protocol (mode protocol)",
            false,
            Form.NUMBER,
            OverSeeds.MEAN,
            "control bit/s per peer in Egoist's protocol",
            "",
            0,
            RunSamples::bitsPerSecond);

    public static final ResultColumn UNCONVERGED = new ResultColumn(
            "unconverged",
            "converged",
            "",
            "whether the game converged; the summary counts seeds that did not",
            false,
            Form.FLAG,
            OverSeeds.ZEROS,
            "",
            "",
            0,
            RunSamples::atRest);

    /** The cost without the penalty. It equals {@link #COST} if every pair has a path. */
    public static final ResultColumn PATH_COST = new ResultColumn(
            "path-cost",
            "path_cost_mean",
            "metric",
            "mean over the pairs that have a path, in the same samples as the cost",
            false,
            Form.NUMBER,
            OverSeeds.MEAN,
            "cost of existing paths",
            "",
            2,
            RunSamples::pathCost);

    /** Disconnection, from 0 to 1. */
    public static final ResultColumn UNREACHABLE_SHARE = new ResultColumn(
            "unreachable-share",
            "unreachable_share",
            "",
            "share of ordered pairs without a path, in the same samples as the cost",
            false,
            Form.NUMBER,
            OverSeeds.MEAN,
            "share of pairs without a path",
            "",
            4,
            RunSamples::unreachableShare);

    /** Above 0 whenever the penalty contributes to {@link #COST}. */
    public static final ResultColumn PENALTY_SHARE = new ResultColumn(
            "penalty-share",
            "penalty_share",
            "",
            "share of the cost that is the penalty for pairs without a path",
            false,
            Form.NUMBER,
            OverSeeds.MEAN,
            "",
            "",
            2,
            RunSamples::penaltyShare);

    /** The penalty depends on the network, so it differs between seeds. */
    public static final ResultColumn PENALTY = new ResultColumn(
            "pair-penalty",
            "pair_penalty",
            "metric",
            "cost of one pair without a path",
            false,
            Form.NUMBER,
            OverSeeds.NOTHING,
            "",
            "",
            0,
            RunSamples::penalty);

    /** The budget that a policy really uses. */
    public static final ResultColumn DIRECTED_LINKS = new ResultColumn(
            "directed-links",
            "directed_links",
            "",
            "links of all peers, in the same samples as the cost; a link used both ways counts twice",
            false,
            Form.NUMBER,
            OverSeeds.MEAN,
            "directed links",
            "",
            0,
            RunSamples::directedLinks);

    /** Has a value only for a game that came to rest. */
    public static final ResultColumn REST_EPOCH = new ResultColumn(
            "rest-epoch",
            "rest_epoch",
            "",
            "the epoch from which no peer changed links, if the game converged",
            false,
            Form.WHOLE,
            OverSeeds.NOTHING,
            "",
            "",
            0,
            RunSamples::restEpoch);

    /** Has a value only for a game that cycles. */
    public static final ResultColumn CYCLE_EPOCHS = new ResultColumn(
            "cycle-epochs",
            "cycle_epochs",
            "",
            "the period of a game that repeats itself for ever",
            false,
            Form.WHOLE,
            OverSeeds.NOTHING,
            "",
            "",
            0,
            RunSamples::cycle);

    /** Shows whether it matters that a game did not come to rest. */
    public static final ResultColumn COST_RANGE = new ResultColumn(
            "cost-range",
            "cost_range",
            "",
            "highest minus lowest cost after the warm-up, as a share of the mean",
            false,
            Form.NUMBER,
            OverSeeds.NOTHING,
            "",
            "",
            0,
            RunSamples::costRange);

    /** Every figure, in the order of the files. */
    public static final List<ResultColumn> ALL = List.of(
            COST,
            REWIRED,
            LINKS,
            EFFICIENCY,
            UNREACHABLE,
            BITS,
            new ResultColumn(
                    "epochs",
                    "epochs",
                    "",
                    "epochs played or observed",
                    false,
                    Form.WHOLE,
                    OverSeeds.NOTHING,
                    "",
                    "",
                    0,
                    run -> run.all().size()),
            UNCONVERGED,
            PATH_COST,
            UNREACHABLE_SHARE,
            PENALTY_SHARE,
            PENALTY,
            DIRECTED_LINKS,
            REST_EPOCH,
            CYCLE_EPOCHS,
            COST_RANGE);

    /** The values of a run by figure. */
    public static Map<ResultColumn, Double> of(RunSamples run, List<ResultColumn> columns) {
        Map<ResultColumn, Double> values = new LinkedHashMap<>();
        columns.forEach(column -> values.put(column, column.value.applyAsDouble(run)));
        return values;
    }

    /** Whether runs can be compared by it. */
    public boolean isCompared() {
        return overSeeds == OverSeeds.INTERVAL || overSeeds == OverSeeds.MEAN;
    }

    /** Whether a user's word means this figure: its name or its column, with dashes or underscores. */
    public boolean isCalled(String word) {
        String dashed = word.replace('_', '-');
        return name.equalsIgnoreCase(dashed) || column.replace('_', '-').equalsIgnoreCase(dashed);
    }

    /** Its column in {@code summary.csv}. */
    public String summaryColumn() {
        return overSeeds == OverSeeds.ZEROS ? name : column;
    }

    /** The column of half its 95 % confidence interval in {@code summary.csv}. */
    public String intervalColumn() {
        return name.replace('-', '_') + "_ci95";
    }

    /** As on the command line. */
    @Override
    public String toString() {
        return name;
    }
}
