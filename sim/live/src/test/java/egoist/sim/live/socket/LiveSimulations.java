package egoist.sim.live.socket;

import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.realtime.LiveSimulation;
import egoist.sim.scenario.ScenarioReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Prepares simulations for tests that run the parts of a host themselves. */
final class LiveSimulations {
    private LiveSimulations() {}

    /** Passes the first simulation of a scenario to an action. */
    static void withFirst(String scenario, Consumer<LiveSimulation> action) {
        Grid grid = Grid.of(Objects.requireNonNull(new ScenarioReader()
                .readSweep(Path.of("cell.yaml"), scenario, List.of(), Path.of(""))
                .value()));
        try {
            new Experiment(grid, grid.simulations())
                    .withLivePeers(grid.simulations().get(0), false, null, peers -> {
                        action.accept(peers);
                        return peers;
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
