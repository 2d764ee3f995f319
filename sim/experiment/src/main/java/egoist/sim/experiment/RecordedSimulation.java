package egoist.sim.experiment;

import egoist.protocol.metric.Metric;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the results for a real overlay from a series of snapshots that one of its nodes provided. It uses the same
 * measuring code as a simulation, so the real and the simulated results can be compared.
 *
 * <p>Results that a single node cannot observe, such as the total control traffic, are reported as unknown. Outages
 * between two snapshots are not detected.
 */
record RecordedSimulation(
        Scenario scenario, Simulation simulation, NetworkCache.Shared shared, Observations observations) {
    /** @param ownLinks whether the peers' wirings have only the links that they chose */
    SimulationResult measure(List<ObservedPeers> samples, boolean ownLinks) {
        samples.forEach(sample -> observations.sample(sample.nowMicros(), sample));
        for (int i = 1; i < samples.size(); i++) {
            countNewLinks(samples.get(i - 1), samples.get(i));
        }
        ObservedPeers end = samples.get(samples.size() - 1);
        Scenario.Timing timing = scenario.timing();
        List<ChurnEvent> churn = shared.groups.churn(
                scenario.churn(),
                UntouchedLinks.forChurn(scenario.start(), shared.network.resolver(), shared.seeds),
                timing.durationMicros(),
                shared.seeds);
        SimulationResult run = ProtocolResults.observed(scenario, simulation, end, observations);
        run = run.with(ProtocolResults.underChurn(scenario, run, churn, observations));
        Map<ResultColumn, Double> figures = new LinkedHashMap<>(run.figures());
        figures.put(ResultColumn.BITS, Double.NaN);
        if (!ownLinks) {
            figures.put(ResultColumn.REWIRED, Double.NaN);
            figures.put(ResultColumn.LINKS, Double.NaN);
        }
        Metric metric = scenario.metric(simulation.metric()).made();
        WiringPolicy policy = scenario.policies().get(simulation.policy()).made();
        int[] present = end.presentIds();
        return observations
                .withShape(
                        new SimulationResultBuilder().from(run).figures(figures).build(),
                        present,
                        shared.costs(metric),
                        end.nowMicros())
                .routed(policy.mostRelays());
    }

    /** Counts the links that a sample shows first, as if they had opened just before it. */
    private void countNewLinks(ObservedPeers before, ObservedPeers now) {
        for (int peer : now.presentIds()) {
            for (int other : now.wiring(peer).neighboursNotIn(before.wiring(peer))) {
                observations.happened(new OverlayEvent(
                        now.nowMicros() - 1, OverlayEvent.Kind.OPEN, peer, other, OverlayEvent.Cause.OBSERVED));
            }
        }
    }
}
