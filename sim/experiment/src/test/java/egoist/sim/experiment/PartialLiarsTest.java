package egoist.sim.experiment;

import static egoist.sim.experiment.OneSimulation.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Overlay;
import egoist.sim.measure.Measured;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultDirectedWeightedGraph;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Misbehaviour among peers with partial views. */
class PartialLiarsTest {
    private static final int PEERS = 40;
    private static final String SCENARIO = """
            mode: protocol
            protocol: {view: partial}
            peers: 40
            k: 4
            seeds: 1
            policies: bounded-best-response
            join-over: 10s
            duration: 320s
            warmup: 240s # 80 checks follow, in which each peer has as many turns as a source
            sample: 80s
            """;

    private static OneSimulation simulation(String overrides) {
        return OneSimulation.of(Path.of(""), SCENARIO, overrides);
    }

    private static BitSet misbehaving(OneSimulation one, boolean honest) throws IOException {
        return new Experiment(one.grid(), List.of(one.simulation()))
                .withLivePeers(
                        one.simulation(),
                        honest,
                        null,
                        peers -> IntStream.range(0, PEERS)
                                .filter(peers.setting().options().claims()::misbehaves)
                                .collect(BitSet::new, BitSet::set, BitSet::or));
    }

    @Test
    void liarsLengthenThePathsOfBoundedBestResponse() {
        SimulationResult honest = simulation("seed=1").run();
        SimulationResult misled =
                simulation("misbehaviour={share: 0.2, cost-factor: 0.1}").run();
        double all = misled.value(ResultColumn.PATH_COST) / honest.value(ResultColumn.PATH_COST);
        double others = value(misled.measures(), "others-cost-to-honest");
        double liars = value(misled.measures(), "liars-cost-to-honest");
        assertTrue(others > 1.03, "ratio " + others);
        assertEquals(all, 0.8 * others + 0.2 * liars, 0.03);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "policies=bounded-best-response; misbehaviour={share: 0.2, cost-factor: 1}",
                "policies=close-random; misbehaviour={share: 0.2, cost-factor: 0.1}",
                "policies=scramble; messages={rate: 0.1, forwarding: flood}; misbehaviour={share: 0.2, cost-factor: 0.1}",
                "policies=k-random; churn=exponential; groups.g={count: 9, misbehaviour: {cost-factor: 10}}"
            })
    void aLieThatNobodyReadsChangesNothing(String settings) {
        SimulationResult lying = simulation(settings).run();
        SimulationResult honest = simulation(settings.replaceAll("cost-factor: [\\d.]+", "relay: true"))
                .run();
        assertEquals(honest.traceHash(), lying.traceHash());
        assertArrayEquals(honest.wirings(), lying.wirings());
        assertEquals(honest.figures(), lying.figures());
        assertFalse(
                lying.measures().stream().anyMatch(each -> each.name().endsWith("-to-honest") && each.value() != 1));
    }

    /** Those routes would lead through peers that do not relay. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "seed=1 | true",
                "misbehaviour={share: 0.2, relay: false} | false",
                "groups.g={count: 9, misbehaviour: {relay: false}} | false"
            })
    void landmarkRoutesAreMeasuredOnlyAmongHonestPeers(String settings, boolean measured) {
        SimulationResult run = simulation(settings).run();
        assertEquals(
                measured, run.measures().stream().anyMatch(each -> each.name().equals("landmark-routes")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"game.exact-up-to=5000", "game={exact-up-to: 2, sources: 40}"})
    void pathsGoAroundPeersThatDoNotRelay(String measuring) throws IOException {
        OneSimulation one = simulation("policies=bitcoin; misbehaviour={share: 0.4, relay: false}; " + measuring);
        SimulationResult run = one.run();
        BitSet silent = misbehaving(one, false);
        assertEquals(16, silent.cardinality());

        DoubleSummaryStatistics paths = IntStream.range(0, PEERS)
                .mapToObj(source -> flooded(run.overlay(), source, silent))
                .flatMapToDouble(Arrays::stream)
                .filter(Double::isFinite)
                .summaryStatistics();
        double missing = 1 - paths.getCount() / (PEERS * (PEERS - 1.0));
        assertTrue(missing > 0, "some peer has only silent neighbours");
        assertEquals(paths.getAverage() / 1000, run.value(ResultColumn.PATH_COST), 1e-6);
        assertEquals(missing, run.value(ResultColumn.UNREACHABLE_SHARE), 1e-9);
        long[] quantiles = Objects.requireNonNull(run.pathQuantiles());
        assertEquals(paths.getMin(), (double) quantiles[0]);
        assertEquals(
                paths.getMax() / 1000,
                run.measures().stream()
                        .filter(each ->
                                each.name().equals("path-cost") && each.at().equals("max"))
                        .mapToDouble(Measured::value)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(run.measures())),
                1e-6);
        assertTrue(value(run.measures(), "others-cost-to-honest") > 1);
    }

    /** Returns JGraphT's distances to all other peers, without the links that leave a silent relay. */
    private static double[] flooded(Overlay overlay, int source, BitSet silent) {
        Graph<Integer, DefaultWeightedEdge> graph = new DefaultDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        IntStream.range(0, PEERS).forEach(graph::addVertex);
        for (int peer = 0; peer < PEERS; peer++) {
            int links = peer == source || !silent.get(peer) ? overlay.degree(peer) : 0;
            for (int link = overlay.first(peer); link < overlay.first(peer) + links; link++) {
                Graphs.addEdge(graph, peer, overlay.targets()[link], overlay.costs()[link]);
            }
        }
        return IntStream.range(0, PEERS)
                .filter(target -> target != source)
                .mapToDouble(new DijkstraShortestPath<>(graph).getPaths(source)::getWeight)
                .toArray();
    }

    @Test
    void aFurtherHostCanRunTheHonestBaseline() throws IOException {
        OneSimulation one = simulation("misbehaviour={share: 0.1, cost-factor: 2}");
        assertEquals(4, misbehaving(one, false).cardinality());
        assertEquals(0, misbehaving(one, true).cardinality());
    }
}
