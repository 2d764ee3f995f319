package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.landmark.Workers;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.LandmarkRoutes;
import egoist.sim.measure.PoolWorkers;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntBinaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedGameTest {
    private static final WiringPolicy BOUNDED = policy("bounded-best-response", Map.of());
    private static final Map<String, ?> LARGE = Map.of("epochs", 3, "exact-up-to", 2, "sources", 16);

    private static WiringPolicy policy(String name, Map<String, ?> values) {
        return WiringPolicies.registry().get(name).create(values);
    }

    private static WiringGame game(WiringPolicy policy, CostTable network, int k, long seed, Map<String, ?> values) {
        GameConfig config = GameConfig.from(new Parameters(GameConfig.parameters(), values));
        return new WiringGame(config, policy, network, k, null, 100_000_000, new SeedStreams(seed));
    }

    private static GameResult play(WiringGame game) {
        return Objects.requireNonNull(game.play(() -> false));
    }

    private static double cost(GameResult result) {
        return result.samples().get(result.samples().size() - 1).costs().mean();
    }

    private static CostTable network(int peers, IntBinaryOperator cost) {
        LinkCosts costs = new LinkCosts() {
            @Override
            public int peers() {
                return peers;
            }

            @Override
            public boolean changes() {
                return false;
            }

            @Override
            public int cost(int from, int to, long atMicros) {
                return from == to ? PathAlgebra.NO_LINK : cost.applyAsInt(from, to);
            }

            @Override
            public void row(int from, long atMicros, int[] row) {
                Arrays.setAll(row, to -> cost(from, to, atMicros));
            }
        };
        return new CostTable(costs, PathAlgebra.ADDITIVE);
    }

    @Test
    void comesCloseToExactBestResponseAndBeatsCloseRandom() {
        CostTable network = PlaneWorld.of(60, 1);
        WiringPolicy exact = policy("best-response", Map.of("links", "both-ways", "most-links", 7));
        WiringPolicy close = policy("close-random", Map.of("most-links", 7));
        double bounded = cost(play(game(BOUNDED, network, 4, 1, Map.of("epochs", 20))));
        assertTrue(bounded < 1.03 * cost(play(game(exact, network, 4, 1, Map.of("epochs", 6)))));
        assertTrue(bounded < 0.85 * cost(play(game(close, network, 4, 1, Map.of()))));
    }

    /** With 200 peers, several peers decide on the same links before any of their changes is made. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void noEpochSplitsTheOverlayOrExceedsTheLimit(int k) {
        for (int seed = 0; seed < Effort.cases(3, 60); seed++) {
            CostTable network = seed % 3 == 2 ? PlaneWorld.drifting(200, seed) : PlaneWorld.of(200, seed);
            Map<String, ?> values =
                    Map.of("epochs", 8, "measure-epochs", 8, "order", "random", "exact-up-to", 2, "sources", 16);
            GameResult result =
                    play(game(policy("bounded-best-response", Map.of("landmarks", 4)), network, k, seed, values));
            // Random first links need not connect all peers at k = 2.
            boolean connected = false;
            for (EpochSample sample : result.samples()) {
                assertTrue(!connected || sample.costs().unreachablePairs() == 0, "seed " + seed);
                connected = sample.costs().unreachablePairs() == 0;
            }
            assertTrue(connected, "seed " + seed);
            for (int peer = 0; peer < 200; peer++) {
                int opened = BOUNDED.degree(k, 200, peer);
                assertEquals(opened, result.wirings()[peer].size());
                assertTrue(result.overlay().degree(peer) <= BOUNDED.mostLinks(opened), "seed " + seed);
            }
        }
    }

    @Test
    void redundancyGivesNearlyEveryPeerAnInLink() {
        CostTable network = PlaneWorld.of(200, 8);
        long[] weak = DoubleStream.of(0, 0.05)
                .mapToObj(share -> policy("bounded-best-response", Map.of("redundancy", share)))
                .map(policy -> play(game(policy, network, 4, 8, Map.of("epochs", 10, "exact-up-to", 2)))
                        .overlay())
                .mapToLong(overlay -> Arrays.stream(overlay.degrees())
                        .filter(links -> links <= 2)
                        .count())
                .toArray();
        assertTrue(weak[0] > 30 && weak[1] < 5, Arrays.toString(weak));
    }

    @Test
    void byDefaultFewPeersLackAnInLink() {
        CostTable network = PlaneWorld.of(200, 8);
        Overlay links = play(game(policy("bounded-best-response", Map.of()), network, 6, 8, Map.of("epochs", 10)))
                .overlay();
        long weak = Arrays.stream(links.degrees()).filter(count -> count <= 3).count();
        assertTrue(weak < 10, weak + " peers have no in-link");
    }

    @Test
    void anyNumberOfThreadsPlaysTheSameGame() {
        CostTable network = PlaneWorld.of(6_200, 2);
        WiringPolicy quick = policy("bounded-best-response", Map.of("landmarks", 8, "probes", 8));
        GameResult one = play(game(quick, network, 4, 2, LARGE));
        AtomicInteger calls = new AtomicInteger();
        GameResult several = play(game(quick, network, 4, 2, LARGE).withThreads(() -> 2 + calls.incrementAndGet() % 2));
        assertEquals(one.traceHash(), several.traceHash());
        assertArrayEquals(one.wirings(), several.wirings());
        assertEquals(cost(one), cost(several));
    }

    @Test
    void peersSeeOnlyRoundTrips() {
        CostTable plane = PlaneWorld.of(100, 3);
        CostTable even = network(100, (from, to) -> 2 * plane.cost(from, to, 0));
        CostTable uneven = network(100, (from, to) -> (from < to ? 1 : 3) * plane.cost(from, to, 0));
        GameResult first = play(game(BOUNDED, even, 4, 3, LARGE));
        GameResult second = play(game(BOUNDED, uneven, 4, 3, LARGE));
        assertEquals(first.traceHash(), second.traceHash());
        assertNotEquals(cost(first), cost(second));
    }

    @Test
    void linksOnlyPairsThatCanExchangeMessages() {
        CostTable plane = PlaneWorld.of(60, 4);
        CostTable holes =
                network(60, (from, to) -> (from + to) % 3 == 0 ? PathAlgebra.NO_LINK : plane.cost(from, to, 0));
        GameResult result = play(game(BOUNDED, holes, 4, 4, Map.of("epochs", 5)));
        for (int peer = 0; peer < 60; peer++) {
            for (int other : result.wirings()[peer].toArray()) {
                assertNotEquals(0, (peer + other) % 3);
            }
        }
    }

    @Test
    void growsByJoinsAndHasHubsWithoutALimit() {
        CostTable star = network(80, (from, to) -> from == 0 || to == 0 ? 1_000 : 50_000);
        WiringPolicy unlimited = policy("bounded-best-response", Map.of("most-links", 0));
        GameResult result = play(game(unlimited, star, 4, 5, Map.of("epochs", 6, "start", "joins")));
        assertEquals(79, result.overlay().degree(0));
        assertEquals(0, result.samples().get(0).costs().unreachablePairs());
    }

    @Test
    void stopsWithinAnEpoch() {
        AtomicInteger turns = new AtomicInteger();
        WiringGame game = game(BOUNDED, PlaneWorld.of(300, 6), 4, 6, LARGE).watchedBy(at -> turns.set(at.turns()));
        assertNull(game.play(() -> turns.get() > 100));
        assertTrue(turns.get() < 110);
    }

    @Test
    void landmarkRoutesFollowLinksAndAreShortestIfAllPeersAreLandmarks() {
        GameResult result = play(game(BOUNDED, PlaneWorld.of(100, 7), 4, 7, LARGE));
        Overlay overlay = result.overlay();
        int[] all = IntStream.range(0, 100).toArray();
        LandmarkRoutes few = new LandmarkRoutes(overlay, all, 4, cost(result), 7, Workers.ONE, () -> false);
        for (int to = 1; to < 100; to++) {
            List<Integer> route = few.route(0, to);
            assertEquals(List.of(0, to), List.of(route.get(0), route.get(route.size() - 1)));
            assertEquals(route.size(), route.stream().distinct().count());
            for (int hop = 1; hop < route.size(); hop++) {
                assertNotEquals(PathAlgebra.NO_LINK, overlay.cost(route.get(hop - 1), route.get(hop)));
            }
        }
        assertTrue(few.compare(new SplitMix64(7)).stretch() > 1.05);
        LandmarkRoutes.Comparison exact = new LandmarkRoutes(
                        overlay, all, 100, cost(result), 7, new PoolWorkers(2), () -> false)
                .compare(new SplitMix64(7));
        assertEquals(1, exact.stretch(), 0.001);
        assertEquals(0, exact.missingShare());
        LandmarkRoutes stopped = new LandmarkRoutes(overlay, all, 4, cost(result), 7, Workers.ONE, () -> true);
        assertEquals(List.of(), stopped.route(0, 1), "no round of vectors was played");
        assertNull(stopped.compare(new SplitMix64(7)));
    }
}
