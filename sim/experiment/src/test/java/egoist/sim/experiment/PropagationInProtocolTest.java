package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.Timer;
import egoist.protocol.message.Announcement;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.propagation.EveryCopy;
import egoist.sim.application.propagation.FirstArrivals;
import egoist.sim.application.propagation.PropagationResult;
import egoist.sim.application.propagation.Relaying;
import egoist.sim.application.propagation.SendingOrder;
import egoist.sim.application.registry.Applications;
import egoist.sim.engine.Carriage;
import egoist.sim.engine.FloodWorkload;
import egoist.sim.engine.LiveOverlay;
import egoist.sim.engine.Setting;
import egoist.sim.engine.Simulator;
import egoist.sim.measure.Measured;
import egoist.sim.network.NetworkInstance;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In an undisturbed simulation, flooded messages arrive at the times that the game computes. */
@Tag("slow")
class PropagationInProtocolTest {
    private static final int PEERS = 50;
    private static final Relaying BARE = new Relaying(0, 0, false, false);

    @TempDir
    private Path folder;

    /**
     * Simulated peers flood their announcements with the real protocol code. The first copy of each announcement must
     * reach each peer at the time that the propagation model computes.
     */
    @Test
    void announcementsOfRealPeersArriveWhenComputed() {
        FloodWorkload workload = new FloodWorkload(PEERS, true);
        long[][] arrivals = new long[PEERS][PEERS];
        for (long[] row : arrivals) {
            Arrays.fill(row, PropagationResult.NEVER);
        }
        try (Simulator simulator = workload.simulator()) {
            Announcement[][] known = new Announcement[PEERS][PEERS];
            for (int peer = 0; peer < PEERS; peer++) {
                for (int origin = 0; origin < PEERS; origin++) {
                    known[peer][origin] = simulator.life(peer).announcement(origin);
                }
            }
            simulator.check((now, peer) -> {
                for (int origin = 0; origin < PEERS; origin++) {
                    if (arrivals[origin][peer] == PropagationResult.NEVER
                            && now.life(peer).announcement(origin) != known[peer][origin]) {
                        long started = workload.wakeMicros(origin, Timer.ANNOUNCE, 0);
                        arrivals[origin][peer] = now.nowMicros() - started;
                    }
                }
            });
            simulator.run(FloodWorkload.START_MICROS + FloodWorkload.PERIOD_MICROS + 5_000_000);
            FirstArrivals computed =
                    new FirstArrivals(simulator.overlay(), workload, simulator.nowMicros(), BARE, SendingOrder.BY_ID);
            for (int origin = 0; origin < PEERS; origin++) {
                // A peer knows its own announcement at once, but does not store it with the announcements that it
                // receives from other peers.
                arrivals[origin][origin] = 0;
                assertArrayEquals(computed.from(origin).arrivalMicros(), arrivals[origin], "from " + origin);
            }
        }
    }

    private <R> R run(String more, BiFunction<SimulationResult, NetworkInstance, R> then) throws IOException {
        Path written = Files.writeString(folder.resolve("s.yaml"), """
            mode: protocol
            peers: 50
            k: 6
            seeds: 1
            duration: 4m
            warmup: 1m
            applications:
              - {application: propagation, message-kbytes: 62}
            """ + more);
        Scenario scenario =
                Scenarios.read(new ScenarioReader(), written, List.of()).orThrow();
        Simulation simulation = Scenarios.grid(scenario).simulations().get(0);
        return Objects.requireNonNull(
                new Experiment(Scenarios.grid(scenario), List.of(simulation)).run(simulation, () -> false, then));
    }

    private static List<Measured> propagation(List<Measured> measures) {
        return measures.stream()
                .filter(each -> each.name().startsWith("propagation-"))
                .toList();
    }

    /**
     * Computes the propagation measures on a static copy of a simulation's final links. The values equal those of the
     * simulation if no peer changes its links.
     */
    private static List<Measured> standingStill(SimulationResult run, NetworkInstance network) {
        ApplicationContext end = new ApplicationContext(
                        run.overlay(), network.delays(), network.bandwidths(), null, 4 * 60 * 1_000_000L)
                .drawing(new SeedStreams(1).replication(0).seed("applications", 0));
        return Applications.registry()
                .get("propagation")
                .create(Map.of("message-kbytes", 62))
                .measure(end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"k-random", "close-random"})
    void bothModesAgreeWhereDelaysAreFixed(String policy) throws IOException {
        String quiet = "policies: [" + policy + "]\nnetwork: {latency: euclidean}\n";
        boolean same = run(quiet, (run, network) -> {
            List<Measured> simulated = propagation(run.measures());
            assertEquals(35, simulated.size(), simulated.toString());
            assertEquals(standingStill(run, network), simulated);
            return true;
        });
        assertTrue(same);
    }

    /** Unlike the time until a message has reached most peers, this is defined even if a message is lost early. */
    private static double medianDelivery(List<Measured> measures) {
        return measures.stream()
                .filter(each -> each.name().equals("propagation-delivery-p50-ms"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void lossMakesTheDifference() throws IOException {
        String lossy = "policies: [k-random]\nnetwork: {latency: euclidean, loss: 0.3}\n";
        double later = run(lossy, (run, network) -> {
            List<Measured> simulated = propagation(run.measures());
            assertNotEquals(standingStill(run, network), simulated);
            return medianDelivery(simulated) - medianDelivery(standingStill(run, network));
        });
        assertTrue(later > 0, later + " ms later than without loss");
    }

    private Grid underChurn(String... overrides) {
        String text = """
            mode: protocol
            peers: 16
            k: 3
            seeds: 1
            policies: [close-random]
            duration: 100s
            warmup: 50s
            sample: 10s
            churn: {model: exponential, session: 60s, absence: 10s}
            """;
        return Grid.of(new ScenarioReader()
                .readSweep(folder.resolve("s.yaml"), text, List.of(overrides), folder)
                .orThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "partial"})
    void theRecordedOverlayIsThatOfTheSimulation(String view) {
        Grid grid = underChurn("protocol.view=" + view);
        Simulation simulation = grid.simulations().get(0);
        Setting setting = SimulationSettings.of(
                        grid.scenario(simulation),
                        simulation,
                        new NetworkCache(grid, grid.simulations()).of(simulation),
                        1)
                .actual();
        try (Simulator ahead = new Simulator(setting);
                Simulator twin = new Simulator(setting)) {
            ahead.run(40_000_000);
            Carriage recorded = ahead.carriage();
            recorded.neighbours(0, 100_000_000);
            for (long now = recorded.nowMicros(); now < 100_000_000; now += 3_000_000) {
                twin.run(now);
                Carriage current = twin.carriage();
                for (int peer = 1; peer < twin.peers(); peer++) {
                    assertArrayEquals(current.neighbours(peer, now), recorded.neighbours(peer, now));
                    assertEquals(current.delayMicros(0, peer, now), recorded.delayMicros(0, peer, now));
                }
            }
        }
    }

    @Test
    void everyEntryMeetsTheSameLinksAndFaults() {
        Grid grid = underChurn(
                "faults={fault: loss, probability: 0.3, from: 99s}",
                Stream.of(
                                "as: relay",
                                "as: tree, forwarding: tree",
                                "as: gossip, forwarding: {rule: gossip, mesh: 1}",
                                "as: flood, forwarding: flood")
                        .map(keys -> "{application: propagation, validation: 5s, " + keys + "}")
                        .collect(Collectors.joining(", ", "applications=[", "]")));
        Map<String, Double> all = Objects.requireNonNull(new Experiment(grid, grid.simulations())
                        .run(grid.simulations().get(0), () -> false))
                .measures()
                .stream()
                .filter(each -> each.at().isEmpty())
                .collect(Collectors.toMap(Measured::name, Measured::value));
        assertEquals(all.get("relay/propagation-delivery-p90-ms"), all.get("flood/propagation-delivery-p90-ms"));
        assertEquals(all.get("relay/propagation-reached"), all.get("flood/propagation-reached"));
        assertTrue(all.get("tree/propagation-requests") > 0 && all.get("gossip/propagation-reached") < 1);
    }

    @Test
    void aRunningOverlayCarriesEveryMessage() {
        FloodWorkload workload = new FloodWorkload(PEERS, true);
        int[] sources = IntStream.range(0, PEERS).toArray();
        Relaying serial = new Relaying(20_000, 3_000, false, false);
        try (Simulator simulator = workload.simulator()) {
            FirstArrivals computed = new FirstArrivals(
                    simulator.overlay(), workload, simulator.nowMicros(), serial, SendingOrder.random(3));
            PropagationResult[] results = new EveryCopy(new LiveOverlay(simulator), serial, SendingOrder.random(3))
                    .from(sources, simulator.nowMicros());
            for (PropagationResult result : results) {
                assertArrayEquals(computed.from(result.source()).arrivalMicros(), result.arrivalMicros());
            }
        }
    }
}
