package egoist.sim.paper;

import egoist.config.Selection;
import egoist.protocol.metric.Metrics;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicies;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.ExperimentRunner;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.game.GameConfig;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.model.BandwidthModels;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.network.model.LoadModels;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.report.Summary;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Scenarios;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A comparison of policies in the paper's setting. A test specifies only what differs from that setting. */
record PaperComparison(
        String metric,
        List<Integer> degrees,
        List<String> policies,
        int seeds,
        NetworkModels network,
        Map<String, ?> game) {

    static NetworkModels network(Map<String, ?> latency, Map<String, ?> load, Map<String, ?> bandwidth) {
        return new NetworkModels(
                LatencyModels.registry().get(model(latency)).create(values(latency)),
                JitterModels.registry().get("none").create(Map.of()),
                LoadModels.registry().get(model(load)).create(values(load)),
                BandwidthModels.registry().get(model(bandwidth)).create(values(bandwidth)),
                0);
    }

    private static String model(Map<String, ?> block) {
        return String.valueOf(block.get("model"));
    }

    private static Map<String, ?> values(Map<String, ?> block) {
        Map<String, Object> values = new LinkedHashMap<>(block);
        values.remove("model");
        return values;
    }

    /** Returns the five policies of Figure 1. */
    static List<String> figureOnePolicies() {
        return List.of("k-random", "k-closest", "k-regular", "best-response", "full-mesh");
    }

    private static <T> Scenario.Chosen<T> chosen(String name, Registry<T> registry) {
        return new Scenario.Chosen<>(
                new Selection(name, name, Map.of()), registry.get(name).create(Map.of()));
    }

    /** Plays the games with 50 peers and returns the summary. */
    List<Summary.Row> run() {
        Scenario scenario = Scenarios.game(
                50,
                degrees,
                chosen(metric, Metrics.registry()),
                policies.stream()
                        .map(name -> chosen(name, WiringPolicies.registry()))
                        .toList(),
                seeds,
                network,
                GameConfig.from(new Parameters(GameConfig.parameters(), game)));
        Grid grid = Scenarios.grid(scenario);
        List<Simulation> simulations = grid.simulations();
        List<SimulationResult> results = new ArrayList<>();
        new ExperimentRunner(2)
                .run(
                        simulations,
                        grid.twins(simulations),
                        new Experiment(Scenarios.grid(scenario), simulations),
                        new Collector(results));
        return Summary.of(results, scenario.reference());
    }

    private record Collector(List<SimulationResult> results) implements ExperimentRunner.Listener {
        @Override
        public void done(int simulations, int total) {}

        @Override
        public void result(SimulationResult result) {
            results.add(result.withoutDetail());
        }

        @Override
        public void failed(Simulation simulation, RuntimeException cause) {
            throw new AssertionError(simulation.toString(), cause);
        }
    }

    /** Returns the summary row of a policy and degree. */
    static Summary.Row row(List<Summary.Row> rows, String policy, int degree) {
        return stream(rows, policy)
                .filter(row -> row.degree() == degree)
                .findFirst()
                .orElseThrow();
    }

    static Stream<Summary.Row> stream(List<Summary.Row> rows, String policy) {
        return rows.stream().filter(row -> row.policy().equals(policy));
    }
}
