package egoist.sim.report;

import egoist.protocol.annotation.Internal;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.ResultColumn.OverSeeds;
import egoist.sim.sweep.Point;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Averages the results of an experiment over its random seeds, with one row for each neighbour selection policy and
 * combination of parameters. A row has means with their confidence intervals, and the ratio of its path cost to that of
 * a reference policy. The ratio is computed seed by seed and then averaged, because a seed gives all policies the same
 * network.
 */
public final class Summary {
    /**
     * The value of {@link Row#unconverged} outside mode {@code game}, the only mode in which a simulation can converge.
     */
    public static final int NOT_APPLICABLE = -1;

    private Summary() {}

    /**
     * The summary of one policy in one setting.
     *
     * @param ratio mean over the seeds of the cost divided by the reference policy's; {@link Interval#NONE} without a
     *     reference
     * @param figures the other quantities, each aggregated as its column specifies; NaN if one does not apply. Counts
     *     have no interval
     * @param point the values of the swept settings
     * @param runs the quantities of each simulation, by seed
     */
    public record Row(
            String policy,
            int degree,
            int peers,
            String metric,
            Interval cost,
            Interval ratio,
            Map<ResultColumn, Interval> figures,
            Point point,
            Map<Integer, Map<ResultColumn, Double>> runs) {
        /** Creates a row without the values of the individual seeds. */
        public Row(
                String policy,
                int degree,
                int peers,
                String metric,
                Interval cost,
                Interval ratio,
                Map<ResultColumn, Interval> figures,
                Point point) {
            this(policy, degree, peers, metric, cost, ratio, figures, point, Map.of());
        }

        /**
         * Returns the policy and the setting.
         *
         * @hidden
         */
        @Internal
        public Treatment treatment() {
            return new Treatment(policy, degree, peers, metric, point);
        }

        /** Returns the mean number of peers that opened a link in an epoch. */
        public double rewiredPeersPerEpoch() {
            return value(ResultColumn.REWIRED);
        }

        /** Returns the mean number of new links in an epoch. */
        public double linksChangedPerEpoch() {
            return value(ResultColumn.LINKS);
        }

        /** Returns the mean efficiency, which is 1/delay averaged over all pairs of peers. */
        public double efficiencyMean() {
            return value(ResultColumn.EFFICIENCY);
        }

        /** Returns the mean number of ordered pairs of peers without a path. */
        public double unreachablePairs() {
            return value(ResultColumn.UNREACHABLE);
        }

        /** Returns the mean control traffic of a peer in bit/s. */
        public double controlBitsPerSecond() {
            return value(ResultColumn.BITS);
        }

        /**
         * Returns the number of simulations in mode {@code game} that did not converge, or
         * {@link Summary#NOT_APPLICABLE}.
         */
        public int unconverged() {
            double games = value(ResultColumn.UNCONVERGED);
            return Double.isNaN(games) ? NOT_APPLICABLE : (int) games;
        }

        /** Returns the values of a quantity by seed, omitting the seeds to which it does not apply. */
        public Map<Integer, Double> bySeed(ResultColumn column) {
            Map<Integer, Double> values = new LinkedHashMap<>();
            runs.forEach((seed, run) -> values.put(seed, run.getOrDefault(column, Double.NaN)));
            values.values().removeIf(value -> value.isNaN());
            return values;
        }

        /** Returns a quantity aggregated over the seeds, or NaN if it does not apply. */
        public double value(ResultColumn column) {
            return figure(column).mean();
        }

        /** Returns a quantity with its confidence interval, or {@link Interval#NONE} if it does not apply. */
        public Interval figure(ResultColumn column) {
            return column.overSeeds() == OverSeeds.INTERVAL ? cost : figures.getOrDefault(column, Interval.NONE);
        }
    }

    /**
     * Returns the quantities other than the cost for which the summary rows have values.
     *
     * @hidden
     */
    @Internal
    public static List<ResultColumn> columns(List<Row> rows) {
        return rows.isEmpty()
                ? beside(ResultColumn.ALL)
                : List.copyOf(rows.get(0).figures.keySet());
    }

    /**
     * Returns those of the given quantities that a summary lists in addition to the cost.
     *
     * @hidden
     */
    @Internal
    public static List<ResultColumn> beside(Collection<ResultColumn> figures) {
        return figures.stream()
                .filter(figure -> figure.overSeeds() != OverSeeds.INTERVAL && figure.overSeeds() != OverSeeds.NOTHING)
                .toList();
    }

    static Treatment treatment(Simulation simulation, String policy) {
        return new Treatment(policy, simulation.degree(), simulation.peers(), simulation.metric(), simulation.point());
    }

    /**
     * Summarizes the simulations. Rows are in order of first appearance.
     *
     * @param reference label of the policy that ratios refer to; it need not have been run
     * @hidden
     */
    @Internal
    public static List<Row> of(Collection<SimulationResult> results, String reference) {
        Map<Treatment, List<SimulationResult>> groups = results.stream()
                .collect(Collectors.groupingBy(
                        run -> treatment(run.simulation(), run.simulation().label()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return groups.values().stream()
                .map(group ->
                        row(group, groups.getOrDefault(treatment(group.get(0).simulation(), reference), List.of())))
                .toList();
    }

    private static Row row(List<SimulationResult> group, List<SimulationResult> reference) {
        Simulation simulation = group.get(0).simulation();
        SeedValues costs = values(group, ResultColumn.COST);
        Map<ResultColumn, Interval> figures = new LinkedHashMap<>();
        beside(group.get(0).figures().keySet()).forEach(column -> figures.put(column, summed(column, group)));
        Map<Integer, Map<ResultColumn, Double>> runs = new LinkedHashMap<>();
        group.forEach(result -> runs.put(result.simulation().seed(), result.figures()));
        return new Row(
                simulation.label(),
                simulation.degree(),
                simulation.peers(),
                simulation.metric(),
                costs.mean(),
                costs.ratioTo(values(reference, ResultColumn.COST)),
                figures,
                simulation.point(),
                runs);
    }

    private static Interval summed(ResultColumn column, List<SimulationResult> group) {
        SeedValues values = values(group, column);
        return column.overSeeds() == OverSeeds.ZEROS && values.isComplete()
                ? new Interval(
                        group.size(), Collections.frequency(values.bySeed().values(), 0.0), Double.NaN)
                : values.mean();
    }

    private static SeedValues values(List<SimulationResult> group, ResultColumn column) {
        return SeedValues.of(group, run -> run.simulation().seed(), run -> run.value(column));
    }
}
