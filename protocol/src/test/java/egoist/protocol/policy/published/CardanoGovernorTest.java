package egoist.protocol.policy.published;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the policy cardano with the output of its authors' code, ouroboros-network at commit
 * d80f488c8226e53b63f5564a26a10f49ae552dc6.
 *
 * <p>For each network below, NetworkX computed when each of the 180 blocks reaches peer 0 through each hot peer, on
 * paths that avoid peer 0. Each arrival was reported as a header and as a body to the unchanged module
 * {@code PeerMetric}, run by GHC 9.0.2 with stubs for its imports. The scores are its {@code upstreamyness}, which
 * equalled its {@code fetchynessBlocks}. The function {@code decrease} of {@code Cardano.Network.PeerSelection.Churn}
 * gave the number of peers to demote, and the unchanged {@code simpleChurnModePeerSelectionPolicy} chose them 200
 * times, in deadline mode. All hot peers joined in the same slot, so the original's preference for newer peers does not
 * apply. If peer i joins in slot i instead, the original always demotes 2, 4, 8 and 10, the oldest of the tied peers,
 * in the network with seed 7.
 */
class CardanoGovernorTest {
    private static final int PEERS = 80;
    private static final int REPEATS = 40;

    /** Peer 0 links to the peers 1 to {@code hot}, and each other peer to three random ones. Links take 1 to 100 ms. */
    private static WiringProblem world(int hot, long seed) {
        SplitMix64 random = new SplitMix64(seed);
        Overlay overlay = new Overlay(PEERS, 8);
        int[] costs = new int[PEERS];
        Arrays.setAll(costs, peer -> peer == 0 ? PathAlgebra.NO_LINK : 1_000 + random.nextInt(99_000));
        for (int peer = 1; peer < PEERS; peer++) {
            if (peer <= hot) {
                link(overlay, 0, peer, costs[peer]);
            }
            for (int opened = 0; opened < 3; opened++) {
                int other = random.nextInt(PEERS);
                link(overlay, peer, other, other == 0 ? costs[peer] : 1_000 + random.nextInt(99_000));
            }
        }
        int[] members = IntStream.range(0, PEERS).toArray();
        Wiring current = Wiring.of(IntStream.rangeClosed(1, hot).toArray());
        return new WiringProblem(
                new Chooser(0, hot, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, costs, members),
                current,
                seed,
                Memory.NONE);
    }

    private static void link(Overlay overlay, int a, int b, int cost) {
        if (a != b && overlay.cost(a, b) == PathAlgebra.NO_LINK) {
            overlay.add(a, b, cost);
            overlay.add(b, a, cost);
        }
    }

    /** The last two columns are the peers that the original demoted every time, and those that it demoted sometimes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | 1 | 0ms | 180 0 | 1 | 2 |
            4 | 2 | 0ms | 36 23 67 54 | 1 | 2 |
            9 | 3 | 0ms | 2 35 2 0 10 30 8 0 93 | 1 | | 4 8
            10 | 4 | 0ms | 1 37 6 0 3 10 95 23 5 0 | 2 | 4 10 |
            14 | 5 | 50ms | 12 23 1 15 19 35 10 7 1 5 21 13 8 10 | 2 | 3 9 |
            15 | 6 | 50ms | 14 6 7 1 30 14 1 19 5 15 1 7 31 8 21 | 3 | 4 7 11 |
            20 | 7 | 0ms | 3 0 38 0 7 3 4 0 23 0 1 0 67 1 4 0 0 20 4 5 | 4 | | 2 4 8 10 12 16 17
            20 | 8 | 50ms | 8 4 14 13 12 3 4 2 8 10 16 1 14 7 8 12 9 9 3 23 | 4 | 6 8 12 19 |
            20 | 9 | 50ms | 6 10 4 1 5 3 8 21 9 0 20 10 20 15 14 1 11 2 8 12 | 4 | 4 10 16 18 |
            25 | 10 | 0ms | 1 0 0 3 21 0 4 26 30 0 0 1 0 34 0 0 10 4 0 0 0 8 36 2 0 | 5 | | 2 3 6 10 11 13 15 16 19 20 21 25
            """)
    void scoresAndDemotionsEqualThoseOfTheOriginal(
            int hot,
            long seed,
            String validation,
            String scores,
            int demoted,
            @Nullable String always,
            @Nullable String sometimes) {
        WiringPolicy cardano = WiringPolicies.registry().get("cardano").create(Map.of("validation", validation));
        WiringProblem world = world(hot, seed);
        int[][] scored = new int[1][];
        PolicyDecorator.mapInner(cardano, inner -> problem -> {
                    scored[0] = ((CardanoChurn) inner).scores(problem);
                    return problem.current();
                })
                .choose(world);
        assertArrayEquals(numbers(scores), scored[0]);

        // Another seed would draw other blocks, so the further decisions get the scores that were just confirmed.
        Observations counted =
                Observations.NONE.withArrivals(arrivals(world.current().toArray(), numbers(scores)));
        int[] demotions = new int[hot + 1];
        for (int repeat = 0; repeat < REPEATS; repeat++) {
            Wiring next = cardano.choose(
                    repeat == 0
                            ? world
                            : withSeed(world, repeat)
                                    .after(world.current(), Memory.NONE)
                                    .with(counted));
            assertEquals(hot, next.size());
            assertEquals(demoted, world.current().linksNotIn(next));
            IntStream.rangeClosed(1, hot).filter(peer -> !next.contains(peer)).forEach(peer -> demotions[peer]++);
        }
        assertArrayEquals(numbers(always), peersWith(demotions, count -> count == REPEATS));
        assertArrayEquals(numbers(sometimes), peersWith(demotions, count -> count > 0 && count < REPEATS));
    }

    /** Returns messages that each arrive from one neighbour only, as many as its score. */
    private static Arrivals arrivals(int[] neighbours, int[] scores) {
        List<int[]> messages = new ArrayList<>();
        for (int first = 0; first < neighbours.length; first++) {
            int[] lateness = new int[neighbours.length];
            Arrays.fill(lateness, Arrivals.NEVER);
            lateness[first] = 0;
            messages.addAll(Collections.nCopies(scores[first], lateness));
        }
        return new Arrivals(neighbours, messages.toArray(int[][]::new));
    }

    private static WiringProblem withSeed(WiringProblem problem, long seed) {
        return new WiringProblem(
                new Chooser(0, problem.degree(), problem.algebra()),
                Surroundings.of(problem.overlay(), problem.linkCosts(), problem.members()),
                problem.current(),
                seed,
                Memory.NONE);
    }

    private static int[] peersWith(int[] counts, IntPredicate wanted) {
        return IntStream.range(0, counts.length)
                .filter(peer -> wanted.test(counts[peer]))
                .toArray();
    }

    private static int[] numbers(@Nullable String text) {
        return text == null
                ? new int[0]
                : Arrays.stream(text.split(" ")).mapToInt(Integer::parseInt).toArray();
    }
}
