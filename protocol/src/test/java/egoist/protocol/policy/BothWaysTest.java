package egoist.protocol.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares best response for two-way links with an exhaustive search. */
class BothWaysTest {
    private static final int PEERS = 12;
    private static final int LINKS = 2;

    /**
     * Returns the wiring problem of peer 0 among peers in a plane, whose random links carry traffic in both
     * directions.
     */
    private static WiringProblem problem(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int[] x = random.ints(PEERS, 0, 100_000).toArray();
        int[] y = random.ints(PEERS, 0, 100_000).toArray();
        Overlay overlay = new Overlay(PEERS, 2 * LINKS);
        int[] own = new int[0];
        for (int peer = 0; peer < PEERS; peer++) {
            int from = peer;
            int[] targets = random.ints(0, PEERS)
                    .distinct()
                    .filter(target -> target != from && overlay.cost(from, target) == PathAlgebra.NO_LINK)
                    .limit(LINKS)
                    .toArray();
            own = peer == 0 ? targets : own;
            for (int target : targets) {
                int cost = distance(x, y, peer, target);
                overlay.add(peer, target, cost);
                overlay.add(target, peer, cost);
            }
        }
        int[] linkCosts = IntStream.range(0, PEERS)
                .map(peer -> peer == 0 ? PathAlgebra.NO_LINK : distance(x, y, 0, peer))
                .toArray();
        int[] members = IntStream.range(0, PEERS).toArray();
        return new WiringProblem(
                new Chooser(0, LINKS, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, linkCosts, members),
                Wiring.of(own),
                seed,
                Memory.NONE);
    }

    private static int distance(int[] x, int[] y, int from, int to) {
        return 1 + (int) StrictMath.hypot(x[from] - x[to], y[from] - y[to]);
    }

    /** Returns the sum of path costs with the given out-links and the peer's in-links. */
    private static long cost(WiringProblem problem, int... own) {
        boolean[] linksHere = TwoWayLinks.linksHere(problem);
        int[] all = IntStream.concat(
                        Arrays.stream(own), IntStream.range(0, PEERS).filter(peer -> linksHere[peer]))
                .distinct()
                .toArray();
        long[] paths = new long[PEERS];
        new PrimitiveDijkstra()
                .fromRewired(problem.overlay(), problem.algebra(), 0, Wiring.of(all), problem.linkCosts(), paths);
        return WiringCost.of(problem, paths).sum();
    }

    private static long leastCost(WiringProblem problem) {
        long least = Long.MAX_VALUE;
        for (int one = 1; one < PEERS; one++) {
            for (int other = one + 1; other < PEERS; other++) {
                least = Math.min(least, cost(problem, one, other));
            }
        }
        return least;
    }

    @Test
    void findsTheBestOfAllPairsOfLinks() {
        BestResponse fast = new BestResponse(0, 10, SwapOrder.STEEPEST).bothWays();
        int changed = 0;
        for (long seed = 0; seed < 300; seed++) {
            WiringProblem problem = problem(seed);
            Wiring chosen = fast.choose(problem);
            assertEquals(LINKS, chosen.size(), "seed " + seed);
            assertEquals(leastCost(problem), cost(problem, chosen.toArray()), "seed " + seed + ": " + chosen);
            changed += chosen.equals(problem.current()) ? 0 : 1;
        }
        assertTrue(changed > 200, "only " + changed + " decisions changed anything");
    }

    @Test
    void neverDuplicatesAnInLink() {
        BestResponse policy = new BestResponse().bothWays();
        for (long seed = 0; seed < 300; seed++) {
            WiringProblem problem = problem(seed);
            boolean[] linksHere = TwoWayLinks.linksHere(problem);
            Wiring chosen = policy.choose(problem);
            assertTrue(Arrays.stream(chosen.toArray()).noneMatch(peer -> linksHere[peer]), "seed " + seed);
            assertEquals(
                    BestResponse.byDefinition(PrimitiveDijkstra::new).bothWays().choose(problem),
                    chosen,
                    "seed " + seed);
        }
    }

    @Test
    void skipsPeersAtTheirLinkLimit() {
        WiringPolicy limited =
                WiringPolicies.registry().get("best-response").create(Map.of("links", "both-ways", "most-links", 4));
        assertEquals(WiringPolicy.LinkUse.BOTH_WAYS, limited.linkUse());
        assertEquals(4, limited.degree(8, 100));
        int full = 0;
        for (long seed = 0; seed < 300; seed++) {
            WiringProblem problem = problem(seed);
            for (int peer : limited.choose(problem).toArray()) {
                boolean fresh = !problem.current().contains(peer);
                assertTrue(!fresh || problem.overlay().degree(peer) < 4, "seed " + seed + ", link to " + peer);
            }
            full += (int) IntStream.range(1, PEERS)
                    .filter(peer -> problem.overlay().degree(peer) >= 4)
                    .count();
        }
        assertTrue(full > 300, "only " + full + " peers without room");
    }

    @Test
    void oneWayLinksCanHaveALimitToo() {
        assertEquals(
                4,
                WiringPolicies.registry()
                        .get("best-response")
                        .create(Map.of("most-links", 4))
                        .mostLinks(2));
    }
}
