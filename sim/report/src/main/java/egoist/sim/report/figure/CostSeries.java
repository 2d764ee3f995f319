package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultColumn;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The one cost that the charts and tables of a study show. That is the column {@code cost}, unless the study is ranked
 * by {@code path-cost}, as those with churn or faults were up to 0.17. Two costs could name opposite winners.
 */
public record CostSeries(ResultColumn column) {
    /** How a cost treats the pairs of peers that have no path. */
    public enum Kind {
        /** No path is missing, or a missing path counts with a bandwidth of 0. */
        ALL_PAIRS(""),
        EXISTING_PATHS(" of existing paths"),
        PENALISED(" with penalty");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** @param pathCost the cost of the existing paths, which the first release did not record */
        static Kind of(String metric, double cost, double pathCost, boolean lacksPaths) {
            if (!lacksPaths || Double.isNaN(cost)) {
                return ALL_PAIRS;
            }
            if (Math.abs(cost - pathCost) <= 1e-7 * cost) {
                return EXISTING_PATHS;
            }
            return Treatment.widerIsBetter(metric) ? ALL_PAIRS : PENALISED;
        }

        Kind and(Kind other) {
            return compareTo(other) > 0 ? this : other;
        }

        /** Returns the words that follow the name of the cost, with a space before them; empty if it needs none. */
        public String words() {
            return words;
        }

        /** Returns a heading such as {@code mean cost of existing paths (ms)}. */
        public String heading(String metric) {
            return Figures.withUnit("mean " + Figures.quantity(metric).toLowerCase(Locale.ROOT) + words, metric);
        }

        String axisLabel(String metric) {
            if (this != ALL_PAIRS) {
                return metric.equals("delay") ? Figures.withUnit("mean delay" + words, metric) : heading(metric);
            }
            return Figures.withUnit(
                    switch (metric) {
                        case "delay", "bandwidth" -> "mean " + metric + " to all peers";
                        case "load" -> "mean load of the paths to all peers";
                        default -> "mean cost";
                    },
                    metric);
        }
    }

    /** @param ranked the name of the result by which the study is ranked */
    public static CostSeries of(ResultFolder folder, String ranked) {
        String name = ResultColumn.COST.isCalled(ranked) || ResultColumn.PATH_COST.isCalled(ranked)
                ? ranked
                : ComparisonSettings.defaultIn(folder.manifest()).by();
        return new CostSeries(ResultColumn.PATH_COST.isCalled(name) ? ResultColumn.PATH_COST : ResultColumn.COST);
    }

    /** Returns the kind that a heading over these rows must name. */
    public Kind kind(List<Summary.Row> rows) {
        return rows.stream()
                .map(row -> Kind.of(
                        row.metric(),
                        row.value(column),
                        row.value(ResultColumn.PATH_COST),
                        row.value(ResultColumn.UNREACHABLE_SHARE) > 0 || row.value(ResultColumn.UNREACHABLE) > 0))
                .reduce(Kind.ALL_PAIRS, Kind::and);
    }

    /** Returns the costs of some rows, named for the metric of the first. */
    public ResultSeries costs(List<Summary.Row> rows) {
        String metric = metric(rows);
        return new Subject(
                        "cost",
                        Figures.quantity(metric) + kind(rows).words(),
                        Treatment.widerIsBetter(metric)
                                ? "Mean over peers and seeds of the bandwidth a peer has to all others; more is better."
                                : "Mean over peers and seeds of a peer's cost; less is better.",
                        kind(rows).axisLabel(metric),
                        row -> row.figure(column),
                        CostSeries::missingPaths)
                .of(rows);
    }

    /** Returns the ratios of those costs to the cost of best response, whose rows must be among the given ones. */
    public ResultSeries ratios(List<Summary.Row> rows) {
        String metric = metric(rows);
        String words = kind(rows).words();
        String quantity = Figures.quantity(metric).toLowerCase(Locale.ROOT);
        Map<Treatment.Setting, List<Summary.Row>> references = Figures.groups(
                rows.stream().filter(row -> row.ratio().mean() == 1).toList(),
                row -> row.treatment().setting());
        return new Subject(
                        "ratio",
                        "Ratio to best response",
                        Figures.quantity(metric) + words
                                + " divided by that of best response in the same network, seed by seed; "
                                + (Treatment.widerIsBetter(metric) ? "below" : "above")
                                + " 1 is worse than best response.",
                        words.isEmpty()
                                ? quantity + " / " + quantity + " of best response"
                                : "ratio of " + quantity + "s" + words,
                        row -> ratio(
                                row, references.getOrDefault(row.treatment().setting(), List.of())),
                        CostSeries::missingPaths)
                .of(rows);
    }

    private static String metric(List<Summary.Row> rows) {
        return rows.isEmpty() ? "" : rows.get(0).metric();
    }

    private Interval ratio(Summary.Row row, List<Summary.Row> reference) {
        if (column.equals(ResultColumn.COST)) {
            return row.ratio();
        }
        return reference.isEmpty()
                ? Interval.NONE
                : new SeedValues(row.bySeed(column))
                        .ratioTo(new SeedValues(reference.get(0).bySeed(column)));
    }

    private static Remark missingPaths(Summary.Row row) {
        return Remark.noPath(row.value(ResultColumn.UNREACHABLE_SHARE));
    }
}
