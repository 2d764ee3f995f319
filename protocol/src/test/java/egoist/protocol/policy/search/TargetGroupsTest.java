package egoist.protocol.policy.search;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.fullview.Effort;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.SwapOrder;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks walks over groups of targets, in overlays where most peers have a single in-link. */
class TargetGroupsTest {
    private static final int SEEDS = Integer.getInteger("egoist.engine.seeds", Effort.cases(20_000, 100_000)) / 40;

    /** Returns a tree with further links to a few peers. Some seeds give ties, weights or unreachable peers. */
    private static WiringProblem problem(long seed) {
        SplitMix64 random = new SplitMix64(seed);
        int peers = 20 + random.nextInt(60);
        int popular = 2 + random.nextInt(peers / 3);
        int limit = seed % 3 == 0 ? 4 : 50_000;
        Overlay overlay = new Overlay(peers, 4);
        for (int peer = 1; peer < peers; peer++) {
            if (seed % 7 != 0 || random.nextInt(20) > 0) {
                overlay.add(random.nextInt(peer), peer, random.nextInt(limit));
            }
        }
        for (int link = 0; link < 2 * peers; link++) {
            int from = link / 2;
            int to = random.nextInt(popular);
            if (from != to && overlay.cost(from, to) == PathAlgebra.NO_LINK) {
                overlay.add(from, to, random.nextInt(limit));
            }
        }
        int self = random.nextInt(peers);
        int[] linkCosts = random.ints(peers, limit, 2 * limit).toArray();
        linkCosts[self] = PathAlgebra.NO_LINK;
        int[] members = IntStream.range(0, peers).toArray();
        int[] weights = seed % 4 != 0
                ? null
                : IntStream.of(members)
                        .map(peer -> peer % 9 == 0 ? 0 : seed % 8 == 0 ? 1 : 5)
                        .toArray();
        int degree = 2 + random.nextInt(3);
        Wiring current = Wiring.of(random.ints(0, peers)
                .filter(peer -> peer != self)
                .distinct()
                .limit(degree)
                .toArray());
        return new WiringProblem(
                new Chooser(self, degree, PathAlgebra.ADDITIVE, weights),
                Surroundings.of(overlay, linkCosts, members),
                current,
                seed,
                Memory.NONE);
    }

    private static int[] donated(long seed) {
        return seed % 5 == 0 ? new int[] {3} : new int[0];
    }

    @Test
    void everyCandidateGainsAsInAPlainWalk() {
        ResidualGraph graph = new ResidualGraph();
        LinkSlots links = new LinkSlots();
        LinkLabels labels = new LinkLabels();
        TargetLengths lengths = new TargetLengths();
        FirstHops firstHops = new FirstHops();
        CandidateSearch plain = new CandidateSearch();
        CandidateSearch grouped = new CandidateSearch();
        long targets = 0;
        long groups = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            WiringProblem problem = problem(seed);
            graph.read(problem);
            links.read(problem, donated(seed), graph);
            labels.start(graph, links.count, links.fixed);
            labels.addAll(links.peers, links.count);
            lengths.read(graph, labels, links.count);
            firstHops.searchBelow(graph, lengths.second);
            for (CandidateSearch search : new CandidateSearch[] {plain, grouped}) {
                search.open(graph);
                search.start(lengths, links.count);
            }
            grouped.buildForest(firstHops.least());
            grouped.groupTargets(lengths, firstHops.least(), 1);
            for (int peer : problem.linkable()) {
                if (graph.direct[peer] < lengths.second[peer]) {
                    String where = "seed " + seed + ", candidate " + peer;
                    assertEquals(plain.find(peer, graph.direct[peer]), grouped.find(peer, graph.direct[peer]), where);
                    plain.split();
                    grouped.split();
                    assertEquals(plain.gains.sum, grouped.gains.sum, where);
                    assertArrayEquals(plain.gains.recoveredSum, grouped.gains.recoveredSum, where);
                    targets += plain.found.count;
                    groups += grouped.found.count;
                }
            }
        }
        assertTrue(groups < targets / 2, groups + " groups for " + targets + " targets");
    }

    /** Swaps split the groups of earlier walks, whose bounds must still hold. */
    @Test
    void searchesMatchTheReference() {
        SwapEngine engine = new SwapEngine(0, 0);
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        for (long seed = 0; seed < SEEDS; seed++) {
            WiringProblem problem = problem(seed);
            SearchRule rule =
                    new SearchRule(0, seed % 11 == 0 ? 2 : 1, seed % 13 < 3 ? SwapOrder.BLOCK : SwapOrder.STEEPEST);
            assertEquals(
                    definition.improve(problem, donated(seed), rule),
                    engine.improve(problem, donated(seed), rule),
                    "seed " + seed);
        }
    }
}
