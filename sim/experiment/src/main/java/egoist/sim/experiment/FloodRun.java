package egoist.sim.experiment;

import egoist.protocol.policy.WiringPolicy;
import egoist.sim.engine.FloodWorkload;
import egoist.sim.engine.Simulator;
import egoist.sim.measure.Measured;
import egoist.sim.network.NetworkInstance;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one simulation of the flooding benchmark ({@link FloodWorkload}), which is used to compare the speed of
 * simulators. The peers run the real protocol code, but keep fixed links and only flood link-state announcements. The
 * main result is the number of messages that were delivered after the warm-up.
 */
final class FloodRun {
    private static final int MAX_LINK_MICROS = 201_000;

    private final Scenario scenario;
    private final Simulation simulation;
    private final FloodWorkload workload;

    /**
     * Prepares the flooding benchmark for one run. Its random generator is seeded with the scenario's seed plus the
     * run's replication number.
     */
    FloodRun(Scenario scenario, Simulation simulation) {
        this.scenario = scenario;
        this.simulation = simulation;
        this.workload = new FloodWorkload(
                        simulation.peers(),
                        simulation.degree(),
                        scenario.seed() + simulation.seed(),
                        scenario.timing().warmupMicros(),
                        true)
                .withQuick(scenario.quick());
    }

    /** Returns the simulation's network, with the delays replaced by the fixed delays of the flood workload. */
    NetworkInstance network() {
        SeedStreams seeds = new SeedStreams(scenario.seed()).replication(simulation.seed());
        return scenario.network().network(workload.placement(), seeds);
    }

    /** Runs the simulation; returns null if it was stopped. */
    @Nullable
    SimulationResult run(SimulationWatch watch, BooleanSupplier stopped) {
        long penalty = scenario.penalty() != 0 ? scenario.penalty() : (long) simulation.peers() * MAX_LINK_MICROS;
        Observations observations =
                new Observations(scenario, simulation, null, penalty, null, WiringPolicy.ANY_RELAYS);
        ProtocolRun run = new ProtocolRun(
                simulation, LiveRun.Stage.ONLY, workload.setting(), workload::beginning, observations, watch);
        try (Simulator simulator = run.simulator()) {
            if (!run.runToEnd(simulator, scenario.timing(), stopped)) {
                return null;
            }
            return ProtocolResults.observed(scenario, simulation, simulator, observations)
                    .with(List.of(new Measured("delivered-messages", observations.delivered(simulator))));
        }
    }
}
