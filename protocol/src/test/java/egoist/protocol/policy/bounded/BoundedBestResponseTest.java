package egoist.protocol.policy.bounded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.fullview.Effort;
import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.Lanes;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.landmark.Workers;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.JGraphTDijkstra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.StrongConnectivity;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedBestResponseTest {
    private static final int SIDE = 100_000;
    private static final BoundedBestResponse RULE = new BoundedBestResponse(64, 40, 0, 0.003, 0);

    private static LandmarkVectors vectors(LinkTable table, int[] elected, int side) {
        LandmarkVectors vectors = new LandmarkVectors(table.peers(), elected.length);
        vectors.spread(table, elected, side, Workers.ONE);
        vectors.rank(table, elected[0], Workers.ONE);
        return vectors;
    }

    private static int[] elect(int landmarks, int peers, long period) {
        return LandmarkVectors.elect(landmarks, peers, peer -> peer, period);
    }

    private static boolean connected(Field field) {
        return new StrongConnectivity().stronglyConnected(field.overlay(), field.members());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 33, 64})
    void vectorsHoldTheDistancesThatJGraphTFinds(int landmarks) {
        Field field = new Field(80, 2, SIDE, landmarks);
        int[] elected = elect(landmarks, field.peers, 0);
        LandmarkVectors vectors = vectors(field.table(), elected, SIDE);
        Overlay inUnits = field.overlay().copy(vectors::units, new Overlay(1, 1));
        for (int landmark = 0; landmark < landmarks; landmark++) {
            long[] expected = new JGraphTDijkstra().from(inUnits, PathAlgebra.ADDITIVE, elected[landmark]);
            for (int peer = 0; peer < field.peers; peer++) {
                assertEquals(expected[peer], vectors.distance(peer, landmark), "peer " + peer);
            }
        }
    }

    @Test
    void aLeavingMemberReplacesAtMostOneLandmark() {
        int[] before = elect(16, 100, 3);
        int gone = before[5];
        int[] after = LandmarkVectors.elect(16, 99, i -> i < gone ? i : i + 1, 3);
        assertEquals(
                17,
                IntStream.concat(Arrays.stream(before), Arrays.stream(after))
                        .distinct()
                        .count());
    }

    /** Compares the packed arithmetic with the definition of the cost, for every candidate and link. */
    @Test
    void offersFollowTheirDefinition() {
        // With a small unit, some distances and links are out of range.
        for (int side : new int[] {SIDE, SIDE / 150}) {
            Field field = new Field(40, 2, SIDE, side);
            LinkTable table = field.table();
            LandmarkVectors vectors = vectors(table, elect(37, field.peers, 0), side);
            SearchContext world = field.context(table, vectors);
            Offers offers = new Offers(vectors.words(), 2);
            int[] others = IntStream.range(0, 30).toArray();
            int[] costs = new int[others.length];
            for (int peer = 30; peer < field.peers; peer++) {
                int self = peer;
                int[] opened = table.opened(self);
                offers.survey(world, self, opened, opened.length);
                offers.load(
                        world,
                        others,
                        Arrays.stream(others)
                                .map(other -> field.cost(self, other))
                                .toArray(),
                        30);
                for (int choice = 0; choice < opened.length; choice++) {
                    int closed = opened[choice];
                    offers.price(choice, costs);
                    for (int other : others) {
                        IntStream kept = IntStream.range(0, world.links(self))
                                .map(link -> world.neighbour(self, link))
                                .filter(neighbour -> neighbour != closed);
                        int[] neighbours =
                                IntStream.concat(kept, IntStream.of(other)).toArray();
                        assertEquals(cost(field, vectors, self, neighbours), costs[other]);
                    }
                }
            }
        }
    }

    private static int cost(Field field, LandmarkVectors vectors, int self, int[] neighbours) {
        int sum = 0;
        for (int landmark = 0; landmark < vectors.landmarks(); landmark++) {
            int mine = distance(vectors, self, landmark);
            int least = mine == 0 ? 0 : Lanes.FAR;
            for (int neighbour : neighbours) {
                int link = vectors.units(field.cost(self, neighbour));
                int theirs = distance(vectors, neighbour, landmark);
                least = Math.min(least, link + theirs + (theirs >= mine + link ? theirs / 8 : 0));
            }
            sum += least;
        }
        return sum;
    }

    private static int distance(LandmarkVectors vectors, int peer, int landmark) {
        return vectors.distance(peer, landmark) < 0 ? Lanes.FAR : vectors.distance(peer, landmark);
    }

    /** One link for each peer is k = 2: a tree and one more link, so nearly every careless swap would split it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void swapsOnFixedVectorsNeverDisconnectTheOverlay(int degree) {
        int swaps = 0;
        for (int seed = 0; seed < Effort.cases(25, 500); seed++) {
            int side = seed % 4 == 0 ? 3 : SIDE;
            Field field = new Field(5 + seed % 25 * 2, degree, side, seed);
            LinkTable table = field.table();
            for (int epoch = 0; epoch < 4; epoch++) {
                LandmarkVectors vectors = vectors(table, elect(1 + seed % 5, field.peers, epoch), side);
                SearchContext world = field.context(table, vectors);
                BoundedSearch search = new BoundedSearch(RULE, vectors.words(), degree);
                for (int peer = 0; peer < field.peers; peer++) {
                    BoundedSearch.Change change = search.decide(world, peer, degree, 1000L * epoch + peer);
                    if (change != null) {
                        swaps++;
                        table.replace(peer, change.closed(), change.opened(), change.length());
                        field.wirings[peer] = Wiring.of(table.opened(peer));
                        assertTrue(connected(field), "seed " + seed + ", epoch " + epoch + ", peer " + peer);
                    }
                }
            }
        }
        assertTrue(swaps > 300, "too few swaps: " + swaps);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void decisionsOnLinkStateNeverDisconnectTheOverlay(int degree) {
        int swaps = 0;
        for (int seed = 0; seed < Effort.cases(12, 300); seed++) {
            Field field = new Field(6 + seed % 12 * 2, degree, seed % 4 == 0 ? 3 : SIDE, seed);
            BoundedBestResponse rule = new BoundedBestResponse(1 + seed % 7, 40, 0, 0.003, seed % 3 * 0.1);
            for (int turn = 0; turn < 3 * field.peers; turn++) {
                int peer = turn % field.peers;
                Wiring next = rule.choose(field.problem(peer, turn, Memory.NONE));
                swaps += next.linksNotIn(field.wirings[peer]);
                field.wirings[peer] = next;
                assertTrue(connected(field), "seed " + seed + ", turn " + turn);
            }
        }
        assertTrue(swaps > 50, "too few swaps: " + swaps);
    }

    @Test
    void aPeerWithoutLinksFillsAllItsSlotsInOneDecision() {
        Field field = new Field(30, 3, SIDE, 1);
        Arrays.setAll(field.wirings, peer -> peer == 29 ? Wiring.EMPTY : field.wirings[peer].without(29));
        assertEquals(3, RULE.choose(field.problem(29, 1, Memory.NONE)).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8, 40, 100})
    void aPeerAsksOnlyPeersThatItHasLearnedOfAndProbesFew(int probes) {
        Field field = new Field(1_000, 2, SIDE, probes);
        LinkTable table = field.table();
        LandmarkVectors vectors = vectors(table, elect(8, field.peers, 0), SIDE);
        SearchContext world = field.context(table, vectors);
        BoundedSearch search = new BoundedSearch(new BoundedBestResponse(8, probes, 0, 0, 0.02), vectors.words(), 2);
        int allPings = 0;
        for (int self = 100; self < 120; self++) {
            Set<Object> known = new HashSet<>(Set.of(self));
            int[] pings = {0};
            SearchContext watched = (SearchContext) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {SearchContext.class}, (proxy, method, arguments) -> {
                        String name = method.getName();
                        if (!Set.of("randomPeer", "units").contains(name)) {
                            assertTrue(known.contains(arguments[name.equals("ping") ? 1 : 0]), name);
                        }
                        pings[0] += name.equals("ping") ? 1 : 0;
                        Object answer = method.invoke(world, arguments);
                        if (name.equals("randomPeer") || name.equals("neighbour")) {
                            known.add(answer);
                        }
                        return answer;
                    });
            assertEquals(search.decide(world, self, 2, self), search.decide(watched, self, 2, self));
            assertTrue(pings[0] <= probes, pings[0] + " pings");
            allPings += pings[0];
        }
        assertTrue(allPings > 20 * probes / 3, allPings + " pings");
    }
}
