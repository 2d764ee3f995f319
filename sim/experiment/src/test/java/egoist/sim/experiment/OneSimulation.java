package egoist.sim.experiment;

import egoist.sim.engine.Simulator;
import egoist.sim.measure.Measured;
import egoist.sim.scenario.ScenarioReader;
import java.nio.file.Path;
import java.util.List;

/** The first simulation of a scenario. */
record OneSimulation(Grid grid, Simulation simulation) {
    /** @param overrides settings as for {@code --set}, separated by semicolons */
    static OneSimulation of(Path folder, String text, String overrides) {
        Grid grid = Grid.of(new ScenarioReader()
                .readSweep(folder.resolve("s.yaml"), text, List.of(overrides.split("; ")), folder)
                .orThrow());
        return new OneSimulation(grid, grid.simulations().get(0));
    }

    SimulationResult run() {
        return new Experiment(grid, grid.simulations()).run(simulation, () -> false);
    }

    Simulator simulator() {
        NetworkCache.Shared network = new NetworkCache(grid, grid.simulations()).of(simulation);
        return new Simulator(SimulationSettings.of(grid.scenario(simulation), simulation, network, 1)
                .actual());
    }

    /** Returns the value of a measure, which must exist. */
    static double value(List<Measured> measures, String name) {
        return measures.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name))
                .value();
    }
}
