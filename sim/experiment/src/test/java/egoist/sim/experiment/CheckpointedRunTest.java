package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.checkpoint.CheckpointFile;
import egoist.sim.history.HistoryRows;
import egoist.sim.program.OwnPrograms;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a simulation gives the same results as an uninterrupted one if it is stopped and resumed, including when
 * its checkpoint is damaged.
 */
@Tag("slow")
class CheckpointedRunTest {
    @TempDir
    private Path folder;

    private Path file;
    private Scenario scenario;
    private Simulation simulation;
    private final List<String> events = new ArrayList<>();
    private BooleanSupplier pauses = () -> false;
    private int checkpointSteps = 3;

    @BeforeEach
    void makePlan() throws IOException {
        file = folder.resolve("cells/one.checkpoint");
        plan("""
            mode: protocol
            peers: 15
            k: 3
            policies: [best-response]
            seeds: 1
            duration: 205s
            warmup: 60s
            sample: 30s
            network: {latency: euclidean}
            churn: {model: exponential, session: 2m, absence: 20s}
            protocol: {epoch: 20s}
            """);
    }

    private void plan(String text) throws IOException {
        Path written = Files.writeString(folder.resolve("s.yaml"), text);
        scenario = Scenarios.read(
                        new ScenarioReader(ScenarioRegistries.standard(), OwnPrograms.all()), written, List.of())
                .orThrow();
        simulation = Scenarios.grid(scenario).simulations().get(0);
    }

    /**
     * Returns an observer of the simulation that saves a checkpoint to {@code file} every third virtual second. The
     * checkpoint is marked as belonging to the key {@code owner}.
     */
    private SimulationWatch watch(String owner) {
        AtomicInteger asked = new AtomicInteger();
        return new SimulationWatch() {
            @Override
            public CheckpointFile checkpoint(Simulation which) {
                return new CheckpointFile(file, owner);
            }

            @Override
            public Path history(Simulation which) {
                return folder;
            }

            @Override
            public BooleanSupplier pauses() {
                return pauses;
            }

            @Override
            public boolean due(Simulation which) {
                return asked.incrementAndGet() % checkpointSteps == 0;
            }

            @Override
            public void resumed(Simulation which, long nowMicros) {
                events.add("resumed at " + nowMicros);
            }

            @Override
            public void notWritten(Simulation which, IOException cause) {
                events.add("not written");
            }

            @Override
            public void notUsed(Simulation which, IOException cause) {
                events.add("not used: " + cause.getMessage());
            }
        };
    }

    private @Nullable SimulationResult run(SimulationWatch watch, int stopAfter) {
        return run(watch, stopAfter, 1);
    }

    private @Nullable SimulationResult run(SimulationWatch watch, int stopAfter, int threads) {
        AtomicInteger asked = new AtomicInteger();
        return new Experiment(Scenarios.grid(scenario), List.of(simulation), threads, watch)
                .run(simulation, () -> asked.incrementAndGet() > stopAfter);
    }

    private static void assertSame(@Nullable SimulationResult expected, @Nullable SimulationResult actual) {
        assertNotNull(expected);
        assertNotNull(actual);
        assertEquals(expected.traceHash(), actual.traceHash());
        assertEquals(expected.figures(), actual.figures());
        assertEquals(expected.groups(), actual.groups());
        assertEquals(expected.traffic(), actual.traffic());
        assertEquals(expected.measures(), actual.measures());
        assertEquals(Arrays.asList(expected.wirings()), Arrays.asList(actual.wirings()));
        assertEquals(expected.samples().size(), actual.samples().size());
        for (int i = 0; i < expected.samples().size(); i++) {
            assertEquals(
                    expected.samples().get(i).costs().mean(),
                    actual.samples().get(i).costs().mean());
            assertEquals(
                    expected.samples().get(i).rewirings().size(),
                    actual.samples().get(i).rewirings().size());
            assertEquals(
                    expected.samples().get(i).timeMicros(),
                    actual.samples().get(i).timeMicros());
        }
    }

    @Test
    void resumesAfterEveryStop() {
        SimulationResult expected = run(SimulationWatch.NONE, Integer.MAX_VALUE);
        for (int stops = 0; stops < 4; stops++) {
            assertNull(run(watch("me"), 40));
        }
        assertSame(expected, run(watch("me"), Integer.MAX_VALUE));
        assertEquals(
                List.of("resumed at 40000000", "resumed at 80000000", "resumed at 120000000", "resumed at 160000000"),
                events);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peers: 20, policies: [best-response]",
                "peers: 20, policies: [k-closest], preferences: zipf, groups.few: {count: 5}",
                "peers: 20, policies: [quorum-mesh]",
                "peers: 20, policies: [best-response], messages: {rate: 1}, faults: [{fault: partition, peers: 20%, from: 9s, until: 20s}]",
                "peers: 20, policies: [k-closest], faults: {fault: crash, peers: busiest 30%, from: 4s, until: 45s}",
                "peers: 100, policies: [bounded-best-response], protocol.view: partial"
            })
    void aStopBetweenAnyTwoEventsChangesNothing(String settings) throws IOException {
        plan("{mode: protocol, k: 3, seeds: 1, duration: 60s, warmup: 5s, sample: 2500ms, history: true,"
                + " protocol.epoch: 10s, churn: {model: exponential, session: 1m, absence: 10s}, " + settings + "}");
        checkpointSteps = Integer.MAX_VALUE;
        SimulationResult expected = run(watch("me"), Integer.MAX_VALUE);
        String history = HistoryRows.text(folder);
        SplittableRandom random = new SplittableRandom(1);
        pauses = random::nextBoolean;
        for (int stops = 0; stops < 8; stops++) {
            assertNull(run(watch("me"), random.nextInt(1, 8)));
        }
        assertSame(expected, run(watch("me"), Integer.MAX_VALUE));
        assertEquals(history, HistoryRows.text(folder));
        assertTrue(events.stream().allMatch(each -> each.startsWith("resumed")), events::toString);
        assertTrue(events.stream().anyMatch(each -> !each.endsWith("000000")), events::toString);
    }

    @Test
    void theHistoryResumesWithoutTheEventsAfterTheCheckpoint() throws IOException {
        plan(scenario.text() + "history: true\n");
        assertNotNull(run(watch("me"), Integer.MAX_VALUE));
        String expected = HistoryRows.text(folder);
        Files.delete(file);
        assertNull(run(watch("me"), 70));
        byte[] early = Files.readAllBytes(file);
        assertNull(run(watch("me"), 70));
        Files.write(file, early); // as if the process had been killed before the later checkpoint

        assertNotNull(run(watch("me"), Integer.MAX_VALUE));
        assertEquals(expected, HistoryRows.text(folder));

        Files.write(file, early);
        Files.delete(folder.resolve("history.csv.gz"));
        assertNotNull(run(watch("me"), Integer.MAX_VALUE));
        assertEquals(expected, HistoryRows.text(folder));
        assertEquals(List.of("resumed at 70000000", "resumed at 70000000"), events.subList(0, 2));
        assertTrue(events.get(2).contains("the events before the checkpoint are missing"), events.toString());
    }

    @Test
    @Tag("scripts")
    void recordsAndTimersResumeWithoutWhatFollowedTheCheckpoint() throws IOException {
        Files.writeString(folder.resolve("p.py"), """
    import random
    reads = []
    def choose(problem):
        problem.tell(problem.self, random.random(), after=25)
        return problem.candidates[:problem.k]
    def receive(problem, sender, value, peers):
        problem.record("drawn", value)
        return problem.current
    """);
        plan(scenario.text().replace("best-response", "p.py") + "history: true\n");
        SimulationResult expected = run(watch("me"), Integer.MAX_VALUE);
        String rows = records();
        Files.delete(file);
        assertNull(run(watch("me"), 100));
        byte[] early = Files.readAllBytes(file);
        assertNull(run(watch("me"), 70));
        Files.write(file, early);

        assertSame(expected, run(watch("me"), Integer.MAX_VALUE));
        assertEquals(rows, records());
        assertEquals(List.of("resumed at 100000000", "resumed at 100000000"), events);
    }

    private String records() throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(folder.resolve("records.csv.gz")))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theFloodWorkloadResumesToo() throws IOException {
        plan("""
            mode: protocol
            workload: flood
            peers: 30
            k: 3
            policies: [k-random]
            seeds: 1
            duration: 90s
            warmup: 30s
            sample: 30s
            """);
        SimulationResult expected = run(SimulationWatch.NONE, Integer.MAX_VALUE);
        for (int stops = 0; stops < 3; stops++) {
            assertNull(run(watch("me"), 25));
        }
        assertSame(expected, run(watch("me"), Integer.MAX_VALUE));
        assertEquals(3, events.size(), events.toString());
    }

    /**
     * With this many peers, a background thread computes the shortest paths for each observation, and may still be
     * doing so when the run is stopped.
     */
    @Test
    void backgroundSamplesAreTheSameAndNoneIsLost() throws IOException {
        plan("""
            mode: protocol
            peers: 140
            k: 3
            policies: [best-response]
            seeds: 1
            duration: 20s
            warmup: 4s
            sample: 2s
            join-over: 2s
            network: {latency: euclidean}
            protocol: {epoch: 5s}
            """);
        SimulationResult expected = run(SimulationWatch.NONE, Integer.MAX_VALUE);
        assertSame(expected, run(SimulationWatch.NONE, Integer.MAX_VALUE, 2));
        assertNull(run(watch("me"), 10, 2));
        assertSame(expected, run(watch("me"), Integer.MAX_VALUE, 2));
        assertEquals(List.of("resumed at 10000000"), events);
    }

    @Test
    void anUnusableCheckpointIsReportedAndKeptAndTheSimulationRestarts() throws IOException {
        SimulationResult expected = run(SimulationWatch.NONE, Integer.MAX_VALUE);
        assertNull(run(watch("me"), 50));
        byte[] unused = Files.readAllBytes(file);
        assertSame(expected, run(watch("another"), Integer.MAX_VALUE));
        assertTrue(events.get(0).contains("another scenario"), events.toString());
        assertTrue(events.get(0).endsWith("; the file is kept as " + file + ".unused-1"), events.toString());
        assertArrayEquals(unused, Files.readAllBytes(Path.of(file + ".unused-1")));
        Files.write(file, new byte[] {1, 2, 3});
        assertSame(expected, run(watch("me"), Integer.MAX_VALUE));
        assertTrue(events.get(1).contains("damaged") && events.get(1).endsWith(".unused-2"), events.toString());
    }

    @Test
    void aDiskThatCannotBeWrittenToDoesNotStopTheRun() throws IOException {
        Files.writeString(folder.resolve("cells"), "a file where the folder should be");
        assertSame(run(SimulationWatch.NONE, Integer.MAX_VALUE), run(watch("me"), Integer.MAX_VALUE));
        assertTrue(
                events.size() > 10 && events.stream().allMatch(each -> each.equals("not written")), events.toString());
    }
}
