package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Deliveries;
import egoist.protocol.policy.FloodedBlocks;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.published.CardanoChurn;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.random.SplitMix64;
import egoist.sim.group.Claims;
import egoist.sim.group.RotatingGroups;
import egoist.sim.measure.CostTable;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.ReversedCosts;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.jgrapht.alg.interfaces.ShortestPathAlgorithm.SingleSourcePaths;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultDirectedWeightedGraph;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the floods that all peers share with JGraphT's shortest paths. */
class GameFloodsTest {
    private static final int PEERS = 60;
    private static final int OPENED = 2;
    private static final int[] MEMBERS = IntStream.range(0, PEERS).toArray();

    private final CostTable network = PlaneWorld.of(PEERS, 1);

    private static WiringPolicy policy(String name, Map<String, ?> values) {
        return WiringPolicies.registry().get(name).create(values);
    }

    /** Returns a game with random links, which leave the last peer alone. */
    private GameLinks links(WiringPolicy policy) {
        return links(policy, network);
    }

    private static GameLinks links(WiringPolicy policy, CostTable costs) {
        GameLinks links = new GameLinks(costs, costs, OPENED, policy, Claims.HONEST, GameLinks.Layout.SORTED);
        SplitMix64 random = new SplitMix64(2);
        for (int peer = 0; peer < PEERS - 1; peer++) {
            int self = peer;
            IntStream others = random.ints(0, PEERS - 1).filter(other -> other != self);
            links.install(peer, Wiring.of(others.distinct().limit(OPENED).toArray()), 0);
        }
        return links;
    }

    private GameProblems flooded(WiringPolicy policy, GameLinks links, int @Nullable [] @Nullable [] weights) {
        int[] degrees = Arrays.stream(MEMBERS).map(peer -> OPENED).toArray();
        GameProblems problems =
                new GameProblems(policy, degrees, weights, links, links.costs(), null, 0, null, new SeedStreams(3));
        assertTrue(problems.flood(0, () -> false));
        return problems;
    }

    private static WiringProblem posed(GameProblems problems, GameLinks links, int peer) {
        return problems.decide(peer, links.wirings()[peer], 0, 0, problems.members(), null, Set.of())
                .problem();
    }

    private static FloodedBlocks floods(WiringProblem problem) {
        return Objects.requireNonNull(problem.observations().floods());
    }

    /** The expected times come from a graph of who sends to whom, which shares no code with the reversed overlay. */
    @ParameterizedTest
    @CsvSource({"0", "50000"})
    void aPulledBlockArrivesOnlyFromTheNeighboursThatAPeerChose(int hopMicros) {
        IntBinaryOperator delay =
                (from, to) -> 1_000 + (int) Long.remainderUnsigned(SplitMix64.mix(from * 1_000L + to), 100_000);
        CostTable pulled = new CostTable(new ReversedCosts(new Asymmetric(delay)), PathAlgebra.ADDITIVE);
        WiringPolicy policy = PolicyDecorator.mapInner(
                policy("cardano", Map.of("blocks", 30, "validation", hopMicros + "us")),
                inner -> ((CardanoChurn) inner).pulling());
        GameLinks links = links(policy, pulled);
        GameProblems problems = flooded(policy, links, null);
        Overlay sending = new Overlay(PEERS, PEERS);
        for (int peer : MEMBERS) {
            IntStream.of(links.wirings()[peer].toArray())
                    .forEach(chosen -> sending.add(chosen, peer, delay.applyAsInt(chosen, peer)));
        }
        int[] sources = floods(posed(problems, links, 0)).sources();
        var expected = Arrays.stream(sources)
                .mapToObj(source -> paths(sending, source, hopMicros))
                .toList();
        int delivered = 0;
        for (int peer = 0; peer < PEERS - 1; peer++) {
            Deliveries heard = Deliveries.of(posed(problems, links, peer), sources.length, false);
            for (int partner = 0; partner < heard.partners().length; partner++) {
                int sender = heard.partners()[partner];
                for (int block = 0; block < sources.length; block++) {
                    double time = expected.get(block).getWeight(sender) + delay.applyAsInt(sender, peer);
                    boolean arrives = links.wirings()[peer].contains(sender) && Double.isFinite(time);
                    if (sources[block] != peer) {
                        assertEquals(arrives ? (long) time : Deliveries.NEVER, heard.arrival(partner, block));
                        delivered += arrives ? 1 : 0;
                    }
                }
            }
        }
        assertTrue(delivered > PEERS * sources.length, delivered + " deliveries");
    }

    private record Asymmetric(IntBinaryOperator delay) implements LinkCosts {
        @Override
        public int peers() {
            return PEERS;
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            return from == to ? PathAlgebra.NO_LINK : delay.applyAsInt(from, to);
        }

        @Override
        public void row(int from, long atMicros, int[] costs) {
            Arrays.setAll(costs, to -> cost(from, to, atMicros));
        }
    }

    private static SingleSourcePaths<Integer, DefaultWeightedEdge> paths(Overlay overlay, int source, int hopMicros) {
        var graph = new DefaultDirectedWeightedGraph<Integer, DefaultWeightedEdge>(DefaultWeightedEdge.class);
        Arrays.stream(MEMBERS).forEach(graph::addVertex);
        for (int from : MEMBERS) {
            for (int to : MEMBERS) {
                if (overlay.cost(from, to) != PathAlgebra.NO_LINK) {
                    graph.setEdgeWeight(graph.addEdge(from, to), overlay.cost(from, to) + hopMicros);
                }
            }
        }
        return new DijkstraShortestPath<>(graph).getPaths(source);
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "20, 50000"})
    void aBlockArrivesOneLinkAfterItHasReachedTheNeighbour(int blocks, int hopMicros) {
        WiringPolicy policy = policy("perigee-vanilla", Map.of("blocks", blocks, "validation", hopMicros + "us"));
        GameLinks links = links(policy);
        GameProblems problems = flooded(policy, links, null);
        int[] sources = floods(posed(problems, links, 0)).sources();
        var expected = Arrays.stream(sources)
                .mapToObj(source -> paths(links.overlay(), source, hopMicros))
                .toList();
        for (int peer = 0; peer < PEERS - 1; peer++) {
            WiringProblem problem = posed(problems, links, peer);
            Deliveries heard = Deliveries.of(problem, blocks, false);
            assertSame(sources, floods(problem).sources());
            assertEquals(blocks, heard.messages());
            assertEquals(links.overlay().degree(peer), heard.partners().length);
            for (int place = 0; place < blocks; place++) {
                int block = place;
                while (sources[block] == peer) {
                    block = (block + 1) % blocks;
                }
                for (int i = 0; i < heard.partners().length; i++) {
                    int partner = heard.partners()[i];
                    double time = expected.get(block).getWeight(partner) + network.cost(partner, peer, 0);
                    assertEquals(Double.isInfinite(time) ? Deliveries.NEVER : (long) time, heard.arrival(i, place));
                }
            }
        }
    }

    @Test
    void aPeerThatHasLinkedHereSinceTheFloodHasTimesToo() {
        WiringPolicy policy = policy("scramble", Map.of("blocks", 5));
        GameLinks links = links(policy);
        GameProblems problems = flooded(policy, links, null);
        int newcomer = IntStream.range(1, PEERS)
                .filter(peer -> links.overlay().cost(peer, 0) == PathAlgebra.NO_LINK)
                .findFirst()
                .orElseThrow();
        links.install(newcomer, links.wirings()[newcomer].with(0), 0);
        Deliveries heard = Deliveries.of(posed(problems, links, 0), 5, false);
        int index = Arrays.stream(heard.partners()).boxed().toList().indexOf(newcomer);
        assertTrue(Arrays.stream(heard.lateness(index)).anyMatch(time -> time != Deliveries.NEVER));
    }

    @Test
    void groupsShareFloodsUnlessTheirValidationDiffers() {
        List<WiringPolicy> parts = List.of(
                policy("scramble", Map.of("blocks", 10)),
                policy("cardano", Map.of("blocks", 30)),
                policy("cardano", Map.of("blocks", 20, "validation", "1s")),
                policy("k-random", Map.of()));
        WiringPolicy policy = RotatingGroups.of(parts, PEERS, 2 * OPENED);
        GameLinks links = links(policy);
        GameProblems problems = flooded(policy, links, null);
        assertSame(floods(posed(problems, links, 0)), floods(posed(problems, links, 1)));
        assertEquals(30, floods(posed(problems, links, 0)).sources().length);
        assertEquals(10, Deliveries.of(posed(problems, links, 0), 10, false).messages());
        FloodedBlocks slow = floods(posed(problems, links, 2));
        assertEquals(20, slow.sources().length);
        assertTrue(Arrays.stream(slow.costs()[2]).anyMatch(cost -> cost > 1_000_000));
        assertEquals(null, posed(problems, links, 3).observations().floods());
    }

    @Test
    void sourcesAreDrawnByStakeOnlyIfThePolicyAsks() {
        int[][] weights = new int[PEERS][PEERS];
        for (int peer : MEMBERS) {
            weights[peer][1] = peer == 1 ? 0 : 300;
            weights[peer][2] = peer == 2 ? 0 : 100;
        }
        WiringPolicy plain = policy("gossipsub", Map.of("blocks", 400));
        WiringPolicy staked = PolicyHooks.withWeightedSources(plain);
        GameLinks links = links(plain);
        int[] sources = floods(posed(flooded(staked, links, weights), links, 0)).sources();
        assertArrayEquals(
                new int[] {1, 2}, Arrays.stream(sources).distinct().sorted().toArray());
        assertEquals(
                300.0,
                (double) Arrays.stream(sources).filter(source -> source == 1).count(),
                30);
        int[] uniform = floods(posed(flooded(plain, links, weights), links, 0)).sources();
        assertTrue(Arrays.stream(uniform).distinct().count() > PEERS / 2);
    }

    @Test
    void aFloodCanBeStopped() {
        WiringPolicy policy = policy("cardano", Map.of());
        assertFalse(flooded(policy, links(policy), null).flood(1, () -> true));
    }
}
