package egoist.sim.group;

import egoist.config.Checked;
import egoist.config.Problem;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Sweep;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reads and runs small scenarios with groups. */
final class GroupRuns {
    static final String GAME = "peers: 16\nk: 4\nseeds: 1\npolicies: [k-random]\ngame: {epochs: 4}\n";
    static final String PROTOCOL =
            "peers: 12\nk: 4\nseeds: 1\npolicies: [k-random]\nmode: protocol\nduration: 200s\nwarmup: 100s\nsample: 50s\n";

    private static final ScenarioReader READER = new ScenarioReader();

    /** The result of a simulation, and the groups of its peers. */
    record Run(SimulationResult result, Membership groups) {
        boolean in(String group, int peer) {
            return groups.name(peer).equals(group);
        }
    }

    private GroupRuns() {}

    private static Checked<Sweep> checked(String text, String... overrides) {
        return READER.readSweep(Path.of("s.yaml"), text, List.of(overrides), Path.of(""));
    }

    static Sweep read(String text, String... overrides) {
        Checked<Sweep> read = checked(text, overrides);
        return Objects.requireNonNull(read.value(), () -> problems(text, overrides));
    }

    static String problems(String text, String... overrides) {
        return checked(text, overrides).problems().stream().map(Problem::text).collect(Collectors.joining("\n"));
    }

    static List<Run> all(String text, String... overrides) {
        Grid grid = Grid.of(read(text, overrides));
        List<Simulation> simulations = grid.simulations();
        Experiment experiment = new Experiment(grid, simulations);
        return simulations.stream()
                .map(simulation -> Objects.requireNonNull(experiment.run(
                        simulation, () -> false, (result, network) -> new Run(result, experiment.groups(simulation)))))
                .toList();
    }

    static Run one(String text, String... overrides) {
        return all(text, overrides).get(0);
    }
}
