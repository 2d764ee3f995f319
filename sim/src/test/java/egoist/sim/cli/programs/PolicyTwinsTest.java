package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.program.CheckedPolicy;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Deliveries;
import egoist.protocol.policy.Discovery;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Programs;
import egoist.sim.cli.PolicyRuns;
import egoist.sim.program.OwnPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example scripts do what their built-in twins do. */
@Tag("slow")
class PolicyTwinsTest {
    private static final Path SCENARIO = Path.of("../scenarios/examples/policies/twins.yaml");
    private static final List<String> TWINS =
            List.of("bitcoin", "close-random", "perigee-subset", "scramble", "cardano");

    private static final int PEERS = 40;
    private static final int DEGREE = 4;

    @TempDir
    private Path folder;

    /**
     * A run that is small enough for this test would be mostly noise. Instead, on each of many problems, both must keep the same
     * links, take the same nearest peers and select the same search. Their other links are random, and avoid partners.
     */
    @ParameterizedTest
    @ValueSource(strings = {"bitcoin", "close-random", "perigee-subset", "scramble", "cardano"})
    void decisionByDecision(String name) {
        Programs.assumeInstalled("python3");
        WiringPolicy twin = WiringPolicies.registry().get(name).create(Map.of());
        Path file = SCENARIO.resolveSibling(name.replace('-', '_') + ".py");
        WiringPolicy script = (WiringPolicy)
                OwnPrograms.all().open(file, WiringPolicy.class).entry().create(Map.of());
        try (CheckedPolicy checked = CheckedPolicy.of(script)) {
            assertEquals(
                    Discovery.of(twin.reads(DEGREE), DEGREE),
                    Discovery.of(script.reads(DEGREE), DEGREE),
                    checked.program().entry().name());
            assertEquals(PolicyInputs.nearestNeeded(twin, DEGREE), PolicyInputs.nearestNeeded(script, DEGREE));
            for (int seed = 0; seed < 40; seed++) {
                WiringProblem problem = problem(seed);
                Wiring own = script.choose(problem);
                assertEquals(DEGREE, own.size());
                assertEquals(
                        determined(twin, problem, twin.choose(problem)),
                        determined(twin, problem, own),
                        "seed " + seed);
                assertTrue(Arrays.stream(own.toArray()).noneMatch(problem.observed()::linksHere), "seed " + seed);
            }
        }
    }

    /** Returns the chosen links that are not random. Cardano breaks ties at random, so its are given by their scores. */
    private static List<Integer> determined(WiringPolicy twin, WiringProblem problem, Wiring chosen) {
        Reads reads = twin.reads(DEGREE);
        int[] current = problem.current().toArray();
        int[] free = Arrays.stream(problem.linkable())
                .filter(peer -> !problem.observed().linksHere(peer))
                .toArray();
        int[] scores = Deliveries.of(problem, reads.count(Input.FIRSTS), false).firstsAmongNeighbours();
        return IntStream.concat(
                        IntStream.of(current), IntStream.of(KClosest.best(problem, free, reads.count(Input.NEAREST))))
                .distinct()
                .filter(chosen::contains)
                .map(peer -> reads.has(Input.FIRSTS) ? scores[Arrays.binarySearch(current, peer)] : peer)
                .sorted()
                .boxed()
                .toList();
    }

    /** Returns the problem of peer 0 in a random overlay with two-way links. */
    private static WiringProblem problem(int seed) {
        SplitMix64 random = new SplitMix64(seed);
        int[] members = IntStream.range(0, PEERS).toArray();
        int[] costs = random.ints(PEERS, 1_000, 100_000).toArray();
        costs[0] = PathAlgebra.NO_LINK;
        Overlay overlay = new Overlay(PEERS, 2 * DEGREE);
        int[] current = {};
        for (int peer : members) {
            int[] links = random.ints(0, PEERS)
                    .filter(other -> other != peer && overlay.cost(peer, other) == PathAlgebra.NO_LINK)
                    .distinct()
                    .limit(DEGREE)
                    .toArray();
            current = peer == 0 ? links : current;
            for (int other : links) {
                int cost = peer == 0 || other == 0 ? costs[peer + other] : random.nextInt(1_000, 100_000);
                overlay.add(peer, other, cost);
                overlay.add(other, peer, cost);
            }
        }
        return new WiringProblem(
                new Chooser(0, DEGREE, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, costs, members),
                Wiring.of(current),
                seed,
                Memory.NONE);
    }

    @Tag("experiment")
    @ParameterizedTest
    @ValueSource(strings = {"game", "full", "partial"})
    void overTenSeeds(String kind) throws IOException {
        Programs.assumeInstalled("python3");
        List<String> settings = new ArrayList<>();
        if (!kind.equals("game")) {
            settings.addAll(List.of(
                    "mode=protocol",
                    "protocol.view=" + kind,
                    "churn={model: exponential, session: 30m, absence: 3m, begin: 60s}"));
        }
        if (kind.equals("partial")) {
            settings.add("messages={rate: 0.2, sources: 20, forwarding: flood}");
        }
        PolicyRuns runs = new PolicyRuns(folder);
        runs.run(SCENARIO, settings.toArray(String[]::new)).expect(0);
        for (String twin : TWINS) {
            String script = twin.replace('-', '_') + ".py";
            assertEquals(
                    1, runs.summary(script, "path_cost_mean") / runs.summary(twin, "path_cost_mean"), 0.02, script);
            if (!kind.equals("game")) {
                assertEquals(
                        1,
                        runs.summary(script, "control_bits_per_s") / runs.summary(twin, "control_bits_per_s"),
                        0.1,
                        script);
            }
        }
    }
}
