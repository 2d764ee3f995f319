package egoist.sim.application.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.registry.Applications;
import egoist.sim.network.LinkCosts;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the graph measures against known formulas, and the estimates against exact values. */
class GraphMeasuresTest {
    private static final LinkCosts UNUSED = new LinkCosts() {
        @Override
        public int peers() {
            throw new AssertionError("graph measures read only the overlay");
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            return peers();
        }

        @Override
        public void row(int from, long atMicros, int[] costs) {
            costs[0] = peers();
        }
    };

    private record Values(Map<String, Double> byName) {
        double of(String name) {
            return byName.getOrDefault(name, Double.NaN);
        }
    }

    private static Values measure(Overlay overlay, Map<String, ?> parameters) {
        Map<String, Double> values = new HashMap<>();
        Applications.registry()
                .get("graph")
                .create(parameters)
                .measure(new ApplicationContext(overlay, UNUSED, UNUSED, null, 0))
                .forEach(each -> values.put(each.name() + (each.at().isEmpty() ? "" : ":" + each.at()), each.value()));
        return new Values(values);
    }

    private static Overlay ring(int peers, int... offsets) {
        Overlay overlay = new Overlay(peers, Math.max(1, offsets.length));
        for (int peer = 0; peer < peers; peer++) {
            for (int offset : offsets) {
                overlay.add(peer, (peer + offset) % peers, 10);
            }
        }
        return overlay;
    }

    /** Returns an overlay with random links, of which the given share leads to the first three peers. */
    private static Overlay random(int peers, int degree, double toHubs, long seed) {
        SplitMix64 random = new SplitMix64(seed);
        Overlay overlay = new Overlay(peers, degree);
        for (int peer = 0; peer < peers; peer++) {
            while (overlay.degree(peer) < degree) {
                int other = random.nextInt(peer > 2 && random.nextDouble() < toHubs ? 3 : peers);
                if (other != peer && overlay.cost(peer, other) == PathAlgebra.NO_LINK) {
                    overlay.add(peer, other, 1 + random.nextInt(100_000));
                }
            }
        }
        return overlay;
    }

    @ParameterizedTest
    @CsvSource({"2, 1000", "3, 1000", "60, 1000", "1500, 0"})
    void aRingHasItsKnownValues(int peers, int exactUpTo) {
        Values ring = measure(
                ring(peers, 1), Map.of("exact-up-to", exactUpTo, "measures", "hops, algebraic-connectivity, removal"));
        assertEquals(peers - 1, ring.of("diameter"));
        assertEquals(peers / 2.0, ring.of("hops"));
        assertEquals(1, ring.of("connected-share"));
        double expected = peers == 2 ? 2 : 2 - 2 * Math.cos(2 * Math.PI / peers);
        assertEquals(expected, ring.of("algebraic-connectivity"), 1e-7 * expected);
        assertFalse(ring.byName.containsKey("graph-sample:algebraic-connectivity"), "the iteration has converged");
        assertFalse(ring.byName.containsKey("clustering"), "not asked for");
    }

    @Test
    void anOverlayInPiecesHasValuesOnlyForThePairsWithAPath() {
        Values halves = measure(ring(10, 2), Map.of());
        assertEquals(4, halves.of("diameter"));
        assertEquals(4.0 / 9, halves.of("hops-at-most:9"));
        assertEquals(0, halves.of("algebraic-connectivity"));
        assertEquals(0.5, halves.of("connected-share"));
        Values none = measure(ring(5), Map.of());
        assertEquals(Double.NaN, none.of("hops"));
        assertEquals(Double.NaN, none.of("diameter"));
        assertEquals(1, none.of("degree-at-most:0"));
    }

    @Test
    void betweennessSurvivesMorePathsThanALongCanCount() {
        // Each of 70 pairs of peers links to the next pair, so that a peer has 2^68 shortest paths to its twin.
        Overlay layers = new Overlay(140, 2);
        for (int peer = 0; peer < 140; peer++) {
            layers.add(peer, (peer / 2 + 1) % 70 * 2, 1);
            layers.add(peer, (peer / 2 + 1) % 70 * 2 + 1, 1);
        }
        Values values = measure(layers, Map.of("measures", "hops, betweenness"));
        assertEquals((values.of("hops") - 1) / 138, values.of("betweenness-max"), 1e-12, "all peers are alike");
    }

    @Test
    void widestRoutesAvoidANarrowLink() {
        Overlay overlay = new Overlay(3, 2);
        overlay.add(0, 2, 5);
        overlay.add(0, 1, 50);
        overlay.add(1, 2, 40);
        assertEquals(2, new PathCounts(overlay, PathAlgebra.BOTTLENECK).from(0).hops()[2]);
        assertEquals(1, new PathCounts(overlay, PathAlgebra.ADDITIVE).from(0).hops()[2]);
    }

    @Test
    void bothImplementationsFindTheSameComponents() {
        for (long seed = 0; seed < 100; seed++) {
            Overlay overlay = random(30, 1 + (int) (seed % 3), 0, seed);
            int[] all = IntStream.range(0, 30).toArray();
            BitSet removed = new BitSet();
            IntStream.of(Sampling.draw(all, (int) (seed % 20), seed)).forEach(removed::set);
            assertEquals(
                    new ExactAlgorithms(overlay, all).largestComponent(removed),
                    new SampledAlgorithms(overlay, new Undirected(overlay), all, all, 0).largestComponent(removed),
                    "seed " + seed);
        }
    }

    @Test
    void estimatesAreMarkedAndCloseToTheExactValues() {
        Overlay overlay = random(400, 4, 0.2, 1);
        Values exact = measure(overlay, Map.of("measures", "hops, routes, clustering"));
        Values sampled = measure(overlay, Map.of("measures", "hops, routes, clustering", "exact-up-to", 399));
        assertTrue(exact.byName.keySet().stream().noneMatch(name -> name.startsWith(GraphMeasures.SAMPLE)));
        assertEquals(64, sampled.of("graph-sample:hops"));
        assertEquals(1, sampled.of("hops") / exact.of("hops"), 0.02);
        assertEquals(1, sampled.of("route-hops") / exact.of("route-hops"), 0.04);
        assertEquals(1, sampled.of("route-betweenness-max") / exact.of("route-betweenness-max"), 0.2);
        assertEquals(exact.of("clustering"), sampled.of("clustering"), 0.002);
        assertTrue(sampled.of("diameter") <= exact.of("diameter"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "measures | hops, clustring | did you mean 'clustering'?",
                "removed | 10 | not '10'",
                "removed | 100% | below 100%"
            })
    void invalidListsAreRefused(String parameter, String value, String message) {
        Exception refused =
                assertThrows(IllegalArgumentException.class, () -> measure(ring(3, 1), Map.of(parameter, value)));
        assertTrue(String.valueOf(refused.getMessage()).contains(message), refused.getMessage());
    }

    /** Prints the errors of the estimates that {@code sim/docs/reference/measures.md} quotes. */
    @ParameterizedTest
    @CsvSource({"0", "0.2"})
    @Tag("experiment")
    void estimatesAmongFiveThousandPeers(double toHubs) {
        Overlay overlay = random(5_000, 5, toHubs, 1);
        String kinds = "hops, routes, betweenness";
        Values all = measure(overlay, Map.of("measures", kinds, "sources", 5_000));
        Values sampled = measure(overlay, Map.of("measures", kinds));
        for (String name :
                new String[] {"hops", "diameter", "route-hops", "betweenness-max", "route-betweenness-max"}) {
            System.out.println(toHubs + " to hubs, " + name + ": " + sampled.of(name) + " against " + all.of(name));
        }
        assertEquals(1, sampled.of("hops") / all.of("hops"), 0.01);
        assertEquals(1, sampled.of("betweenness-max") / all.of("betweenness-max"), toHubs > 0 ? 0.2 : 2);
    }

    @Test
    @Tag("experiment")
    void aMillionPeersWithHubsAreMeasured() {
        Values values = measure(random(1_000_000, 4, 0.1, 1), Map.of());
        assertEquals(64, values.of("graph-sample:routes"));
        assertTrue(values.of("degree-max") > 100_000);
        assertTrue(values.of("hops") > 5 && values.of("hops") < 15, values.toString());
        assertTrue(values.of("algebraic-connectivity") > 0.5, values.toString());
    }
}
