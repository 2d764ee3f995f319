package egoist.protocol.policy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import egoist.protocol.fullview.Effort;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.JGraphTDijkstra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.SortedLinks;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.bestresponse.RandomProblems;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the fast computations of block arrival times give the same results as their straightforward definitions.
 */
class BlockPathsTest {
    /**
     * Returns a random wiring problem. For two seeds in three, a fixed processing time is added to the cost of every
     * link.
     */
    private static WiringProblem problem(long seed) {
        WiringProblem any = RandomProblems.problem(seed, 30);
        int longest = Arrays.stream(any.overlay().costs()).max().orElseThrow();
        long hop = longest * (seed % 3) / 4;
        Overlay overlay = any.overlay()
                .copy(cost -> (int) Math.min(cost + hop, any.algebra().mostOfLink()), new Overlay(0, 1));
        return new WiringProblem(
                new Chooser(any.self(), 1, any.algebra()),
                Surroundings.of(overlay, any.linkCosts(), any.members()),
                any.current(),
                seed,
                Memory.NONE);
    }

    private static long byDefinition(WiringProblem problem, int source, int[] partners) {
        PathAlgebra algebra = problem.algebra();
        long[] paths = new long[problem.overlay().peers()];
        new JGraphTDijkstra().from(problem.overlay(), algebra, source, problem.self(), paths);
        long best = algebra.unreachable();
        for (int partner : partners) {
            if (paths[partner] != algebra.unreachable()) {
                long whole = algebra.extend(paths[partner], problem.linkCosts()[partner]);
                best = algebra.better(whole, best) ? whole : best;
            }
        }
        return best;
    }

    @Test
    void pathsAreTheBestThatAvoidThePeer() {
        for (long seed = 0; seed < Effort.cases(1_000, 5_000); seed++) {
            WiringProblem problem = problem(seed);
            int[] sources = Arrays.stream(problem.members())
                    .filter(peer -> peer != problem.self())
                    .skip(seed % 7)
                    .limit(4)
                    .toArray();
            int[] partners = Arrays.stream(problem.linkable()).limit(seed % 4).toArray();
            long[] expected = Arrays.stream(sources)
                    .mapToLong(source -> byDefinition(problem, source, partners))
                    .toArray();
            assertArrayEquals(
                    expected, new BlockPaths(problem, sources).over(partners, problem.linkCosts()), "seed " + seed);
        }
    }

    /** Among many peers the backward search stops early, at a size that changes from one search to the next. */
    @Test
    void searchesFromBothEndsFindThePathsOfAWholeSearch() {
        for (long seed = 0; seed < Effort.cases(40, 400); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int peers = random.nextInt(100, 600);
            int costLimit = new int[] {3, 100, 300_000}[(int) (seed % 3)];
            Overlay overlay = RandomProblems.overlay(peers, random.nextInt(1, 7), costLimit, seed);
            int[] members = IntStream.range(0, peers).toArray();
            int[] lastHops = RandomProblems.linkCosts(peers, 0, costLimit, seed);
            WiringProblem problem = new WiringProblem(
                    new Chooser(0, 1, PathAlgebra.ADDITIVE),
                    Surroundings.of(overlay, lastHops, members),
                    Wiring.of(),
                    seed,
                    Memory.NONE);
            long[] whole = new long[peers];
            for (int search = 0; search < 50; search++) {
                int[] sources = random.ints(30, 1, peers).toArray();
                int[] partners = RandomProblems.distinct(random, members, 0, random.nextInt(1, 4));
                new PrimitiveDijkstra()
                        .fromRewired(overlay.reversed(), PathAlgebra.ADDITIVE, 0, Wiring.of(partners), lastHops, whole);
                assertArrayEquals(
                        Arrays.stream(sources)
                                .mapToLong(source -> whole[source])
                                .toArray(),
                        new BlockPaths(problem, sources).over(partners, lastHops),
                        "seed " + seed);
            }
        }
    }

    /** The thread's reversed overlay must follow each kind of change, also if older searches are used in between. */
    @Test
    @Tag("slow")
    void pathsDoNotDependOnEarlierDecisions() {
        for (long seed = 0; seed < Effort.cases(60, 1_000); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            WiringProblem first = problem(seed);
            int[] sources = SortedLinks.without(first.members(), first.self());
            int[] partners = Arrays.stream(first.linkable()).limit(2).toArray();
            BlockPaths oldest = new BlockPaths(first, sources);
            long[] atFirst = oldest.over(partners, first.linkCosts());
            WiringProblem problem = first.withCosts(first.overlay().copy(), first.linkCosts());
            for (int turn = 0; turn < 8; turn++) {
                changeOneLink(problem.overlay(), random);
                long[] expected = Arrays.stream(sources)
                        .mapToLong(source -> byDefinition(problem, source, partners))
                        .toArray();
                assertArrayEquals(
                        expected, new BlockPaths(problem, sources).over(partners, first.linkCosts()), "seed " + seed);
                if (turn % 4 == 0) {
                    assertArrayEquals(atFirst, oldest.over(partners, first.linkCosts()), "seed " + seed);
                }
            }
        }
    }

    /** Adds or removes a link, or changes only its target or only its cost. */
    private static void changeOneLink(Overlay overlay, SplittableRandom random) {
        int peer = random.nextInt(overlay.peers());
        int target = random.nextInt(overlay.peers());
        int cost = random.nextInt(100);
        if (overlay.degree(peer) > 0 && random.nextInt(4) > 0) {
            int last = overlay.first(peer) + overlay.degree(peer) - 1;
            if (random.nextBoolean()) {
                target = overlay.targets()[last];
            } else {
                cost = overlay.costs()[last];
            }
            overlay.remove(peer, overlay.targets()[last]);
        }
        if (target != peer && overlay.cost(peer, target) == PathAlgebra.NO_LINK && random.nextInt(4) > 0) {
            overlay.add(peer, target, cost);
        }
    }

    @Test
    void fewChangesDoNotReverseTheOverlayAgain() {
        Overlay overlay = RandomProblems.overlay(100, 4, 5_000, 1);
        ReversedOverlay reversed = new ReversedOverlay();
        Overlay backwards = reversed.of(overlay);
        SplittableRandom random = new SplittableRandom(1);
        for (int turn = 0; turn < 200; turn++) {
            changeOneLink(overlay, random);
            assertSame(backwards, reversed.of(overlay));
        }
    }

    @Test
    void aLinkThatIsListedTwiceIsReversedTwice() {
        Overlay overlay = new Overlay(20, 2);
        overlay.add(9, 2, 5);
        ReversedOverlay reversed = new ReversedOverlay();
        assertEquals(1, reversed.of(overlay).degree(2));
        overlay.add(1, 2, 7);
        overlay.add(1, 2, 3);
        assertEquals(3, reversed.of(overlay).degree(2));
        overlay.clear(1);
        assertEquals(1, reversed.of(overlay).degree(2));
    }

    @Test
    void quantilesAreThoseOfSortedValues() {
        for (long seed = 0; seed < 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            long[] values = random.longs(random.nextInt(1, 60), 0, random.nextInt(1, 99))
                    .toArray();
            double share = random.nextInt(11) / 10.0;
            long[] sorted = Arrays.stream(values).sorted().toArray();
            int rank = Math.max(1, (int) Math.ceil(share * values.length));
            assertEquals(sorted[rank - 1], Deliveries.quantile(values, share), "seed " + seed);
        }
    }
}
