package egoist.sim.experiment.estimate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.experiment.Grid;
import egoist.sim.experiment.HeapOfRun;
import egoist.sim.experiment.Simulation;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the memory estimate of a run with its measured heap. */
class MemoryEstimateTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"300, 2, best-response", "300, 5, best-response", "300, 20, best-response", "150, 5, full-mesh"})
    @Tag("live")
    void isWithinAFactorOfTwoForASimulation(int peers, int links, String policy)
            throws IOException, InterruptedException {
        compare(peers, links, policy, "mode: protocol", "duration: 200s", "warmup: 60s");
    }

    @Test
    @Tag("live")
    void isWithinAFactorOfTwoForThePlainEngine() throws IOException, InterruptedException {
        compare(300, 5, "best-response", "mode: protocol", "engine: plain", "duration: 200s", "warmup: 60s");
    }

    /**
     * The estimate for 10,000 peers must lie between the 630 MiB that the one-hour scenario ten-thousand.yaml needs at
     * most and the 1,068 MiB that the parallel garbage collector provides with -Xmx1200m.
     */
    @Test
    void letsTenThousandPeersRunInAHeapThatIsEnough() {
        long mebibytes = MemoryEstimate.simulationBytes(10_000, 5) >> 20;
        assertTrue(mebibytes > 630 && mebibytes < 1068, mebibytes + " MiB");
    }

    @Tag("experiment")
    @ParameterizedTest
    @CsvSource({"1000, 5, best-response"})
    void isWithinAFactorOfTwoForALargeSimulation(int peers, int links, String policy)
            throws IOException, InterruptedException {
        compare(peers, links, policy, "mode: protocol", "duration: 200s", "warmup: 60s");
    }

    @ParameterizedTest
    @CsvSource({
        "1000, 5, k-closest",
        "1500, 2, k-random",
        "600, 5, full-mesh",
        "300, 8, best-response",
        "1000, 20, perigee-ucb"
    })
    @Tag("live")
    void isWithinAFactorOfTwoForAGame(int peers, int links, String policy) throws IOException, InterruptedException {
        compare(peers, links, policy, "mode: game", "game: {epochs: 20}");
    }

    @Test
    void mentionsNoTablesIfNoneAreCached() throws IOException {
        Path file = Files.writeString(
                folder.resolve("large.yaml"),
                "mode: game\npeers: 5000\nk: 5\npolicies: [k-closest]\nnetwork: {latency: geographic}\n");
        Scenario scenario =
                Scenarios.read(new ScenarioReader(), file, List.of()).orThrow();
        String biggest = MemoryEstimate.of(
                        Scenarios.grid(scenario), Scenarios.grid(scenario).simulations(), 2)
                .biggest();
        assertTrue(biggest.startsWith("2 simulations at once"), biggest);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "perigee-vanilla | perigee-ucb | 457", // 20 links of each peer remember 2,000 arrivals of eight bytes
                "{policy: cardano, blocks: 1} | {policy: cardano, blocks: 10000} | 57"
            })
    void includesTheScoredBlocks(String light, String heavy, long mebibytes) throws IOException {
        assertEquals(mebibytes, (gameBytes(heavy) - gameBytes(light)) >> 20);
    }

    private long gameBytes(String policy) throws IOException {
        Path file = Files.writeString(
                folder.resolve("s.yaml"), "{peers: 1500, k: 40, seeds: 1, policies: [" + policy + "]}");
        Grid grid = Scenarios.grid(
                Scenarios.read(new ScenarioReader(), file, List.of()).orThrow());
        return MemoryEstimate.of(grid, grid.simulations(), 1).bytes();
    }

    private void compare(int peers, int links, String policy, String... lines)
            throws IOException, InterruptedException {
        Path file = Files.writeString(
                folder.resolve("s.yaml"),
                String.join("\n", lines) + "\npeers: " + peers + "\nk: " + links + "\npolicies: [" + policy
                        + "]\nseeds: 1\nnetwork: {latency: geographic}\n");
        Scenario scenario =
                Scenarios.read(new ScenarioReader(), file, List.of()).orThrow();
        List<Simulation> simulations = Scenarios.grid(scenario).simulations();
        long estimate =
                MemoryEstimate.of(Scenarios.grid(scenario), simulations, 1).bytes();
        double measured = HeapOfRun.bytes(file);
        String what = policy + " k=" + links + " n=" + peers + ": estimate " + estimate + ", measured " + measured;
        assertTrue(estimate > measured / 2 && estimate < measured * 2, what);
    }
}
