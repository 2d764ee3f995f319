package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import egoist.protocol.overlay.Wiring;
import egoist.sim.scenario.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer that ignores noise still replaces its random first links by a pattern whose links cost more. */
class PatternsUnderNoiseTest {
    private static Wiring[] links(String policy, boolean ignoresNoise) {
        String scenario =
                "{mode: protocol, peers: 8, k: 2, seeds: 1, warmup: 3m, duration: 5m, network: {latency: euclidean}}";
        List<String> overrides = List.of("policies=[" + policy + "]", "protocol.ignore-noise=" + ignoresNoise);
        Grid grid = Grid.of(Objects.requireNonNull(new ScenarioReader()
                .readSweep(Path.of("s.yaml"), scenario, overrides, Path.of(""))
                .value()));
        List<Simulation> simulations = grid.simulations();
        return Objects.requireNonNull(new Experiment(grid, simulations).run(simulations.get(0), () -> false))
                .wirings();
    }

    @ParameterizedTest
    @ValueSource(strings = {"k-regular", "chord", "chord-pns"})
    void endsWithTheSameLinks(String policy) {
        assertArrayEquals(links(policy, false), links(policy, true));
    }
}
