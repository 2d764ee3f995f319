package egoist.protocol.policy.published;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the policies bitcoin and cardano against formulas and against the rules in those systems' source code. */
class BlockChainPoliciesTest {
    private static WiringPolicy policy(String name, Map<String, ?> parameters) {
        return WiringPolicies.registry().get(name).create(parameters);
    }

    private static WiringProblem problem(
            int self, int degree, Overlay overlay, Wiring current, int @Nullable [] weights, long seed) {
        int[] costs = new int[overlay.peers()];
        Arrays.setAll(costs, peer -> peer == self ? PathAlgebra.NO_LINK : 10);
        int[] members = IntStream.range(0, costs.length).toArray();
        return new WiringProblem(
                new Chooser(self, degree, PathAlgebra.ADDITIVE, weights),
                Surroundings.of(overlay, costs, members),
                current,
                seed,
                Memory.NONE);
    }

    private static void link(Overlay overlay, int a, int b, int cost) {
        overlay.add(a, b, cost);
        overlay.add(b, a, cost);
    }

    /** Lets each peer open eight links to the first {@code listening} peers, and returns the number of links of each. */
    private static int[] bitcoinDegrees(int peers, int listening) {
        WiringPolicy bitcoin = policy("bitcoin", Map.of());
        Overlay overlay = new Overlay(peers, 16);
        int[] candidates = IntStream.range(0, listening).toArray();
        for (int self = 0; self < peers; self++) {
            WiringProblem problem = problem(self, bitcoin.degree(16, peers), overlay, Wiring.EMPTY, null, self);
            for (int peer : bitcoin.choose(problem.withCandidates(candidates)).toArray()) {
                link(overlay, self, peer, 10);
            }
        }
        return IntStream.range(0, peers).map(overlay::degree).toArray();
    }

    /** In the random k-out graph (Fenner and Frieze, 1982), a degree is k plus a Poisson variable with the mean k. */
    @Test
    void bitcoinFormsARandomEightOutGraph() {
        int peers = 1000;
        int[] degrees = bitcoinDegrees(peers, peers);
        assertEquals(16 * peers, IntStream.of(degrees).sum(), "no pair is linked twice");
        double probability = Math.exp(-8);
        double expected = 0;
        for (int inLinks = 0; inLinks < 25; inLinks++) {
            expected += probability;
            probability *= 8.0 / (inLinks + 1);
            int most = 8 + inLinks;
            double share = (double) IntStream.of(degrees)
                            .filter(degree -> degree <= most)
                            .count()
                    / peers;
            assertEquals(expected, share, 1.36 / Math.sqrt(peers), "the Kolmogorov-Smirnov bound at degree " + most);
        }
    }

    /** Bitcoin Core's net.h sets DEFAULT_MAX_PEER_CONNECTIONS to 125. */
    @Test
    void aListeningBitcoinPeerHasAtMost125Links() {
        assertEquals(125, IntStream.of(bitcoinDegrees(560, 40)).max().orElseThrow());
    }

    /**
     * Returns an overlay in which peer 0 has the neighbours 1 to {@code hot}, and neighbour i is the only one that reaches
     * i - 1 further peers. Neighbour i is therefore first for the blocks of i sources.
     */
    private static Overlay stars(int hot) {
        Overlay overlay = new Overlay(1 + hot * (hot + 1) / 2, hot);
        int next = hot + 1;
        for (int neighbour = 1; neighbour <= hot; neighbour++) {
            link(overlay, 0, neighbour, 10);
            for (int leaf = 1; leaf < neighbour; leaf++) {
                link(overlay, neighbour, next++, 10);
            }
        }
        return overlay;
    }

    private static Wiring first(int count) {
        return Wiring.of(IntStream.rangeClosed(1, count).toArray());
    }

    /**
     * The governor of ouroboros-network lowers a target v to {@code v - max 1 (v `div` 5)}, and its own tests require that
     * no demoted peer has a higher score than a peer that stays.
     */
    @ParameterizedTest
    @CsvSource({"2, 1", "4, 1", "9, 1", "10, 2", "14, 2", "20, 4"})
    void cardanoReplacesTheFifthThatIsFirstLeastOften(int hot, int replaced) {
        Wiring next =
                policy("cardano", Map.of("blocks", 10_000)).choose(problem(0, hot, stars(hot), first(hot), null, 1));
        assertEquals(hot, next.size());
        for (int neighbour = 1; neighbour <= hot; neighbour++) {
            assertEquals(neighbour > replaced, next.contains(neighbour), "neighbour " + neighbour);
        }
    }

    @Test
    void cardanoScoresOnlyItsOwnChoicesAgainstEachOther() {
        Overlay overlay = stars(4);
        // Peer 10, the last one behind neighbour 4, links to peer 0 and is faster for all blocks of that neighbour.
        link(overlay, 10, 0, 1);
        link(overlay, 10, 8, 1);
        link(overlay, 10, 9, 1);
        Wiring next = policy("cardano", Map.of("blocks", 1000)).choose(problem(0, 4, overlay, first(4), null, 1));
        assertTrue(next.contains(4) && !next.contains(1), next.toString());
    }

    @Test
    void cardanoBreaksTiesAtRandom() {
        Overlay overlay = stars(4);
        int[] weights = new int[overlay.peers()];
        weights[4] = 1;
        Set<Integer> dropped = new HashSet<>();
        WiringPolicy cardano = PolicyHooks.withWeightedSources(policy("cardano", Map.of()));
        for (long seed = 0; seed < 30; seed++) {
            Wiring next = cardano.choose(problem(0, 4, overlay, first(4), weights, seed));
            IntStream.rangeClosed(1, 4).filter(peer -> !next.contains(peer)).forEach(dropped::add);
        }
        assertEquals(Set.of(1, 2, 3), dropped);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cardano", "perigee-subset", "scramble"})
    void blocksComeFromTheStakeOnlyIfSourcesAreWeighted(String name) {
        Overlay overlay = new Overlay(40, 4);
        // Neighbour 1 reaches no other peer, while the others share the rest.
        IntStream.rangeClosed(1, 4).forEach(neighbour -> link(overlay, 0, neighbour, 10));
        IntStream.range(5, 40).forEach(peer -> link(overlay, 2 + peer % 3, peer, 10));
        int[] weights = new int[40];
        Arrays.fill(weights, 1);
        weights[1] = 1_000_000;
        Map<String, Object> parameters = name.equals("scramble")
                ? Map.of("close", 0.0, "most-links", 100, "validation", "1ms")
                : Map.of("most-links", 100, "validation", "1ms");
        WiringPolicy policy = policy(name, parameters);
        WiringProblem problem = problem(0, 4, overlay, first(4), weights, 1);
        assertTrue(PolicyHooks.withWeightedSources(policy).choose(problem).contains(1));
        assertEquals(policy.choose(problem(0, 4, overlay, first(4), null, 1)), policy.choose(problem));
        assertFalse(name.equals("cardano") && policy.choose(problem).contains(1));
    }
}
