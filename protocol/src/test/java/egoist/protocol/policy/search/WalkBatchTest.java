package egoist.protocol.policy.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks batches in overlays with more candidates than one batch holds, and more lead than its 16-bit sums take. */
class WalkBatchTest {
    private static final int PEERS = 5000;
    private static final int DEGREE = 2;

    /** With lengths this short, a step of a lead is one unit of length, and nothing is rounded. */
    private static final int SHORT = 12;

    private final ResidualGraph graph = new ResidualGraph();
    private final LinkSlots links = new LinkSlots();
    private final TargetLengths lengths = new TargetLengths();
    private final CandidateSearch search = new CandidateSearch();
    private final WalkBatch batch = new WalkBatch();

    /** Returns the problem of peer 0 among peers on a line, with random links that are used both ways. */
    private static WiringProblem problem(long seed, int peers, int side) {
        SplitMix64 random = new SplitMix64(seed);
        int[] places = random.ints(peers, 0, side).toArray();
        IntBinaryOperator cost = (a, b) -> Math.abs(places[a] - places[b]) + random.nextInt(1 + side / 4);
        Overlay overlay = Overlay.compact(peers, 1);
        Wiring current = Wiring.EMPTY;
        for (int link = 0; link < peers * DEGREE; link++) {
            int from = link / DEGREE;
            int to = random.nextInt(peers);
            if (from != to && overlay.cost(from, to) == PathAlgebra.NO_LINK) {
                overlay.add(from, to, cost.applyAsInt(from, to));
                overlay.add(to, from, cost.applyAsInt(to, from));
                current = from == 0 ? current.with(to) : current;
            }
        }
        int[] members = IntStream.range(0, peers).toArray();
        int[] linkCosts = IntStream.of(members)
                .map(peer -> peer == 0 ? PathAlgebra.NO_LINK : cost.applyAsInt(0, peer))
                .toArray();
        int[] weights = seed % 3 == 0 ? random.ints(peers, 0, 2).toArray() : null;
        return new WiringProblem(
                new Chooser(0, DEGREE, PathAlgebra.ADDITIVE, weights),
                Surroundings.of(overlay, linkCosts, members),
                current,
                seed,
                Memory.NONE);
    }

    /** Starts a round and returns the candidates that a batch accepts. Odd seeds add a fixed link. */
    private int[] start(long seed, int side) {
        int[] fixed = seed % 2 == 0 ? new int[0] : new int[] {PEERS - 1};
        WiringProblem problem = problem(seed, PEERS, side).withDegree(DEGREE + fixed.length);
        graph.read(problem);
        links.read(problem, fixed, graph);
        LinkLabels labels = new LinkLabels();
        labels.start(graph, links.count, links.fixed);
        labels.addAll(links.peers, links.count);
        lengths.read(graph, labels, links.count);
        FirstHops firstHops = new FirstHops();
        firstHops.search(graph);
        search.open(graph);
        search.start(lengths, links.count);
        batch.start(graph, links, lengths, firstHops.least());
        return IntStream.range(1, PEERS)
                .filter(peer -> graph.direct[peer] < lengths.second[peer] && lengths.second[peer] != graph.infinity)
                .limit(WalkBatch.SIZE)
                .toArray();
    }

    /** Returns, for each link that may be replaced, the amount by which a candidate's bound exceeds its exact gain. */
    private long[] slack(int[] candidates, int index) {
        search.find(candidates[index], graph.direct[candidates[index]]);
        search.split();
        SwapGains bounds = batch.gainBounds(index);
        return IntStream.range(links.fixed, links.count)
                .mapToLong(slot ->
                        bounds.sum + bounds.recoveredSum[slot] - search.gains.sum - search.gains.recoveredSum[slot])
                .toArray();
    }

    @Test
    void boundsEqualTheExactGainsIfNothingIsRounded() {
        for (long seed = 0; seed < 6; seed++) {
            int[] candidates = start(seed, SHORT);
            assertEquals(WalkBatch.SIZE, candidates.length);
            // The second, smaller batch shows that the first leaves nothing behind.
            for (int count : new int[] {candidates.length, 77}) {
                batch.walk(candidates, count);
                for (int i = 0; i < count; i++) {
                    for (long slack : slack(candidates, i)) {
                        assertEquals(0, slack, "seed " + seed + ", candidate " + candidates[i]);
                    }
                }
            }
        }
    }

    /** Each link of a path can add one step to a lead. A tenth of the largest lead is a dozen steps. */
    @Test
    void roundingRaisesTheBoundsSlightlyAndNeverLowersThem() {
        for (long seed = 0; seed < 12; seed++) {
            int[] candidates = start(seed, seed < 4 ? 100 : seed < 8 ? 100_000 : 5_000_000);
            long largest = IntStream.of(candidates)
                    .map(peer -> lengths.second[peer] - graph.direct[peer])
                    .max()
                    .orElseThrow();
            batch.walk(candidates, candidates.length);
            for (int i = 0; i < candidates.length; i++) {
                for (long slack : slack(candidates, i)) {
                    String where = "seed " + seed + ", candidate " + candidates[i] + ": " + slack;
                    assertTrue(slack >= 0, where);
                    assertTrue(slack / PEERS <= largest / 10, where);
                }
            }
        }
    }

    @Test
    void searchesWithSeveralBatchesMatchTheReference() {
        SwapEngine engine = new SwapEngine();
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        for (long seed = 0; seed < 6; seed++) {
            WiringProblem problem = problem(seed, 600, seed < 2 ? SHORT : 100_000);
            assertEquals(
                    definition.improve(problem, new int[0], SearchRule.PLAIN),
                    engine.improve(problem, new int[0], SearchRule.PLAIN),
                    "seed " + seed);
        }
    }
}
