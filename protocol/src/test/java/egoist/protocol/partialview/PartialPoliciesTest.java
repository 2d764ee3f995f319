package egoist.protocol.partialview;

import static egoist.protocol.partialview.PartialWorld.SECOND;
import static egoist.protocol.partialview.PartialWorld.config;
import static egoist.protocol.partialview.PartialWorld.policy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.message.Message.Kind;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The policies on peers with partial views. */
@Tag("slow")
class PartialPoliciesTest {
    @ParameterizedTest
    @CsvSource({
        "bounded-best-response, true, true",
        "k-random, false, false",
        "k-closest, true, false",
        "close-random, true, false",
        "bitcoin, false, false",
        "gossipsub, false, false",
        "gossipsub-unscored, false, false",
        "perigee-vanilla, false, false",
        "perigee-ucb, false, false",
        "cardano, false, false",
        "scramble, true, false",
        "x-bot, true, false",
        "t-man, true, false",
        "widest-of-random, true, false"
    })
    void buildsAnOverlayAndSendsOnlyWhatThePolicyNeeds(String policy, boolean surveys, boolean distances) {
        PartialWorld world =
                PartialWorld.of(policy, 30, 3).floodEvery(10 * SECOND).run(300);
        assertEquals(1, world.parts());
        assertEquals(surveys, world.bytes.containsKey(Kind.SURVEY));
        assertEquals(distances, world.bytes.containsKey(Kind.DISTANCES));
        int most = policy(policy).mostLinks(world.degree(0));
        for (int id : world.present()) {
            assertEquals(world.degree(id), world.peer(id).wiring().size(), "peer " + id);
            assertTrue(most == 0 || world.peer(id).carrying().toArray().length <= most);
            for (int neighbour : world.peer(id).carrying().toArray()) {
                assertEquals(world.delay(id, neighbour), world.peer(id).linkCost(neighbour));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"best-response", "sampled-best-response", "k-regular", "full-mesh", "short-random-rings"})
    void refusesAPolicyThatNeedsMore(String name) {
        assertTrue(PartialViews.refusal(policy(name)).orElseThrow().contains("needs link state"));
        assertThrows(
                IllegalArgumentException.class,
                () -> PartialWorld.of(name, 2, 0).run(20));
    }

    @Test
    void aNodeRefusesThePoliciesThatASimulationRefuses() {
        PeerRecipe recipe = PeerRecipe.bestResponse(4).with("view", "partial");
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, recipe::config).getMessage());
        assertTrue(message.contains("needs link state"), message);
    }

    @Test
    void realNodesKeepNoBudget() {
        PeerRecipe recipe = new PeerRecipe(4, "bounded-best-response", Map.of("budget-kbps", "2"), "delay", Map.of());
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, recipe::config).getMessage());
        assertTrue(message.contains("'budget-kbps' must be 0"), message);
    }

    @Test
    void closeAndRandomFindsTheNearestPeerAndKeepsARandomLink() {
        PartialWorld world = PartialWorld.of("close-random", 200, 4).run(300);
        int found = 0;
        long longest = 0;
        for (int id : world.present()) {
            int least = IntStream.range(0, 200)
                    .filter(other -> other != id)
                    .map(other -> world.delay(id, other))
                    .min()
                    .orElseThrow();
            found += Arrays.stream(world.peer(id).carrying().toArray())
                            .anyMatch(other -> world.delay(id, other) == least)
                    ? 1
                    : 0;
            longest += Arrays.stream(world.peer(id).wiring().toArray())
                    .map(other -> world.delay(id, other))
                    .max()
                    .orElseThrow();
        }
        assertTrue(found >= 190, found + " of 200 peers have a link with their nearest");
        double random = IntStream.range(0, 200 * 200)
                .map(pair -> world.delay(pair / 200, pair % 200))
                .average()
                .orElseThrow();
        // The standard error of the mean of 200 random links is 1.8 ms.
        assertEquals(random, longest / 200.0, 4_000);
    }

    @Test
    void closestLinksComeToRestBesideDonatedOnes() {
        PartialWorld world = PartialWorld.of("k-closest", 40, 4).run(900);
        assertTrue(Arrays.stream(world.present())
                .anyMatch(id -> world.peer(id).wiring().hasDonated()));
        world.bytes.clear();
        assertFalse(world.run(180).bytes.containsKey(Kind.LINK_OPEN));
    }

    @Test
    void boundedBestResponseBeatsCloseAndRandomOnABadNetwork() {
        double[] delays = new double[2];
        for (int i = 0; i < delays.length; i++) {
            PartialWorld world = PartialWorld.of(i == 0 ? "bounded-best-response" : "close-random", 80, 5);
            world.loss = 0.02;
            world.jitterMicros = 2_000;
            world.drift = 0.05;
            delays[i] = world.run(600).meanDelay();
        }
        assertTrue(delays[0] < 0.92 * delays[1], Arrays.toString(delays));
    }

    @ParameterizedTest
    @ValueSource(strings = {"perigee-subset", "cardano"})
    void learnsFromRealDeliveriesOnly(String name) {
        PeerConfig config = config(policy(name), 8);
        PartialWorld world = new PartialWorld(50, 6, id -> config).joinAll().run(20);
        double random = world.meanDelay();
        assertEquals(random, world.run(120).meanDelay());
        double learned = world.floodEvery(3 * SECOND).run(600).meanDelay();
        assertTrue(learned < 0.9 * random, learned + " after " + random);
    }

    @Test
    void aLoneAdopterUsesItsOwnMeasurements() {
        PeerConfig adopter = config(policy("bounded-best-response"), 4);
        PeerConfig others = config(policy("bitcoin"), 4);
        PartialWorld world = new PartialWorld(60, 7, id -> id == 0 ? adopter : others)
                .joinAll()
                .run(400);
        int[] delays = IntStream.range(1, 60)
                .map(other -> world.delay(0, other))
                .sorted()
                .toArray();
        assertTrue(Arrays.stream(world.peer(0).carrying().toArray())
                .anyMatch(other -> world.delay(0, other) == delays[0]));
        assertEquals(2, world.peer(0).wiring().size());
        assertEquals(1, world.parts());
    }

    /** Only the peers with even ids accept links. */
    private record Firewalls(WiringPolicy policy) implements PolicyDecorator {
        @Override
        public WiringPolicy around(WiringPolicy other) {
            return new Firewalls(other);
        }

        @Override
        public boolean acceptsLinks(int peer) {
            return peer % 2 == 0;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", "bitcoin", "close-random"})
    void linksOnlyToPeersThatItCanReachAndThatAcceptLinks(String name) {
        PeerConfig config = config(new Firewalls(policy(name)), 4);
        PartialWorld world = new PartialWorld(40, 8, id -> config).joinAll();
        world.passes = (from, to) -> from % 3 != 0 || to % 3 != 0;
        world.run(200);
        for (int id : world.present()) {
            int[] links = world.peer(id).wiring().toArray();
            assertNotEquals(0, links.length);
            assertTrue(Arrays.stream(links).allMatch(to -> to % 2 == 0 && world.passes.test(id, to)));
        }
        assertEquals(1, world.parts());
    }

    /** Remembers the cost of each id, and fails if an id that was in the last problem has come to name another peer. */
    private static final class Remembering implements PolicyHooks {
        private record Costs(int[] byId) implements Memory {}

        private int compared;
        private int mostIds;

        @Override
        public Reads reads(int degree) {
            return Reads.of(Input.LINKS);
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            mostIds = Math.max(mostIds, problem.overlay().peers());
            if (problem.memory() instanceof Costs before) {
                for (int id : problem.linkable()) {
                    if (id < before.byId().length && before.byId()[id] >= 0) {
                        assertEquals(before.byId()[id], problem.linkCosts()[id]);
                        compared++;
                    }
                }
            }
            return new KRandom().choose(problem);
        }

        @Override
        public Memory remember(WiringProblem problem, Wiring chosen) {
            return new Costs(problem.linkCosts());
        }
    }

    @Test
    void theIdsOfAProblemAreSmallAndKeepTheirMeaning() {
        Remembering policy = new Remembering();
        PeerConfig config = config(policy, 3, Map.of("epoch", "20s"));
        new PartialWorld(150, 9, id -> config).joinAll().run(120);
        assertTrue(policy.compared > 5_000, policy.compared + " ids");
        assertFalse(policy.mostIds > 100, policy.mostIds + " ids");
    }
}
