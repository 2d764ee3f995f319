package egoist.sim.experiment;

import egoist.protocol.metric.Metric;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.engine.internal.ObservedPeers;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Measures the samples of a real overlay as those of a simulation, without the figures that one member cannot see. */
record RecordedCell(Scenario scenario, Cell cell, Worlds.Shared shared, Observations observations) {
    /** @param ownLinks whether the peers' wirings have only the links that they chose */
    Replication measure(List<ObservedPeers> samples, boolean ownLinks) {
        samples.forEach(sample -> observations.sample(sample.nowMicros(), sample));
        ObservedPeers end = samples.get(samples.size() - 1);
        Scenario.Timing timing = scenario.timing();
        double epochs = (double) scenario.protocol().micros("epoch") / timing.sampleMicros();
        List<ChurnEvent> churn =
                shared.groups.churn(scenario.churn(), shared.world.resolver(), timing.durationMicros(), shared.seeds);
        Replication run = SimulationResults.observed(scenario, cell, end, observations, epochs)
                .with(SimulationResults.underChurn(scenario, cell, churn, observations));
        Map<ResultColumn, Double> figures = new LinkedHashMap<>(run.figures());
        figures.put(ResultColumn.BITS, Double.NaN);
        if (!ownLinks) {
            figures.put(ResultColumn.REWIRED, Double.NaN);
            figures.put(ResultColumn.LINKS, Double.NaN);
        }
        Metric metric = scenario.metric(cell.metric()).made();
        WiringPolicy policy = scenario.policies().get(cell.policy()).made();
        int[] present = IntStream.range(0, end.peers()).filter(end::present).toArray();
        return observations
                .withShape(
                        new ReplicationBuilder().from(run).figures(figures).build(),
                        present,
                        shared.costs(metric),
                        end.nowMicros())
                .routed(policy.mostRelays());
    }
}
