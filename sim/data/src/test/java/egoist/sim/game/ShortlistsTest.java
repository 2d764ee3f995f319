package egoist.sim.game;

import static egoist.sim.game.LargeGameTest.delays;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.LimitedLinks;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.CostTable;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.inference.ChiSquareTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what policies see in an overlay that is just large enough for shortlists. */
class ShortlistsTest {
    private static final int PEERS = GamePlan.FEW_PEERS + 10;

    private final CostTable network = new CostTable(delays("geographic", Map.of(), PEERS, 1), PathAlgebra.ADDITIVE);

    /** A user's policy that shows each problem to an observer, and links to its nearest and to random candidates. */
    private record Spy(Reads declared, Consumer<WiringProblem> observer) implements WiringPolicy {
        @Override
        public Wiring choose(WiringProblem problem) {
            observer.accept(problem);
            int[] all = problem.linkable();
            IntStream nearest = declared.has(Input.NEAREST)
                    ? IntStream.of(KClosest.best(problem, all, declared.count(Input.NEAREST)))
                    : IntStream.empty();
            IntStream drawn =
                    new SplitMix64(problem.seed()).ints(100, 0, all.length).map(at -> all[at]);
            return Wiring.of(IntStream.concat(nearest, drawn)
                    .distinct()
                    .limit(problem.degree())
                    .toArray());
        }

        @Override
        public Reads reads(int degree) {
            return declared;
        }

        @Override
        public LinkUse linkUse() {
            return LinkUse.BOTH_WAYS;
        }
    }

    private WiringGame game(WiringPolicy policy, int epochs, int exactUpTo) {
        Map<String, Object> values = Map.of("epochs", epochs, "exact-up-to", exactUpTo, "sources", 4);
        GameConfig config = GameConfig.from(new Parameters(GameConfig.parameters(), values));
        return new WiringGame(config, policy, network, 6, null, 100_000_000, new SeedStreams(1));
    }

    private static GameResult played(WiringGame game) {
        return Objects.requireNonNull(game.play(() -> false));
    }

    private void watch(Reads reads, int epochs, Consumer<WiringProblem> observer) {
        played(game(DeclaredPolicy.of(new Spy(reads, observer)), epochs, 1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "k-random",
                "k-closest",
                "close-random",
                "bitcoin",
                "gossipsub-unscored",
                "scramble",
                "perigee-subset",
                "perigee-ucb",
                "gossipsub",
                "cardano",
                "x-bot",
                "t-man",
                "bounded-best-response",
                "best-response-one-swap"
            })
    void theWayOfMeasuringChangesNoLink(String name) {
        WiringPolicy policy = WiringPolicies.registry().get(name).create(Map.of());
        GameResult exact = played(game(policy, 2, PEERS).withRewirings());
        GameResult sampled = played(game(policy, 2, 1));
        assertArrayEquals(exact.wirings(), sampled.wirings());
        assertEquals(exact.traceHash(), sampled.traceHash());
    }

    @Test
    void aPolicyThatScoresDeliveriesSeesFewPeersAndAllItsLinks() {
        watch(Reads.of(Input.IN_LINKS).with(Input.DELIVERIES, 5), 2, problem -> {
            int[] partners = problem.observed().deliveries().partners().clone();
            Arrays.sort(partners);
            assertArrayEquals(problem.observed().partners(), partners);
            assertTrue(problem.members().length <= 1 + partners.length + 2 * problem.degree());
        });
    }

    @Test
    void theNearestCandidatesAreTheNearestOfAllPeers() {
        watch(Reads.of().with(Input.NEAREST, 3), 2, problem -> {
            int self = problem.self();
            int[] nearest = IntStream.range(0, PEERS)
                    .filter(peer -> peer != self)
                    .boxed()
                    .sorted(Comparator.<Integer>comparingInt(peer -> network.cost(self, peer, 0))
                            .thenComparingLong(problem::tieOrder))
                    .limit(3)
                    .mapToInt(Integer::intValue)
                    .toArray();
            assertArrayEquals(nearest, KClosest.best(problem, problem.linkable(), 3));
        });
    }

    /** A further near peer would be drawn far more often than any other, and so shorten the random links. */
    @Test
    void aFullNeighbourCountsAsOneOfTheNearest() {
        Spy spy = new Spy(Reads.of(Input.IN_LINKS).with(Input.NEAREST, 1), problem -> {
            int[] strangers = Arrays.stream(problem.linkable())
                    .filter(peer -> !problem.observed().linksHere(peer))
                    .toArray();
            int nearest = KClosest.best(problem, strangers, 1)[0];
            long others = Arrays.stream(strangers)
                    .filter(peer -> peer != nearest && !problem.current().contains(peer))
                    .count();
            assertTrue(others <= 2L * problem.degree(), "peer " + problem.self() + " has " + others);
        });
        played(game(new LimitedLinks(DeclaredPolicy.of(spy), 9, 0), 3, 1));
    }

    @Test
    void aSampleHasItsSizeAndFavoursNoPeerByItsId() {
        long[] byOffset = new long[PEERS - 1];
        watch(Reads.of().with(Input.SAMPLE, 12), 3, problem -> {
            int[] sample = Arrays.stream(problem.linkable())
                    .filter(peer -> !problem.current().contains(peer))
                    .toArray();
            assertEquals(12, sample.length);
            Arrays.stream(sample).forEach(peer -> byOffset[Math.floorMod(peer - problem.self(), PEERS) - 1]++);
        });
        double[] equal = new double[byOffset.length];
        Arrays.fill(equal, 1);
        assertTrue(new ChiSquareTest().chiSquareTest(equal, byOffset) > 0.001, Arrays.toString(byOffset));
    }

    @Test
    void aPolicyThatMayRankTheMembersOrSamplesMostSeesThemAll() {
        for (Reads reads : new Reads[] {Reads.of(Input.WEIGHTS), Reads.of().with(Input.SAMPLE, PEERS)}) {
            watch(reads, 1, problem -> assertEquals(PEERS - 1, problem.linkable().length));
        }
    }

    @Test
    void estimatedEpochsLogTheSameLinksWithoutCosts() {
        WiringPolicy policy = WiringPolicies.registry().get("cardano").create(Map.of("blocks", 5));
        GameResult exact = played(game(policy, 2, PEERS).withRewirings());
        GameResult quick = played(game(policy, 2, PEERS).withRewirings().estimatingEarlyEpochs(true));
        for (int epoch = 0; epoch < 2; epoch++) {
            var all = exact.samples().get(epoch).rewirings();
            var logged = quick.samples().get(epoch).rewirings();
            assertTrue(all.size() >= PEERS);
            assertEquals(all.size(), logged.size());
            for (int i = 0; i < all.size(); i++) {
                assertEquals(all.get(i).after(), logged.get(i).after());
                assertEquals(
                        epoch == 0 ? Double.NaN : all.get(i).costAfter(),
                        logged.get(i).costAfter());
                assertEquals(
                        epoch == 0 ? Rewiring.UNMEASURED : all.get(i).unreachableAfter(),
                        logged.get(i).unreachableAfter());
            }
        }
    }
}
