package egoist.protocol.policy.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.fullview.Effort;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.JGraphTDijkstra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.SwapOrder;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringCost;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.bestresponse.RandomProblems;
import egoist.protocol.random.SplitMix64;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * {@link SwapEngine} returns exactly the wiring of the reference implementation, on problems of every kind. Failure
 * messages give the seed, and {@code -Degoist.engine.seeds=1000000} tries more seeds.
 */
class SwapEngineTest {
    private static final int SEEDS = Integer.getInteger("egoist.engine.seeds", Effort.cases(20_000, 100_000));

    private static WiringProblem problem(long seed) {
        return RandomProblems.problem(seed, seed % 5 == 0 ? 40 : 14);
    }

    private static int[] donated(long seed, int peers) {
        return seed % 3 == 0 ? new int[] {(int) (seed % peers), (int) (seed / 7 % peers)} : new int[0];
    }

    private static SearchRule rule(long seed) {
        if (seed % 13 == 0) {
            return new SearchRule(seed % 2 == 0 ? 0.05 : 0.3, 1, SwapOrder.STEEPEST, (int) (1 + seed % 3));
        }
        double threshold = seed % 7 == 0 ? 0.1 : 0;
        return new SearchRule(threshold, seed % 11 == 0 ? 3 : 1, seed % 4 == 1 ? SwapOrder.BLOCK : SwapOrder.STEEPEST);
    }

    @Test
    void engineMatchesReference() {
        SwapEngine engine = new SwapEngine();
        SwapEngine planting = new SwapEngine(0, 0);
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        int changed = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            WiringProblem problem = problem(seed);
            int[] donated = donated(seed, problem.overlay().peers());
            Wiring expected = definition.improve(problem, donated, rule(seed));
            assertEquals(expected, engine.improve(problem, donated, rule(seed)), "seed " + seed);
            assertEquals(expected, planting.improve(problem, donated, rule(seed)), "by subtrees, seed " + seed);
            changed += expected.equals(problem.current()) ? 0 : 1;
        }
        assertTrue(changed > SEEDS / 2, "too few problems with anything to do: " + changed);
    }

    /**
     * Links that are used both ways form hubs and give the deciding peer fixed links. The overlay is compact, as in a
     * large game, and now and then has weights, ties, unreachable peers or few candidates.
     */
    @Test
    void engineMatchesReferenceAmongHubs() {
        SwapEngine engine = new SwapEngine(0, 0);
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        for (long seed = 0; seed < SEEDS / 20; seed++) {
            WiringProblem problem = amongHubs(seed);
            int[] inLinks = IntStream.of(problem.members())
                    .filter(peer -> TwoWayLinks.linksHere(problem, peer))
                    .toArray();
            WiringProblem together = problem.withDegree(problem.degree() + inLinks.length);
            Wiring expected = definition.improve(together, inLinks, rule(seed));
            assertEquals(expected, engine.improve(together, inLinks, rule(seed)), "seed " + seed);
        }
    }

    private static WiringProblem amongHubs(long seed) {
        SplitMix64 random = new SplitMix64(seed);
        int peers = 20 + random.nextInt(30);
        int hubs = 1 + random.nextInt(5);
        int degree = 1 + random.nextInt(3);
        int side = seed % 6 == 0 ? 8 : seed % 6 == 1 ? 20_000_000 : 100_000;
        int[] places = random.ints(peers, 0, side).toArray();
        IntBinaryOperator cost = (a, b) -> Math.abs(places[a] - places[b]) + random.nextInt(1 + side / 4);
        int self = random.nextInt(peers);
        Overlay overlay = Overlay.compact(peers, 1);
        Wiring current = Wiring.EMPTY;
        for (int link = 0; link < peers * degree; link++) {
            int from = link / degree;
            int to = random.nextInt(random.nextInt(4) == 0 ? peers : hubs);
            if (from != to && overlay.cost(from, to) == PathAlgebra.NO_LINK) {
                overlay.add(from, to, cost.applyAsInt(from, to));
                overlay.add(to, from, cost.applyAsInt(to, from));
                current = from == self ? current.with(to) : current;
            }
        }
        int[] members = IntStream.range(0, peers).toArray();
        int[] linkCosts = IntStream.of(members)
                .map(peer -> peer == self ? PathAlgebra.NO_LINK : cost.applyAsInt(self, peer))
                .toArray();
        int[] weights =
                seed % 5 == 0 ? random.ints(peers, 0, seed % 2 == 0 ? 2 : 1000).toArray() : null;
        int[] candidates = seed % 9 == 0 ? IntStream.range(hubs, peers).toArray() : null;
        return new WiringProblem(
                new Chooser(self, degree, PathAlgebra.ADDITIVE, weights),
                Surroundings.of(overlay, linkCosts, members).withCandidates(candidates),
                current,
                seed,
                Memory.NONE);
    }

    /** Forty expensive links are replaced by cheap ones, which takes more rounds than {@link PastWalks} caches. */
    @Test
    void engineMatchesReferenceThroughManySwaps() {
        int peers = 160;
        int degree = 40;
        SplitMix64 random = new SplitMix64(7);
        Overlay overlay = new Overlay(peers, 3);
        int[] linkCosts = new int[peers];
        linkCosts[0] = PathAlgebra.NO_LINK;
        for (int peer = 1; peer < peers; peer++) {
            linkCosts[peer] = random.nextInt(100) + (peer <= degree ? 1000 : 1);
            for (int link = 0; link < 3; link++) {
                overlay.add(peer, (peer + 1 + 50 * link + random.nextInt(50)) % peers, random.nextInt(200));
            }
        }
        int[] members = IntStream.range(0, peers).toArray();
        Wiring dear = Wiring.of(IntStream.rangeClosed(1, degree).toArray());
        WiringProblem problem = new WiringProblem(
                new Chooser(0, degree, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, linkCosts, members),
                dear,
                0,
                Memory.NONE);
        for (SwapOrder order : SwapOrder.values()) {
            SearchRule rule = new SearchRule(0, 1, order);
            Wiring expected = new PlainSwapSearch(new PrimitiveDijkstra()).improve(problem, new int[0], rule);
            assertTrue(Arrays.stream(expected.toArray()).filter(dear::contains).count() < 6, "too few swaps");
            assertEquals(expected, new SwapEngine().improve(problem, new int[0], rule), order.toString());
        }
    }

    @Test
    void engineMatchesReferenceOneSwapAtATime() {
        SwapEngine engine = new SwapEngine();
        SwapEngine planting = new SwapEngine(0, 0);
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        for (long seed = 0; seed < SEEDS / 2; seed++) {
            WiringProblem problem = seed % 8 == 7 ? amongHubs(seed / 8) : problem(seed);
            int[] donated = donated(seed, problem.overlay().peers());
            Wiring expected = definition.improveOne(problem, donated, seed * 31);
            assertEquals(expected, engine.improveOne(problem, donated, seed * 31), "seed " + seed);
            assertEquals(expected, planting.improveOne(problem, donated, seed * 31), "by subtrees, seed " + seed);
        }
    }

    @Test
    void engineMatchesReferenceOnJGraphT() {
        SwapEngine engine = new SwapEngine();
        PlainSwapSearch definition = new PlainSwapSearch(new JGraphTDijkstra());
        for (long seed = 0; seed < SEEDS / 100; seed++) {
            WiringProblem problem = problem(seed);
            assertEquals(
                    definition.improve(problem, new int[0], SearchRule.PLAIN),
                    engine.improve(problem, new int[0], SearchRule.PLAIN),
                    "seed " + seed);
        }
    }

    /**
     * A search that starts from a local optimum stays there. With restarts from random wirings, the search must move
     * to a better local optimum if it finds one.
     */
    @Test
    void restartsLeaveAPoorLocalOptimum() {
        SwapEngine engine = new SwapEngine();
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        int poor = 0;
        int left = 0;
        for (int seed = 0; seed < 400; seed++) {
            WiringProblem problem = atPoorestOptimum(RandomProblems.inThePlane(40, 3, seed));
            if (problem == null) {
                continue;
            }
            poor++;
            SwapOrder order = SwapOrder.values()[seed % 2];
            SearchRule eight = new SearchRule(0, 8, order);
            Wiring found = engine.improve(problem, new int[0], eight);
            assertEquals(definition.improve(problem, new int[0], eight), found, "seed " + seed);
            assertEquals(
                    new SwapEngine(0, Integer.MAX_VALUE).improve(problem, new int[0], eight),
                    found,
                    "by walking, seed " + seed);
            assertEquals(problem.current(), engine.improve(problem, new int[0], new SearchRule(0, 1, order)));
            assertEquals(problem.current(), engine.improve(problem, new int[0], new SearchRule(0.9, 8, order)));
            left += WiringCost.of(problem, found)
                            .betterThan(WiringCost.of(problem, problem.current()), PathAlgebra.ADDITIVE)
                    ? 1
                    : 0;
        }
        assertTrue(poor >= 20, "only " + poor + " problems with a poor local optimum");
        assertTrue(left >= poor * 9 / 10, "restarts left it " + left + " times of " + poor);
    }

    /**
     * Returns the problem with the worst of sixteen local optima as its current wiring; null if all are equally good.
     */
    private static @Nullable WiringProblem atPoorestOptimum(WiringProblem problem) {
        SwapEngine engine = new SwapEngine();
        TreeMap<Long, Wiring> optima = new TreeMap<>();
        for (int attempt = 0; attempt < 16; attempt++) {
            int[] drawn = problem.linkable().clone();
            SearchRule.draw(drawn, drawn.length, problem.degree(), -1 - problem.seed(), 1000 * attempt);
            Wiring start = Wiring.of(Arrays.copyOf(drawn, problem.degree()));
            Wiring end = engine.improve(problem.after(start, Memory.NONE), new int[0], SearchRule.PLAIN);
            optima.put(WiringCost.of(problem, end).sum(), end);
        }
        return optima.size() == 1 ? null : problem.after(optima.lastEntry().getValue(), Memory.NONE);
    }

    @Test
    void manyTurnsOfOneGameMatchTheReference() {
        Overlay overlay = RandomProblems.overlay(60, 3, 50_000, 1);
        int[] members = IntStream.range(0, 60).toArray();
        SwapEngine engine = new SwapEngine();
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        for (int turn = 0; turn < 300; turn++) {
            int self = turn % 60;
            int[] linkCosts = RandomProblems.linkCosts(60, self, 50_000, self);
            Wiring current = RandomProblems.links(overlay, self);
            WiringProblem problem = new WiringProblem(
                    new Chooser(self, 4, PathAlgebra.ADDITIVE),
                    Surroundings.of(overlay, linkCosts, members),
                    current,
                    turn,
                    Memory.NONE);
            Wiring chosen = engine.improve(problem, new int[0], SearchRule.PLAIN);
            assertEquals(definition.improve(problem, new int[0], SearchRule.PLAIN), chosen, "turn " + turn);
            overlay.clear(self);
            for (int neighbour : chosen.toArray()) {
                overlay.add(self, neighbour, linkCosts[neighbour]);
            }
        }
    }

    /**
     * Peers join one by one. Each must choose the same first links from precomputed sums of path costs as it would by
     * searching the graph.
     */
    @Test
    void pathSumsDoNotChangeANewcomersChoice() {
        SwapEngine engine = new SwapEngine();
        for (int world = 0; world < 400; world++) {
            SplittableRandom random = new SplittableRandom(world);
            int peers = random.nextInt(2, 40);
            int degree = random.nextInt(1, 6);
            int costLimit = new int[] {3, 100, 300_000, PathAlgebra.MAX_LINK_COST}[world % 4];
            int[] order =
                    RandomProblems.distinct(random, IntStream.range(0, peers).toArray(), -1, peers);
            Overlay overlay = new Overlay(peers, degree);
            PathSums sums = new PathSums(peers);
            for (int joined = 0; joined < peers; joined++) {
                int self = order[joined];
                int[] present = Arrays.copyOf(order, joined + 1);
                Arrays.sort(present);
                int[] linkCosts = RandomProblems.linkCosts(peers, self, costLimit, random.nextLong());
                WiringProblem problem = new WiringProblem(
                        new Chooser(self, degree, PathAlgebra.ADDITIVE),
                        Surroundings.of(overlay, linkCosts, present),
                        Wiring.EMPTY,
                        0,
                        Memory.NONE);
                Wiring expected =
                        new PlainSwapSearch(new PrimitiveDijkstra()).improve(problem, new int[0], SearchRule.PLAIN);
                assertEquals(expected, engine.improveFirst(problem, SearchRule.PLAIN, sums), "world " + world);
                for (int neighbour : expected.toArray()) {
                    overlay.add(self, neighbour, linkCosts[neighbour]);
                }
                sums.add(overlay, self);
            }
        }
    }

    @Test
    void earlyStopKeepsTheWiringUnlessTheGainSuffices() {
        SwapEngine engine = new SwapEngine();
        int stopped = 0;
        for (long seed = 0; seed < 5_000; seed++) {
            WiringProblem problem = problem(seed);
            Wiring searched = engine.improve(problem, new int[0], new SearchRule(0.2, 1, SwapOrder.STEEPEST));
            Wiring early = engine.improve(problem, new int[0], new SearchRule(0.2, 1, SwapOrder.STEEPEST, 1));
            Wiring none = engine.improve(problem, new int[0], new SearchRule(1, 1, SwapOrder.STEEPEST));
            assertTrue(early.equals(searched) || early.equals(none), "seed " + seed);
            stopped += early.equals(searched) ? 0 : 1;
        }
        assertTrue(stopped > 0, "no search ended early");
    }

    @Test
    void labelOverflowFallsBackToTheReference() {
        int peers = 40;
        Overlay chain = new Overlay(peers, 1);
        for (int peer = 1; peer < peers - 1; peer++) {
            chain.add(peer, peer + 1, PathAlgebra.MAX_LINK_COST);
        }
        int[] linkCosts = new int[peers];
        Arrays.fill(linkCosts, PathAlgebra.MAX_LINK_COST);
        linkCosts[0] = PathAlgebra.NO_LINK;
        WiringProblem problem = new WiringProblem(
                new Chooser(0, 2, PathAlgebra.ADDITIVE),
                Surroundings.of(chain, linkCosts, IntStream.range(0, peers).toArray()),
                Wiring.EMPTY,
                0,
                Memory.NONE);
        assertEquals(
                new PlainSwapSearch(new JGraphTDijkstra()).improve(problem, new int[0], SearchRule.PLAIN),
                new SwapEngine().improve(problem, new int[0], SearchRule.PLAIN));
        assertEquals(Wiring.of(1, 20), new SwapEngine().improve(problem, new int[0], SearchRule.PLAIN));
    }

    /**
     * Checks an overflow that occurs only in the path search from one candidate. A path of more than sixty
     * maximum-cost links exceeds the length that means unreachable. The current neighbour reaches seventy peers
     * directly. One candidate reaches a chain of more than three hundred peers. Each of those peers also has a short
     * path, so only the search from that candidate encounters an overlong path.
     */
    @Test
    void walkOverflowFallsBackToTheReference() {
        int peers = 400;
        int hub = 1;
        int first = 72;
        Overlay overlay = new Overlay(peers, first);
        for (int leaf = hub + 1; leaf < first; leaf++) {
            overlay.add(hub, leaf, 1);
        }
        for (int peer = first; peer < peers - 1; peer++) {
            overlay.add(peer, peer + 1, PathAlgebra.MAX_LINK_COST);
        }
        int[] linkCosts = new int[peers];
        Arrays.fill(linkCosts, PathAlgebra.NO_LINK);
        linkCosts[hub] = 1;
        Arrays.fill(linkCosts, first, peers, 1);
        WiringProblem problem = new WiringProblem(
                new Chooser(0, 1, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, linkCosts, IntStream.range(0, peers).toArray()),
                Wiring.of(hub),
                0,
                Memory.NONE);
        assertEquals(
                Wiring.of(first),
                new PlainSwapSearch(new PrimitiveDijkstra()).improve(problem, new int[0], SearchRule.PLAIN));
        assertEquals(Wiring.of(first), new SwapEngine().improve(problem, new int[0], SearchRule.PLAIN));
    }

    /**
     * An outdated view still has links to peers that left. Those peers must add no cost, even if the same engine made
     * a decision before they left.
     */
    @Test
    void peersThatLeftCostNothing() {
        SwapEngine engine = new SwapEngine();
        PlainSwapSearch definition = new PlainSwapSearch(new PrimitiveDijkstra());
        int differ = 0;
        for (long seed = 0; seed < SEEDS / 20; seed++) {
            WiringProblem all = problem(seed);
            Wiring before = engine.improve(all, new int[0], SearchRule.PLAIN);
            int left = (int) (seed % 3);
            WiringProblem fewer = new WiringProblem(
                    new Chooser(all.self(), all.degree(), all.algebra(), all.weights()),
                    Surroundings.of(
                                    all.overlay(),
                                    all.linkCosts(),
                                    Arrays.stream(all.members())
                                            .filter(peer -> peer == all.self() || peer % 3 != left)
                                            .toArray())
                            .withCandidates(all.candidates()),
                    all.current(),
                    all.seed(),
                    Memory.NONE);
            Wiring expected = definition.improve(fewer, new int[0], SearchRule.PLAIN);
            assertEquals(expected, engine.improve(fewer, new int[0], SearchRule.PLAIN), "seed " + seed);
            differ += expected.equals(before) ? 0 : 1;
        }
        assertTrue(differ > SEEDS / 100, "too few problems in which it matters: " + differ);
    }

    @Test
    void onePolicyServesManyThreads() throws Exception {
        BestResponse policy = new BestResponse();
        List<WiringProblem> problems =
                IntStream.range(0, 2000).mapToObj(seed -> problem(seed)).toList();
        List<Wiring> expected =
                problems.stream().map(new BestResponse()::choose).toList();
        ExecutorService workers = Executors.newFixedThreadPool(2);
        try {
            List<Future<Wiring>> chosen = problems.stream()
                    .map(problem -> workers.submit(() -> policy.choose(problem)))
                    .toList();
            for (int i = 0; i < expected.size(); i++) {
                assertEquals(expected.get(i), chosen.get(i).get(), "seed " + i);
            }
        } finally {
            workers.shutdown();
        }
    }

    @Test
    void turnsAllocateNothingButTheWiring() {
        Overlay overlay = RandomProblems.overlay(200, 4, 50_000, 2);
        int[] members = IntStream.range(0, 200).toArray();
        BestResponse policy = new BestResponse();
        WiringProblem[] problems = IntStream.range(0, 200)
                .mapToObj(self -> new WiringProblem(
                        new Chooser(self, 4, PathAlgebra.ADDITIVE),
                        Surroundings.of(overlay, RandomProblems.linkCosts(200, self, 50_000, self), members),
                        RandomProblems.links(overlay, self),
                        0,
                        Memory.NONE))
                .toArray(WiringProblem[]::new);
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long turns = 0;
        long before = 0;
        for (int round = 0; round < 3; round++) {
            before = threads.getThreadAllocatedBytes(Thread.currentThread().getId());
            for (WiringProblem problem : problems) {
                turns += policy.choose(problem).size() > 0 ? 1 : 0;
            }
        }
        long bytes = (threads.getThreadAllocatedBytes(Thread.currentThread().getId()) - before) / problems.length;
        assertEquals(3 * problems.length, turns);
        assertTrue(bytes < 700, bytes + " bytes a turn");
    }
}
