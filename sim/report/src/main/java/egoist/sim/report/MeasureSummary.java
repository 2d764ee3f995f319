package egoist.sim.report;

import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.measure.Measured;
import egoist.sim.result.Outcome;
import egoist.sim.result.Outcomes;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Averages the additional results in {@code measures.csv}, such as the delivery times of messages, over the random
 * seeds. Each result gets a mean and a confidence interval for every neighbour selection policy and combination of
 * parameters. It also gets a ratio to the result of a reference policy, which is computed seed by seed and then
 * averaged.
 */
public final class MeasureSummary {
    private MeasureSummary() {}

    /**
     * The summary of one measure for one policy and setting.
     *
     * @param value mean over the seeds in which the measure has a value
     * @param ratio ratio to the reference policy; {@link Interval#NONE} if there is no reference or its value is 0 for any seed
     * @param point the values of the swept settings
     * @param seeds number of seeds that were run, with or without a value
     */
    public record Row(
            String policy,
            int degree,
            int peers,
            String metric,
            String measure,
            String at,
            Interval value,
            Interval ratio,
            Point point,
            int seeds) {}

    private record Key(Treatment treatment, String measure, String at) {
        Outcome outcome() {
            return Outcomes.describe(at.isEmpty() ? measure : measure + ":" + at);
        }
    }

    public static Treatment treatment(Row row) {
        return new Treatment(row.policy, row.degree, row.peers, row.metric, row.point);
    }

    /** Summarizes the simulations. Rows are in order of first appearance. */
    public static List<Row> of(Collection<SimulationResult> results, String reference) {
        Map<Key, Map<Integer, Double>> values = new LinkedHashMap<>();
        Map<Treatment, List<Integer>> seeds = new HashMap<>();
        for (SimulationResult result : results) {
            Simulation simulation = result.simulation();
            Treatment treatment = Summary.treatment(simulation, simulation.label());
            seeds.computeIfAbsent(treatment, ignored -> new ArrayList<>()).add(simulation.seed());
            for (Measured measured : result.measures()) {
                Key key = new Key(treatment, measured.name(), measured.at());
                values.computeIfAbsent(key, ignored -> new LinkedHashMap<>()).put(simulation.seed(), measured.value());
            }
        }
        values.forEach((key, bySeed) -> {
            List<Integer> all = seeds.getOrDefault(key.treatment, List.of());
            if (bySeed.size() < all.size() && key.outcome().absence() == Outcome.Absence.ZERO) {
                all.forEach(seed -> bySeed.putIfAbsent(seed, 0.0));
            }
        });
        List<Row> rows = new ArrayList<>();
        values.forEach((key, bySeed) -> {
            Treatment of = key.treatment;
            Key base = new Key(
                    new Treatment(reference, of.degree(), of.peers(), of.metric(), of.point()), key.measure, key.at);
            SeedValues own = new SeedValues(bySeed);
            Interval ratio = own.ratioTo(new SeedValues(values.getOrDefault(base, Map.of())));
            rows.add(new Row(
                    of.policy(),
                    of.degree(),
                    of.peers(),
                    of.metric(),
                    key.measure,
                    key.at,
                    own.mean(),
                    ratio,
                    of.point(),
                    bySeed.size()));
        });
        return rows;
    }
}
