package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.game.GameProgress;
import egoist.sim.game.GameWatch;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The observer of a running simulation is notified of every turn of its game, after the simulation's start and before
 * its end.
 */
class WatchedGameTest {
    @TempDir
    private Path folder;

    private final List<GameProgress> seen = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    private Scenario scenario(String more) throws IOException {
        Path written = Files.writeString(folder.resolve("s.yaml"), """
            peers: 20
            k: 3
            policies: [best-response]
            seeds: 1
            network: {latency: euclidean}
            """ + more);
        return Scenarios.read(new ScenarioReader(), written, List.of()).orThrow();
    }

    private SimulationResult run(String more) throws IOException {
        Scenario scenario = scenario(more);
        Simulation simulation = Scenarios.grid(scenario).simulations().get(0);
        SimulationWatch watch = new SimulationWatch() {
            @Override
            public void began(Simulation which) {
                events.add("began");
            }

            @Override
            public void ended(Simulation which) {
                events.add("ended after " + seen.size());
            }

            @Override
            public GameWatch game(Simulation which) {
                return seen::add;
            }
        };
        SimulationResult run =
                new Experiment(Scenarios.grid(scenario), List.of(simulation), 1, watch).run(simulation, () -> false);
        return Objects.requireNonNull(run);
    }

    @Test
    void everyTurnOfEveryEpochIsReported() throws IOException {
        SimulationResult run = run("");
        assertTrue(run.value(ResultColumn.UNCONVERGED) == 1);
        assertEquals(20 * run.samples().size(), seen.size());
        assertEquals(
                new GameProgress(run.samples().size() - 1, 40, true, 20, 20, 0, 1, false, 0, 0),
                seen.get(seen.size() - 1));
        assertEquals(List.of("began", "ended after " + seen.size()), events);
        assertGrowing();
    }

    @Test
    void underMisbehaviourBothGamesCount() throws IOException {
        SimulationResult run = run("misbehaviour: {share: 0.32, cost-factor: 2}\n");
        assertNotNull(run.measures());
        assertTrue(seen.stream().anyMatch(progress -> progress.before() == 0 && progress.share() <= 0.5));
        assertTrue(seen.stream().anyMatch(progress -> progress.before() == 1 && progress.share() > 0.5));
        assertGrowing();
    }

    @Test
    void aLargeGameStopsDuringAStepThatDoesNotPoll() throws IOException {
        Grid grid = Scenarios.grid(scenario("game: {exact-up-to: 10}\n"));
        AtomicBoolean stopped = new AtomicBoolean();
        AtomicBoolean stepEnded = new AtomicBoolean();
        CompletableFuture<Boolean> step = new CompletableFuture<>();
        SimulationWatch watch = new SimulationWatch() {
            @Override
            public GameWatch game(Simulation which) {
                stopped.set(true);
                stepEnded.set(step.completeOnTimeout(true, 2, TimeUnit.MINUTES).join());
                return GameWatch.NONE;
            }
        };
        assertNull(new Experiment(grid, grid.simulations(), 1, watch)
                .run(grid.simulations().get(0), stopped::get));
        assertFalse(stepEnded.get());
        step.complete(true);
    }

    private void assertGrowing() {
        for (int i = 1; i < seen.size(); i++) {
            assertTrue(seen.get(i).share() >= seen.get(i - 1).share(), seen.get(i - 1) + " then " + seen.get(i));
        }
    }
}
