package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.GeneratedDelays;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.Proximity;
import egoist.sim.network.model.BandwidthModels;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.network.model.LoadModels;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the code of large games on small ones, by lowering {@code exact-up-to} where that selects it. */
class LargeGameTest {
    private static final long PENALTY = 100_000_000;

    /** Hides from the game that a policy accepts shortlists. */
    private record WithAllPeers(WiringPolicy policy) implements WiringPolicy, PolicyHints {
        @Override
        public Wiring choose(WiringProblem problem) {
            return policy.choose(problem);
        }

        @Override
        public LinkUse linkUse() {
            return policy.linkUse();
        }

        @Override
        public int mostLinks(int degree) {
            return policy.mostLinks(degree);
        }

        @Override
        public boolean explores() {
            return false;
        }
    }

    /** Counts the link costs that are computed. */
    private record Counted(LinkCosts costs, AtomicLong count) implements LinkCosts {
        @Override
        public int peers() {
            return costs.peers();
        }

        @Override
        public boolean changes() {
            return false;
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            count.incrementAndGet();
            return costs.cost(from, to, atMicros);
        }

        @Override
        public void row(int from, long atMicros, int[] row) {
            count.addAndGet(peers());
            costs.row(from, atMicros, row);
        }

        @Override
        public boolean isComplete() {
            return costs.isComplete();
        }

        @Override
        public @Nullable Proximity proximity() {
            return costs.proximity();
        }
    }

    static LinkCosts delays(String model, Map<String, ?> values, int peers, long seed) {
        return new NetworkModels(
                        LatencyModels.registry().get(model).create(values),
                        JitterModels.registry().get("none").create(Map.of()),
                        LoadModels.registry().get("synthetic").create(Map.of()),
                        BandwidthModels.registry().get("synthetic").create(Map.of()),
                        0)
                .network(peers, new SeedStreams(seed))
                .delays();
    }

    private static CostTable table(LinkCosts costs) {
        return new CostTable(costs, PathAlgebra.ADDITIVE);
    }

    private static WiringPolicy policy(String name, Map<String, ?> values) {
        return WiringPolicies.registry().get(name).create(values);
    }

    private static WiringGame game(WiringPolicy policy, CostTable network, int degree, Map<String, ?> settings) {
        Map<String, Object> values = new HashMap<>(Map.of("exact-up-to", 2, "epochs", 3, "sources", 8));
        values.putAll(settings);
        GameConfig config = GameConfig.from(new Parameters(GameConfig.parameters(), values));
        return new WiringGame(config, policy, network, degree, null, PENALTY, new SeedStreams(1));
    }

    private static GameResult played(WiringGame game) {
        return Objects.requireNonNull(game.play(() -> false));
    }

    private static OverlayCosts last(GameResult result) {
        return result.samples().get(result.samples().size() - 1).costs();
    }

    private static OverlayCosts exact(Overlay overlay) {
        return OverlayCosts.of(
                overlay,
                PathAlgebra.ADDITIVE,
                IntStream.range(0, overlay.peers()).toArray(),
                null,
                PENALTY);
    }

    @Test
    void shortlistsGiveTheDecisionsThatAllPeersGive(@TempDir Path folder) throws IOException {
        String matrix =
                new GeneratedDelays(6).write(folder.resolve("delays.csv")).toString();
        String large =
                new GeneratedDelays(210).write(folder.resolve("large.csv")).toString();
        List<LinkCosts> networks = List.of(
                delays("geographic", Map.of(), 220, 1),
                delays("geographic", Map.of("access-spread", 0.0), 220, 2),
                delays("euclidean", Map.of(), 210, 3),
                delays("matrix", Map.of("file", matrix, "choose", "virtual"), 250, 4),
                delays("matrix", Map.of("file", large), 210, 5));
        List<WiringPolicy> policies = List.of(
                policy("k-random", Map.of()),
                policy("k-closest", Map.of()),
                policy("close-random", Map.of()),
                policy("close-random", Map.of("most-links", 7)),
                policy("close-random", Map.of("in-links", 2.0)));
        for (int i = 0; i < networks.size(); i++) {
            CostTable network = table(networks.get(i));
            for (WiringPolicy policy : policies) {
                GameResult whole = played(game(new WithAllPeers(policy), network, 4 + i % 2, Map.of()));
                GameResult listed = played(game(policy, network, 4 + i % 2, Map.of()));
                assertArrayEquals(whole.wirings(), listed.wirings(), policy + " in world " + i);
                assertEquals(whole.traceHash(), listed.traceHash());
                assertEquals(last(whole).mean(), last(listed).mean());
            }
        }
    }

    @Test
    void aGameComputesABoundedNumberOfCostsForEachPeer() {
        int peers = GamePlan.MANY_PEERS + 1;
        for (String name : List.of("k-random", "close-random", "scramble", "x-bot")) {
            Counted costs = new Counted(delays("geographic", Map.of(), peers, 1), new AtomicLong());
            CostTable network = table(costs);
            network.largestOfSample();
            played(game(policy(name, Map.of()), network, 4, Map.of("epochs", 2)));
            assertTrue(costs.count().get() < 200L * peers, name + ": " + costs.count());
        }
    }

    @Test
    void firstLinksRespectTheLimitEvenIfItLeavesNoSpareRoom() {
        CostTable network = PlaneWorld.of(200, 1);
        int[] degrees = IntStream.range(0, 200).map(peer -> 2).toArray();
        Wiring[] none = IntStream.range(0, 200).mapToObj(peer -> Wiring.EMPTY).toArray(Wiring[]::new);
        for (int room : new int[] {2, 3}) {
            int[] rooms = IntStream.range(0, 200).map(peer -> room).toArray();
            Wiring[] first = FirstLinks.completed(
                    none, degrees, rooms, network, peer -> true, new SeedStreams(room).random("start"));
            int[] inLinks = new int[200];
            for (int peer = 0; peer < first.length; peer++) {
                for (int neighbour : first[peer].toArray()) {
                    assertTrue(++inLinks[neighbour] <= room && !first[neighbour].contains(peer));
                }
            }
            assertTrue(IntStream.of(inLinks).sum() >= (room == 2 ? 396 : 400));
        }
        Overlay overlay = played(game(policy("close-random", Map.of("most-links", 7)), network, 4, Map.of()))
                .overlay();
        assertEquals(7, IntStream.of(overlay.degrees()).max().orElseThrow());
    }

    @Test
    void theOverlayFollowsTheWiringsAndTheChangingCosts() {
        CostTable network = PlaneWorld.drifting(40, 3);
        GameResult result =
                played(game(policy("best-response", Map.of("links", "both-ways")), network, 4, Map.of("sources", 40)));
        long endMicros = result.samples().get(1).timeMicros();
        for (int from = 0; from < 40; from++) {
            for (int to = 0; to < 40; to++) {
                boolean linked = result.wirings()[from].contains(to) || result.wirings()[to].contains(from);
                assertEquals(
                        linked ? network.cost(from, to, endMicros) : PathAlgebra.NO_LINK,
                        result.overlay().cost(from, to));
            }
        }
        assertEquals(exact(result.overlay()).mean(), last(result).mean(), 1e-6, "a sample of all peers is exact");
    }

    @Test
    void theReportedErrorMatchesTheDistanceFromTheExactCost() {
        double squares = 0;
        int seeds = 8;
        for (int seed = 0; seed < seeds; seed++) {
            CostTable network = table(delays("geographic", Map.of(), 500, seed));
            GameResult result =
                    played(game(policy("close-random", Map.of()), network, 4, Map.of("sources", 32, "epochs", 1)));
            OverlayCosts sampled = last(result);
            double error = network.sources(32).standardError(peer -> sampled.perMember()[peer]);
            double deviation = (sampled.mean() - exact(result.overlay()).mean()) / error;
            assertTrue(error < 0.04 * sampled.mean(), "seed " + seed + ": " + error);
            squares += deviation * deviation;
        }
        double typical = Math.sqrt(squares / seeds);
        assertTrue(typical > 0.4 && typical < 1.6, "the deviation is " + typical + " standard errors");
    }

    @Test
    void theTimeSeriesHasNoStepWhereTheSampleGrowsAndIsTheSameOnAnyThreads() {
        CostTable network = table(delays("geographic", Map.of(), 300, 1));
        WiringPolicy policy = policy("close-random", Map.of());
        Map<String, ?> settings = Map.of("sources", 50, "epochs", 20);
        GameResult one = played(game(policy, network, 4, settings));
        GameResult three = played(game(policy, network, 4, settings).withThreads(() -> 3));
        assertTrue(one.converged());
        assertEquals(
                last(one).mean(),
                one.samples().get(one.samples().size() - 2).costs().mean(),
                1e-6);
        assertEquals(
                one.samples().stream().map(sample -> sample.costs().mean()).toList(),
                three.samples().stream().map(sample -> sample.costs().mean()).toList());
    }

    @Test
    void aGroupIsMeasuredWithoutChangingTheMean() {
        CostTable network = PlaneWorld.of(100, 2);
        int[] group = {3, 50, 97};
        GameResult plain = played(game(policy("k-random", Map.of()), network, 4, Map.of()));
        GameResult also =
                played(game(policy("k-random", Map.of()), network, 4, Map.of()).measuringAlso(group));
        assertEquals(last(plain).mean(), last(also).mean());
        for (int peer : group) {
            assertEquals(exact(also.overlay()).perMember()[peer], last(also).perMember()[peer]);
        }
    }

    @Test
    void aGameCanBeStoppedWhileItIsMeasured() {
        AtomicInteger turns = new AtomicInteger();
        WiringGame game = game(policy("k-random", Map.of()), PlaneWorld.of(50, 2), 4, Map.of("epochs", 1))
                .watchedBy(progress -> turns.set(progress.turns()));
        assertNull(game.play(() -> turns.get() == 50));
    }

    /** Moves one link in each turn, and reads nothing. */
    private record Restless(int peers) implements WiringPolicy {
        @Override
        public Wiring choose(WiringProblem problem) {
            return Wiring.of((problem.self() + 1 + Math.floorMod(problem.seed(), peers - 1)) % peers);
        }

        @Override
        public Connectivity connectivity() {
            return Connectivity.RING;
        }
    }

    private static long costsComputed(WiringPolicy policy, int peers, int epochs) {
        AtomicLong count = new AtomicLong();
        CostTable network = table(new Counted(delays("geographic", Map.of(), peers, 1), count));
        played(game(policy, network, 2, Map.of("epochs", epochs)));
        return count.get();
    }

    @Test
    void tManComputesOnlyAFewCostsInATurn() {
        int peers = GamePlan.MANY_PEERS + 1;
        long costs = costsComputed(policy("t-man", Map.of()), peers, 2);
        assertTrue(costs < 400L * peers, costs / peers + " for each peer");
    }

    /** Takes the costs of all links, as the policy did when they were always computed. */
    private record WithAllCosts(WiringPolicy policy) implements PolicyDecorator {
        private static WiringProblem whole(WiringProblem problem) {
            return problem.withCosts(problem.overlay(), problem.linkCosts());
        }

        @Override
        public WiringPolicy around(WiringPolicy other) {
            return new WithAllCosts(other);
        }

        @Override
        public Decision decide(WiringProblem problem) {
            return Decision.of(policy, whole(problem));
        }

        @Override
        public Memory remember(WiringProblem problem, Wiring chosen) {
            return policy.remember(whole(problem), chosen);
        }
    }

    @Test
    void tManChoosesTheSameLinksAsWithAllCosts() {
        CostTable network = table(delays("geographic", Map.of(), 300, 1));
        WiringPolicy policy = policy("t-man", Map.of());
        assertEquals(
                played(game(new WithAllCosts(policy), network, 3, Map.of())).traceHash(),
                played(game(policy, network, 3, Map.of())).traceHash());
    }

    private static List<Integer> measuredEpochs(Map<String, ?> settings) {
        GameResult result = played(game(new Restless(30), PlaneWorld.of(30, 1), 1, settings));
        return IntStream.rangeClosed(1, result.samples().size())
                .filter(epoch -> result.samples().get(epoch - 1).costs().isMeasured())
                .boxed()
                .toList();
    }

    @Test
    void earlyEpochsAreMeasuredAtPowersOfTwoAndLateOnesEvenly() {
        assertEquals(List.of(1, 2, 4, 6, 7, 8, 9, 10, 11, 12), measuredEpochs(Map.of("epochs", 12)));
        assertEquals(
                List.of(1, 2, 4, 8, 16, 32, 52, 56, 60, 64, 68, 72, 76, 80, 84, 88, 92, 96, 100),
                measuredEpochs(Map.of("epochs", 100, "sources", 100)));
        // Without more sources, skipping late epochs would weaken the check whether the game has settled.
        assertEquals(6 + 51, measuredEpochs(Map.of("epochs", 100, "sources", 8)).size());
        assertEquals(
                12, measuredEpochs(Map.of("epochs", 12, "measure-epochs", 10)).size());
    }
}
