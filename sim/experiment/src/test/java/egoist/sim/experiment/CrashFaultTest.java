package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Overlay;
import egoist.sim.Effort;
import egoist.sim.engine.Simulator;
import egoist.sim.result.Note;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fault {@code crash} stops exactly the peers that it names, for exactly its period. */
@Tag("slow")
class CrashFaultTest {
    private static final long SECOND = 1_000_000;
    private static final String STUDY =
            "{mode: protocol, peers: 20, k: 3, seeds: 1, policies: [k-closest], join-over: 5s, warmup: 1m, duration: 3m}";

    @TempDir
    Path folder;

    private OneSimulation simulation(String overrides) {
        return OneSimulation.of(folder, STUDY, overrides);
    }

    private static Set<Integer> offline(Simulator simulator, long micros) {
        simulator.run(micros);
        return IntStream.range(0, simulator.peers())
                .filter(peer -> !simulator.present(peer))
                .boxed()
                .collect(Collectors.toSet());
    }

    private Set<Integer> victims(String peers, String overrides) {
        try (Simulator simulator = simulation("faults={fault: crash, from: 6s, peers: " + peers + "}; " + overrides)
                .simulator()) {
            assertEquals(Set.of(), offline(simulator, 6 * SECOND));
            return offline(simulator, 6 * SECOND + 1);
        }
    }

    @Test
    void aShareIsExactNestedAlikeForAllPoliciesAndDrawnForEachSeed() {
        Set<Set<Integer>> drawn = new HashSet<>();
        for (int seed = 1; seed <= 4; seed++) {
            Set<Integer> few = victims("10%", "seed=" + seed);
            Set<Integer> many = victims("30%", "policies=k-random; seed=" + seed);
            assertEquals(List.of(2, 6), List.of(few.size(), many.size()));
            assertTrue(many.containsAll(few));
            assertTrue(drawn.add(many));
        }
        assertTrue(drawn.add(victims("30%/2", "seed=1")));
    }

    @Test
    void aCountSelectsThePeersOfTheSameShare() {
        assertEquals(victims("25%", "seed=1"), victims("5 peers", "seed=1"));
        assertEquals(victims("5%/2", "seed=1"), victims("1 peer/2", "seed=1"));
        assertEquals(victims("busiest 15%", "seed=1"), victims("busiest 3", "seed=1"));
        assertEquals(victims("busiest 15%", "seed=1"), victims("busiest 3 peers", "seed=1"));
        assertEquals(20, victims("99 peers", "seed=1").size());
    }

    /** The ranking's numbers come from the scenario, so they are compared with what the simulator does. */
    @Test
    void everyCrashHitsFurtherPeersAndAsManyAsTheAnswerSays() {
        Random random = new Random(1);
        for (int round = 0; round < Effort.cases(12, 300); round++) {
            boolean churn = round % 2 == 1;
            List<String> faults = new ArrayList<>();
            for (int wave = 1; wave <= 3; wave++) {
                String peers =
                        List.of("20%", "4 peers", "20%/2", "busiest 4").get(random.nextInt(churn && wave < 3 ? 3 : 4));
                faults.add("{fault: crash, peers: " + peers + ", from: " + 10 * wave + "s, until: "
                        + (10 * wave + random.nextInt(11, 40)) + "500ms}");
            }
            String study = "seed=" + round + "; faults=" + faults
                    + (churn ? "; churn={model: exponential, session: 30s, absence: 15s, crashes: 1, begin: 6s}" : "");
            OneSimulation simulation = simulation(study);
            List<Note> said = new Sweep(
                            simulation.grid().scenario(simulation.simulation()),
                            Map.of(
                                    simulation.simulation().point(),
                                    simulation.grid().scenario(simulation.simulation())))
                    .faultEffects();
            try (Simulator simulator = simulation.simulator()) {
                for (int wave = 1; wave <= 3; wave++) {
                    int before = offline(simulator, 10 * wave * SECOND).size();
                    int hit = offline(simulator, 10 * wave * SECOND + 1).size() - before;
                    assertEquals(List.of(hit), said.get(wave - 1).statement().numbers(), study);
                    assertTrue(churn || hit == 4, study);
                }
            }
        }
    }

    @Test
    void theFirstPeerAGroupAndARegionCanCrash() {
        assertEquals(Set.of(0), victims("0", "seed=1"));
        assertEquals(Set.of(3, 4, 5), victims("few", "groups.few={names: 3-5}"));
        OneSimulation network = simulation("seed=1");
        List<String> regions = new NetworkCache(network.grid(), network.grid().simulations())
                .of(network.simulation())
                .network
                .resolver()
                .regions();
        assertEquals(
                IntStream.range(0, 20)
                        .filter(peer -> regions.get(peer).equals(regions.get(0)))
                        .boxed()
                        .collect(Collectors.toSet()),
                victims(regions.get(0), "seed=1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol.view=full", "protocol.view=partial", "policies=best-response-both-ways; k=4"})
    void theBusiestPeersHaveTheMostLinksAtThatMoment(String variant) {
        try (Simulator simulator = simulation("faults={fault: crash, from: 90s, peers: busiest 20%}; " + variant)
                .simulator()) {
            simulator.run(90 * SECOND);
            Overlay links = simulator.overlay();
            IntUnaryOperator neighbours = peer -> (int) IntStream.range(0, 20)
                    .filter(other -> links.cost(peer, other) >= 0 || links.cost(other, peer) >= 0)
                    .count();
            assertEquals(
                    IntStream.range(0, 20)
                            .map(neighbours)
                            .sorted()
                            .skip(16)
                            .boxed()
                            .toList(),
                    offline(simulator, 90 * SECOND + 1).stream()
                            .map(neighbours::applyAsInt)
                            .sorted()
                            .toList());
        }
    }

    /** The first crash begins while peers still join, and the second overlaps it. */
    @ParameterizedTest
    @ValueSource(strings = {"full", "partial"})
    void aPeerIsOfflineWhileItsChurnOrAnyCrashSaysSo(String view) {
        String churn = "churn={model: exponential, session: 30s, absence: 15s}; protocol.view=" + view;
        String faults =
                "; faults=[{fault: crash, peers: 0-9, from: 2s, until: 60s}, {fault: crash, peers: 5-14, from: 40s, until: 90s}]";
        try (Simulator plain = simulation(churn).simulator();
                Simulator faulty = simulation(churn + faults).simulator()) {
            for (int second = 1; second <= 120; second++) {
                Set<Integer> expected = new HashSet<>(offline(plain, second * SECOND));
                if (second > 2 && second <= 60) {
                    IntStream.range(0, 10).forEach(expected::add);
                }
                if (second > 40 && second <= 90) {
                    IntStream.range(5, 15).forEach(expected::add);
                }
                assertEquals(expected, offline(faulty, second * SECOND), "at " + second);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol.view=full", "protocol.view=partial", "network.loss=0.1", "messages={rate: 0.2}"})
    void aCrashHasTheResultsOfTheSameTrace(String variant) throws IOException {
        Files.writeString(folder.resolve("sessions.csv"), "node,up_s,down_s\n0,0,70\n0,130,999\n1,0,70\n1,130,999\n");
        SimulationResult traced = simulation(
                        "churn={model: trace, file: sessions.csv, assign: by-name, crashes: 1}; " + variant)
                .run();
        SimulationResult crashed = simulation("faults={fault: crash, peers: 0-1, from: 70s, until: 130s}; " + variant)
                .run();
        assertEquals(traced.figures(), crashed.figures());
        assertEquals(19, OneSimulation.value(crashed.measures(), "mean-present"));
        assertEquals(
                List.of("churn-per-s"),
                traced.measures().stream()
                        .filter(each -> !crashed.measures().contains(each))
                        .map(each -> each.name())
                        .toList());
    }
}
