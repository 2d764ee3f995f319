package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.measure.CostTable;
import egoist.sim.random.SeedStreams;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the game's optimizations do not change results, by comparing with games in which every peer decides
 * sequentially in every turn.
 */
@Tag("slow")
class SameGameTest {
    /**
     * Wraps a policy so that the game cannot apply its optimizations: the policy is asked to decide in every turn, and
     * no cached sums of path costs are used.
     */
    private record Plain(WiringPolicy policy) implements WiringPolicy, PolicyHints {
        @Override
        public Wiring choose(WiringProblem problem) {
            return policy.choose(problem);
        }

        @Override
        public Connectivity connectivity() {
            return policy.connectivity();
        }

        @Override
        public boolean explores() {
            return PolicyHints.of(policy).explores();
        }
    }

    private static GameResult play(WiringPolicy policy, int threads, long seed) {
        SplitMix64 random = new SplitMix64(seed);
        CostTable network = seed % 5 == 0
                ? PlaneWorld.clusters(20 + random.nextInt(20), 2)
                : seed % 5 == 2
                        ? PlaneWorld.drifting(2 + random.nextInt(30), seed)
                        : PlaneWorld.of(2 + random.nextInt(50), seed);
        Map<String, ?> values = Map.of(
                "start", seed % 3 == 0 ? "sampled" : seed % 3 == 1 ? "joins" : "random",
                "order", seed % 4 == 0 ? "random" : "id",
                "epochs", 12);
        AtomicInteger asked = new AtomicInteger();
        GameResult result = new WiringGame(
                        GameConfig.from(new Parameters(GameConfig.parameters(), values)),
                        policy,
                        network,
                        1 + random.nextInt(5),
                        null,
                        100_000_000,
                        new SeedStreams(seed))
                .withRewirings()
                .withThreads(() -> threads == 1 ? 1 : 1 + asked.getAndIncrement() % threads)
                .play(() -> false);
        return Objects.requireNonNull(result);
    }

    private static void assertSame(GameResult expected, GameResult result, String which) {
        assertEquals(expected.traceHash(), result.traceHash(), which);
        assertArrayEquals(expected.wirings(), result.wirings(), which);
        assertEquals(expected.converged(), result.converged(), which);
        assertEquals(samples(expected), samples(result), which);
    }

    private static List<List<Object>> samples(GameResult result) {
        return result.samples().stream()
                .map(sample -> List.<Object>of(
                        sample.timeMicros(),
                        sample.costs().mean(),
                        sample.linksChanged(),
                        sample.rewirings().stream().map(Rewiring::costAfter).toList()))
                .toList();
    }

    @Test
    void bestResponsePlaysThePlainGameOnAnyNumberOfThreads() {
        int games = Effort.cases(30, 120);
        int quiet = 0;
        for (long seed = 0; seed < games; seed++) {
            WiringPolicy policy = new BestResponse(seed % 2 == 0 ? 0 : 0.05);
            GameResult plain = play(new Plain(policy), 1, seed);
            quiet += plain.converged() ? 1 : 0;
            assertSame(plain, play(policy, 1, seed), "seed " + seed);
            assertSame(plain, play(policy, 3, seed), "three threads, seed " + seed);
        }
        assertTrue(quiet > games * 5 / 12, "only " + quiet + " games came to rest");
    }

    @Test
    void everyPolicyPlaysTheSameGameOnAnyNumberOfThreads() {
        for (var entry : WiringPolicies.registry().entries()) {
            if (entry.name().equals("optimal")) {
                continue;
            }
            WiringPolicy policy = entry.create(Map.of());
            long first = Effort.THOROUGH ? 0 : Math.floorMod(entry.name().hashCode(), 3);
            for (long seed = first; seed < first + Effort.cases(1, 3); seed++) {
                assertSame(play(policy, 1, seed), play(policy, 3, seed), entry.name() + ", seed " + seed);
            }
        }
    }
}
