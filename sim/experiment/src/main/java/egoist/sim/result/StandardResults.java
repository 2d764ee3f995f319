package egoist.sim.result;

import egoist.sim.game.EpochSample;
import egoist.sim.result.ResultColumn.Form;
import egoist.sim.result.ResultColumn.OverSeeds;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/**
 * Declares the results that every simulation reports, such as the mean path cost. One entry yields both a result's
 * {@link ResultColumn} and its {@link DeclaredOutcome}, and those two types explain its parts.
 */
final class StandardResults {
    private StandardResults() {}

    /** Returns the results in the order of their columns in the result files. */
    private static List<Entry> entries() {
        return List.of(
                new Entry("cost", "cost_mean")
                        .comparedAs("cost", "metric")
                        .unit("metric")
                        .meaning(
                                "mean cost of the paths; a pair without a path costs the penalty, or is left out if there is none")
                        .overSeeds(OverSeeds.INTERVAL)
                        .title("cost")
                        .decimals(2)
                        .value(RunSamples::cost),
                new Entry("rewired", "rewired_peers_per_epoch")
                        .comparedAs("number of peers that rewire in an epoch", "less")
                        .meaning("peers that opened a link, each counted once per epoch from the end of the warm-up")
                        .title("peers rewired / epoch")
                        .heading("rewired/epoch")
                        .decimals(1)
                        .value(run -> run.changes(EpochSample::rewiredPeers)),
                new Entry("links", "links_changed_per_epoch")
                        .comparedAs("number of links changed in an epoch", "less")
                        .meaning("new links per epoch after the warm-up")
                        .title("links changed / epoch")
                        .heading("links/epoch")
                        .decimals(1)
                        .value(run -> run.changes(EpochSample::linksChanged)),
                new Entry("efficiency", "efficiency_mean")
                        .comparedAs("efficiency", "more")
                        .unit("1/ms")
                        .meaning("mean over ordered pairs of 1/delay, 0 without a path")
                        .title("efficiency (1/ms)")
                        .value(RunSamples::efficiency),
                new Entry("unreachable", "unreachable_pairs")
                        .comparedAs("number of pairs without a path", "less")
                        .meaning("ordered pairs without a path at the end")
                        .form(Form.WHOLE)
                        .title("pairs without a path")
                        .heading("unreachable")
                        .value(RunSamples::unreachablePairs),
                new Entry("bits", "control_bits_per_s")
                        .comparedAs("control traffic of a peer", "less")
                        .unit("bit/s")
                        .source("protocol figure")
                        .meaning(
                                "messages sent per present peer, with any policy running inside Egoist's protocol (mode protocol)")
                        .title("control bit/s per peer in Egoist's protocol")
                        .value(RunSamples::bitsPerSecond),
                new Entry("epochs", "epochs")
                        .comparedAs("number of epochs", "less")
                        .meaning("epochs in mode game, or samples in another mode")
                        .form(Form.WHOLE)
                        .overSeeds(OverSeeds.NOTHING)
                        .value(run -> run.all().size()),
                new Entry("unconverged", "converged")
                        .comparedAs("share of simulations that converged", "more")
                        .source("game figure")
                        .meaning(
                                "whether the simulation converged, in mode game; the summary counts seeds that did not")
                        .form(Form.FLAG)
                        .overSeeds(OverSeeds.ZEROS)
                        .value(RunSamples::atRest),
                new Entry("path-cost", "path_cost_mean")
                        .comparedAs("cost of existing paths", "metric")
                        .unit("metric")
                        .leavesOut("unreachable-share", "path-cost:max")
                        .meaning("mean over the pairs that have a path, in the measured samples")
                        .title("cost of existing paths")
                        .decimals(2)
                        .value(RunSamples::pathCost),
                new Entry("unreachable-share", "unreachable_share")
                        .comparedAs("share of pairs without a path", "less")
                        .meaning("share of ordered pairs without a path, averaged over the measured time")
                        .title("share of pairs without a path")
                        .decimals(4)
                        .value(RunSamples::unreachableShare),
                new Entry("penalty-share", "penalty_share")
                        .comparedAs("penalty's share of the cost", "less")
                        .meaning("share of the cost that is the penalty for pairs without a path")
                        .decimals(2)
                        .value(RunSamples::penaltyShare),
                new Entry("pair-penalty", "pair_penalty")
                        .comparedAs("penalty for a pair without a path", "less")
                        .unit("metric")
                        .meaning("cost of one pair without a path; empty if the cost leaves such pairs out")
                        .overSeeds(OverSeeds.NOTHING)
                        .value(RunSamples::penalty),
                new Entry("directed-links", "directed_links")
                        .comparedAs("number of directed links", "less")
                        .meaning("links of all peers, in the measured samples; a link used both ways counts twice")
                        .title("directed links")
                        .value(RunSamples::directedLinks),
                new Entry("rest-epoch", "rest_epoch")
                        .comparedAs("epoch in which the simulation converged", "less")
                        .source("game figure")
                        .meaning("the epoch from which no peer changed links, if a simulation in mode game converged")
                        .form(Form.WHOLE)
                        .overSeeds(OverSeeds.NOTHING)
                        .value(RunSamples::restEpoch),
                new Entry("cycle-epochs", "cycle_epochs")
                        .comparedAs("period of the simulation's cycle", "less")
                        .source("game figure")
                        .meaning("the period of a simulation in mode game that repeats itself for ever")
                        .form(Form.WHOLE)
                        .overSeeds(OverSeeds.NOTHING)
                        .value(RunSamples::cycle),
                new Entry("cost-range", "cost_range")
                        .comparedAs("relative range of the cost", "less")
                        .meaning("highest minus lowest cost after the warm-up, as a share of the mean")
                        .overSeeds(OverSeeds.NOTHING)
                        .value(RunSamples::costRange));
    }

    static List<ResultColumn> columns() {
        return entries().stream().map(Entry::asColumn).toList();
    }

    static List<DeclaredOutcome> outcomes() {
        return entries().stream().map(Entry::asOutcome).toList();
    }

    /** Declares one result. By default it holds a number that is averaged over the seeds, and that no table shows. */
    private static final class Entry {
        private final String name;
        private final String column;
        private String meaning = "";
        private Form form = Form.NUMBER;
        private OverSeeds overSeeds = OverSeeds.MEAN;
        private String title = "";
        private String heading = "";
        private int decimals;
        private String source = "figure";
        private String comparedAs = "";
        private String better = "";
        private String unit = "";
        private String omits = "";
        private String worst = "";
        private ToDoubleFunction<RunSamples> value = run -> Double.NaN;

        Entry(String name, String column) {
            this.name = name;
            this.column = column;
        }

        Entry meaning(String meaning) {
            this.meaning = meaning;
            return this;
        }

        Entry form(Form form) {
            this.form = form;
            return this;
        }

        Entry overSeeds(OverSeeds overSeeds) {
            this.overSeeds = overSeeds;
            return this;
        }

        Entry title(String title) {
            this.title = title;
            return this;
        }

        Entry heading(String heading) {
            this.heading = heading;
            return this;
        }

        Entry decimals(int decimals) {
            this.decimals = decimals;
            return this;
        }

        /** Sets the title in comparisons, and what is better: {@code more}, {@code less}, or as the {@code metric} says. */
        Entry comparedAs(String comparedAs, String better) {
            this.comparedAs = comparedAs;
            this.better = better;
            return this;
        }

        Entry unit(String unit) {
            this.unit = unit;
            return this;
        }

        Entry leavesOut(String omits, String worst) {
            this.omits = omits;
            this.worst = worst;
            return this;
        }

        Entry source(String source) {
            this.source = source;
            return this;
        }

        Entry value(ToDoubleFunction<RunSamples> value) {
            this.value = value;
            return this;
        }

        /** The name of such a result means its count of zeros, which is the opposite of what a single run reports. */
        private boolean countsZeros() {
            return overSeeds == OverSeeds.ZEROS;
        }

        ResultColumn asColumn() {
            boolean moreIsBetter = better.equals("more") && !countsZeros();
            return new ResultColumn(
                    name, column, unit, meaning, moreIsBetter, form, overSeeds, title, heading, decimals, value);
        }

        DeclaredOutcome asOutcome() {
            String compared = countsZeros() ? column : name;
            return new DeclaredOutcome(
                    source, compared, Pattern.compile(compared), unit, better, comparedAs, false, omits, worst);
        }
    }
}
