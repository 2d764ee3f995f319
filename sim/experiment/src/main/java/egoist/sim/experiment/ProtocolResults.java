package egoist.sim.experiment;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.ChurnRate;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.game.EpochSample;
import egoist.sim.harness.Crashes;
import egoist.sim.measure.Measured;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.RunSamples;
import egoist.sim.scenario.PathChecks;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns the measurements of a finished simulation ({@link Observations}) into its result ({@link SimulationResult}). It
 * averages the path costs after the warm-up, converts the traffic to bits per peer and second, and adds the results on
 * churn. It serves the modes {@code protocol} and {@code live}, in which peers exchange messages.
 */
final class ProtocolResults {
    private ProtocolResults() {}

    /**
     * Returns the churn measures of the EGOIST paper (CoNEXT 2008, section 4.4): the churn rate and the efficiency of
     * the overlay. Peers with partial views have no routes, so the measures of their routing are left out.
     */
    static List<Measured> underChurn(
            Scenario scenario, SimulationResult run, List<ChurnEvent> churn, Observations observations) {
        boolean crashes = !Crashes.among(scenario.faults()).isEmpty();
        if (churn.isEmpty() && !crashes) {
            return List.of();
        }
        Scenario.Timing timing = scenario.timing();
        ChurnRate rate = ChurnRate.of(churn, run.simulation().peers(), timing.warmupMicros(), timing.durationMicros());
        // The victims of a fault are not among the events of churn.
        double present = crashes
                ? (double) observations.seen().presentSum
                        / PathChecks.of(scenario).count()
                : rate.meanPresent();
        double unreachable = run.value(ResultColumn.UNREACHABLE_SHARE);
        RoutingViews views = observations.views();
        return Stream.of(
                        new Measured("churn-per-s", rate.perSecond()),
                        new Measured("mean-present", present),
                        new Measured("efficiency-per-ms", run.value(ResultColumn.EFFICIENCY)),
                        views == null ? null : new Measured("routed-efficiency-per-ms", views.efficiency(unreachable)),
                        new Measured("unreachable-share", unreachable),
                        views == null ? null : new Measured("undelivered-share", views.undelivered(unreachable)))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Returns the measured traffic by message type, in the same units as the traffic formulas of the EGOIST papers.
     */
    static List<Measured> overhead(SimulationResult run) {
        List<Measured> measured = new ArrayList<>();
        for (KindTraffic share : run.traffic()) {
            measured.add(new Measured("originated-bits-per-s", share.kind(), share.originated()));
            measured.add(new Measured("forwarded-bits-per-s", share.kind(), share.forwarded()));
        }
        return measured;
    }

    /** Builds the result of a simulation, with the summary values that every simulation has. */
    static SimulationResult observed(
            Scenario scenario, Simulation simulation, ObservedPeers simulator, Observations observations) {
        List<EpochSample> measured = observations.afterWarmup();
        double seconds = (scenario.timing().durationMicros() - scenario.timing().warmupMicros()) / 1e6;
        double bits = observations.measured(simulator).bits() / seconds;
        double present = measured.stream()
                .mapToInt(sample -> sample.costs().perMember().length)
                .average()
                .orElse(simulation.peers());
        ObservationState seen = observations.seen();
        RunSamples samples =
                new RunSamples(observations.all(), measured, measured, 1, bits / Math.max(1, present), false);
        Map<ResultColumn, Double> figures = ResultColumn.of(samples, ResultColumn.ALL);
        figures.put(ResultColumn.REWIRED, seen.rewirings.peers());
        figures.put(ResultColumn.LINKS, seen.rewirings.links());
        if (seen.missing != null) {
            TimeMeans.correct(figures, seen.missing);
        }
        return new SimulationResult(
                        simulation,
                        figures,
                        observations.all(),
                        IntStream.range(0, simulation.peers())
                                .mapToObj(simulator::wiring)
                                .toArray(Wiring[]::new),
                        simulator.overlay(),
                        simulator.traceHash(),
                        observations.byKind(simulator, seconds * Math.max(1, present)),
                        leftOut(measured),
                        WiringPolicy.ANY_RELAYS)
                .with(seen.rewirings.refused())
                .with(RealSizes.measures(scenario, observations.measured(simulator), seconds * Math.max(1, present)));
    }

    /**
     * Returns a measure that counts the samples for which no cost could be computed; empty if every sample has a cost.
     */
    private static List<Measured> leftOut(List<EpochSample> measured) {
        long without = measured.stream()
                .filter(sample -> Double.isNaN(sample.costs().mean()))
                .count();
        return without == 0 ? List.of() : List.of(new Measured(Measured.LEFT_OUT, without));
    }
}
