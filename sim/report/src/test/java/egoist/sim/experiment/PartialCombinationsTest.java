package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Registry;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.checkpoint.CheckpointFile;
import egoist.sim.engine.Simulator;
import egoist.sim.group.Group;
import egoist.sim.group.Membership;
import egoist.sim.report.csv.SimulationRows;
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
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scenarios that combine partial views with other features at random keep the peers' limits, and give the same result
 * when they are stopped and resumed on more threads.
 */
@Tag("slow")
class PartialCombinationsTest {
    @TempDir
    private Path folder;

    private SplitMix64 random = new SplitMix64(0);

    private boolean publishes;

    /** The number of each peer's open links, at every virtual second. */
    private final Map<Long, int[]> outLinks = new TreeMap<>();

    private record Outcome(SimulationResult result, Membership groups) {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("egoist.combinations", Effort.cases(6, 500)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsItsPromises(long seed) throws IOException {
        checkPromises(seed, "");
    }

    /** Returns the policies that run with partial views. */
    static Stream<String> policies() {
        return WiringPolicies.registry().entries().stream()
                .filter(entry -> PartialViews.refusal(entry.create(Map.of())).isEmpty())
                .map(Registry.Entry::name);
    }

    @ParameterizedTest
    @MethodSource("policies")
    @Tag("slow")
    void everyPolicyKeepsThem(String policy) throws IOException {
        checkPromises(policy.hashCode() >>> 2, policy);
    }

    /** @param policy the main policy; empty to draw one */
    private void checkPromises(long seed, String policy) throws IOException {
        random = new SplitMix64(SplitMix64.mix(seed));
        String text = scenario(seed, policy);
        Scenario scenario = Scenarios.read(
                        new ScenarioReader(), Files.writeString(folder.resolve("s.yaml"), text), List.of())
                .orThrow();
        Grid grid = Scenarios.grid(scenario);
        Simulation simulation = grid.simulations().get(0);
        Experiment experiment = new Experiment(grid, List.of(simulation), 1, new SimulationWatch() {
            @Override
            public void advanced(Simulation which, Simulator simulator, long durationMicros) {
                outLinks.put(
                        simulator.nowMicros(),
                        IntStream.range(0, simulator.peers())
                                .map(peer -> simulator.wiring(peer).size())
                                .toArray());
            }
        });
        Outcome whole = Objects.requireNonNull(experiment.run(
                simulation, () -> false, (result, network) -> new Outcome(result, experiment.groups(simulation))));
        checkLinks(scenario, simulation, whole, text);

        AtomicInteger seconds = new AtomicInteger(1 + random.nextInt(200));
        assertNull(resumable(grid, simulation, 1).run(simulation, () -> seconds.decrementAndGet() < 0), text);
        SimulationResult resumed =
                Objects.requireNonNull(resumable(grid, simulation, 2).run(simulation, () -> false));
        assertEquals(whole.result.traceHash(), resumed.traceHash(), text);
        assertEquals(SimulationRows.of(whole.result), SimulationRows.of(resumed), text);
    }

    private Experiment resumable(Grid grid, Simulation simulation, int threads) {
        return new Experiment(grid, List.of(simulation), threads, new SimulationWatch() {
            @Override
            public CheckpointFile checkpoint(Simulation which) {
                return new CheckpointFile(folder.resolve("one.checkpoint"), "test");
            }

            @Override
            public void notWritten(Simulation which, IOException cause) {
                throw new AssertionError(cause);
            }

            @Override
            public void notUsed(Simulation which, IOException cause) {
                throw new AssertionError(cause);
            }
        });
    }

    private void checkLinks(Scenario scenario, Simulation simulation, Outcome run, String text) {
        Wiring[] wirings = run.result.wirings();
        for (int peer = 0; peer < wirings.length; peer++) {
            int self = peer;
            Group group = run.groups.groups().get(run.groups.of(peer));
            WiringPolicy policy = group.policy() == null
                    ? scenario.policies().get(0).made()
                    : group.policy().made();
            String where = "peer " + peer + " of " + group.name() + "\n" + text;
            int budget = policy.degree(group.degree(simulation.degree()), wirings.length, peer);
            // Old links stay open until all requests for new ones are answered or time out, which takes 3 s unless the
            // peer is paused. Two such swaps may follow each other between observations.
            int allowedSeconds = 2 * 4 + (text.contains("pause") ? 60 : 0);
            int seconds = 0;
            for (int[] counts : outLinks.values()) {
                seconds = counts[peer] > budget ? seconds + 1 : 0;
                assertTrue(seconds <= allowedSeconds && counts[peer] <= 2 * budget, where);
            }
            assertFalse(!group.acceptsLinks() && Arrays.stream(wirings).anyMatch(other -> other.contains(self)), where);
        }
        assertTrue(Arrays.stream(wirings).filter(wiring -> wiring.size() > 0).count() > wirings.length / 3, text);
    }

    private String scenario(long seed, String policy) throws IOException {
        Files.writeString(
                folder.resolve("sessions.csv"),
                IntStream.range(0, 50)
                        .mapToObj(node -> "n" + node + "," + node + "," + (100 + 2 * node) + "\nn" + node + ","
                                + (110 + 2 * node) + ",900\n")
                        .collect(Collectors.joining("", "node,up_s,down_s\n", "")));
        // A given policy may need messages to score its links.
        publishes = random.nextInt(3) == 0 || !policy.isEmpty();
        return "mode: protocol\nseeds: 1\nduration: 240s\nwarmup: 120s\nsample: 40s\nseed: " + seed
                + "\npeers: " + (20 + random.nextInt(30)) + "\nk: " + (3 + random.nextInt(4))
                + "\nprotocol: {view: partial" + sometimes(3, ", view-size: 8") + sometimes(4, ", epoch: 30s") + "}"
                + "\npolicies: [" + (policy.isEmpty() ? policy() : policy) + "]"
                + "\nnetwork: {latency: " + oneOf("geographic", "euclidean", "barabasi-albert")
                + sometimes(3, ", loss: 0.03") + sometimes(3, ", jitter: heavy-tailed") + "}"
                + "\ngroups:\n  a: {share: 25%" + group() + "}\n  b: {count: 2" + group() + "}"
                + sometimes(2, "\nchurn: " + churn())
                + sometimes(2, "\nfaults: [{from: 70s, until: 130s, fault: " + fault() + "}]")
                + sometimes(2, "\ngame: {exact-up-to: 2, sources: 8}")
                + (publishes
                        ? "\nmessages: {rate: 0.2, sources: 3, forwarding: "
                                + oneOf("flood", "announce", "gossip", "square-root", "fastest") + "}"
                        : "")
                + sometimes(4, "\npreferences: zipf")
                + sometimes(4, "\njoin-over: 60s")
                + sometimes(
                        2,
                        "\napplications: ["
                                + oneOf(
                                        "{application: propagation, sources: 2}",
                                        "graph",
                                        "updates",
                                        "disjoint-paths",
                                        "multipath")
                                + "]")
                + sometimes(
                        2,
                        "\nmisbehaviour: {share: 0.1, " + oneOf("cost-factor: 0.1", "cost-factor: 5", "relay: false")
                                + "}")
                + "\n";
    }

    private String group() {
        return sometimes(4, ", accepts-links: false")
                + sometimes(3, ", k: " + (2 + random.nextInt(5)))
                + sometimes(2, ", policy: " + policy())
                + sometimes(5, ", access: 30ms")
                + sometimes(6, ", weight: 5")
                + sometimes(6, ", churn: " + churn());
    }

    private String policy() {
        if (publishes && random.nextBoolean()) {
            return oneOf("gossipsub", "perigee-subset", "perigee-vanilla", "perigee-ucb", "scramble", "cardano");
        }
        return oneOf(
                "bounded-best-response",
                "{policy: bounded-best-response, landmarks: 8, most-links: 9}",
                "{policy: bounded-best-response, budget-kbps: 1}",
                "{policy: bounded-best-response, budget-kbps: 4, redundancy: 0}",
                "{policy: close-random, budget-kbps: 1}",
                "k-random",
                "k-closest",
                "close-random",
                "x-bot",
                "t-man",
                "bitcoin",
                "gossipsub-unscored");
    }

    private String churn() {
        return random.nextInt(4) == 0
                ? "{model: trace, file: sessions.csv}"
                : "{model: " + oneOf("exponential", "pareto", "weibull") + ", session: 4m, absence: 20s}";
    }

    private String fault() {
        return oneOf(
                "loss",
                "partition, peers: 40%",
                "cut, peers: 20%",
                "slow, peers: 20%",
                "reorder",
                "duplicate",
                "pause, peers: 20%",
                "drift, peers: 30%, ppm: -50000",
                "hidden, peers: 50%");
    }

    private String oneOf(String... texts) {
        return texts[random.nextInt(texts.length)];
    }

    private String sometimes(int oneIn, String text) {
        return random.nextInt(oneIn) == 0 ? text : "";
    }
}
