package egoist.protocol.members;

import static egoist.protocol.members.MemberWorld.SECOND;
import static egoist.protocol.members.MemberWorld.recipe;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.GossipingPolicy;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.PeerStatus;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.Message.Kind;
import egoist.protocol.message.ViewMessage.Distances;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The links of nodes with partial views, whose connections need handshakes and whose policies run elsewhere. */
@Tag("slow")
class PartialNodePeerTest {
    private static final String BOUNDED = "bounded-best-response";

    /** Links to random peers, and accepts only the links of members whose keys are even. */
    private record Choosy(BooleanSupplier broken) implements WiringPolicy {
        @Override
        public Wiring choose(WiringProblem problem) {
            if (broken.getAsBoolean()) {
                throw new UnsupportedOperationException();
            }
            int[] drawn = problem.drawLinkable(problem.degree(), new SplitMix64(problem.seed()));
            IntStream links = IntStream.concat(IntStream.of(problem.current().toArray()), IntStream.of(drawn));
            return Wiring.of(links.distinct().limit(problem.degree()).toArray());
        }

        @Override
        public Reads reads(int degree) {
            return Reads.of(Reads.Input.KEYS);
        }

        @Override
        public Connectivity connectivity() {
            return Connectivity.SELFISH;
        }

        @Override
        public InLinkRule inLinkRule() {
            return (problem, requester) ->
                    problem.observed().key(requester) % 2 == 0 ? new int[0] : new int[] {requester};
        }
    }

    private static PeerRecipe own(WiringPolicy policy, int k) {
        return new PeerRecipe(k, "own", Map.of(), "delay", recipe(BOUNDED).protocol(), policy);
    }

    private static void assertLinks(MemberWorld world, int count) {
        for (int id : world.present()) {
            assertEquals(count, world.peer(id).wiring().size(), "peer " + id);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {BOUNDED, "bitcoin", "close-random", "k-random"})
    void aLinkCountsOnlyOnceItsConnectionStandsAndCostsItsDelayAlone(String policy) {
        MemberWorld world = new MemberWorld(20, 1, recipe(policy));
        world.handshakeMicros = 2 * SECOND;
        world.joinWithin(19, 10).run(90).join(19);
        // One handshake leads to the contact, and the next ones to the neighbours.
        assertEquals(0, world.run(2).peer(19).wiring().size());
        for (int second = 0; second < 20; second++) {
            for (int id : world.run(1).present()) {
                for (int to : world.peer(id).wiring().toArray()) {
                    assertEquals(world.delay.applyAsInt(id, to), world.peer(id).linkCost(to));
                }
            }
        }
        // A peer that replaces several links keeps the old ones until the last handshake has ended.
        int degree = recipe(policy).config().degree();
        for (int second = 0; second < 3 && hasSurplusLinks(world, degree); second++) {
            world.run(1);
        }
        assertLinks(world, degree);
    }

    private static boolean hasSurplusLinks(MemberWorld world, int degree) {
        return Arrays.stream(world.present())
                .anyMatch(id -> world.peer(id).wiring().size() > degree);
    }

    @Test
    void slowHandshakesCauseNoFurtherDials() {
        MemberWorld world = new MemberWorld(40, 2, recipe("bitcoin"));
        world.handshakeMicros = 12 * SECOND;
        int[] requests = new int[40];
        world.listener = (from, to, message) -> requests[from] += message instanceof LinkOpen ? 1 : 0;
        world.joinWithin(40, 1).run(90);
        assertLinks(world, 3);
        assertEquals(1, world.parts());
        assertEquals(3, Arrays.stream(requests).max().orElseThrow());
    }

    @Test
    void aPolicyThatKeepsChangingItsMindHasFewDialsInProgress() {
        MemberWorld world = MemberWorld.of("bitcoin", 30, 3);
        world.handshakeMicros = 60 * SECOND;
        world.run(60);
        int[] strangers = IntStream.range(1, 30)
                .filter(id -> Arrays.binarySearch(world.peer(0).floodTargets(), id) < 0)
                .toArray();
        List<Integer> dialled = new ArrayList<>();
        world.listener = (from, to, message) -> {
            if (from == 0 && message instanceof LinkOpen) {
                dialled.add(to);
            }
        };
        Arrays.stream(strangers).forEach(id -> world.run(1).peer(0).adopt(Wiring.of(id)));
        assertEquals(2 * 3, dialled.size());
    }

    @Test
    void nobodyDialsAFailedMember() {
        MemberWorld world = MemberWorld.of("bitcoin", 24, 4);
        IntStream.range(0, 5).forEach(world::crash);
        world.listener = (from, to, message) -> assertFalse(message instanceof LinkOpen && to < 5);
        assertLinks(world.run(120), 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {BOUNDED, "close-random", "k-random"})
    void hiddenMembersOpenLinksButAreNoCandidates(String policy) {
        MemberWorld world = new MemberWorld(24, 5, recipe(policy));
        world.hidden = id -> id % 3 == 2;
        int[] surveys = new int[2];
        world.listener = (from, to, message) -> {
            assertFalse(world.hidden.test(to) && message instanceof LinkOpen);
            if (message.kind() == Kind.SURVEY
                    && Arrays.binarySearch(world.peer(from).floodTargets(), to) < 0) {
                surveys[world.hidden.test(to) ? 1 : 0]++;
            }
        };
        world.joinWithin(24, 10).run(200);
        // A hidden member is surveyed only after it has itself made contact.
        assertTrue(surveys[1] <= surveys[0] / 20, Arrays.toString(surveys));
        assertEquals(1, world.parts());
        assertArrayEquals(new int[0], world.withWrongLists());
    }

    /** The server has each rank among the hashes of the ids, which elect the roots. The member that returns has the least of the others. */
    @ParameterizedTest
    @MethodSource("ranks")
    void oneServerGivesEveryMemberBehindANatALinkWhateverTheOrderOfIds(int rank) {
        MemberWorld world = new MemberWorld(31, rank, recipe(BOUNDED));
        int[] byHash = IntStream.range(0, 31)
                .boxed()
                .sorted(Comparator.comparingLong(id -> SplitMix64.mix(world.key(id) + 1) >>> 1))
                .mapToInt(Integer::intValue)
                .toArray();
        int server = byHash[rank];
        int laptop = byHash[rank == 0 ? 1 : 0];
        world.hidden = id -> id != server;
        world.join(server);
        IntStream.range(0, 31)
                .filter(id -> id != server)
                .forEach(id -> world.after(id * SECOND / 3, () -> world.join(id)));
        assertTrue(world.run(10 + 5).hasAllPaths());
        world.cut = (one, other) -> one == laptop || other == laptop;
        world.run(120).cut = (one, other) -> false;
        world.run(45);
        for (int look = 0; look < 100; look++) {
            assertTrue(world.run(5).hasAllPaths(), "look " + look);
        }
        assertArrayEquals(new int[0], world.withWrongLists());
    }

    static IntStream ranks() {
        return IntStream.range(0, 31);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "3, 1", "4, 1", "5, 8", "6, 8"})
    void aDeploymentCostsNoPathAndTheMapShowsNoneAsMissing(long seed, int handshakeSeconds) {
        MemberWorld world = MemberWorld.of("bitcoin", 20, seed);
        world.handshakeMicros = handshakeSeconds * SECOND;
        PartialNodePeer watching = world.peer(0);
        watching.watchLinks();
        world.run(2);
        IntStream.range(0, 20).forEach(id -> world.after(id * SECOND * 3 / 4, () -> world.deploy(recipe(BOUNDED), id)));
        for (int second = 0; second < 60; second++) {
            watching.watchLinks();
            assertTrue(world.run(1).hasAllPaths(), "second " + second);
            Overlay shown = watching.countedLinks(world.present());
            for (int id : world.present()) {
                assertTrue(shown.degree(id) > 0, "member " + id + " in second " + second);
            }
        }
    }

    @Test
    void aNewOverlayBuildsItsFirstVectorsAfterAMinuteWhateverTheDate() {
        MemberWorld world = new MemberWorld(21, 6, recipe(BOUNDED));
        long start = world.now();
        List<Long> seconds = new ArrayList<>();
        world.listener = (from, to, message) -> {
            if (message instanceof Distances distances && distances.entries().length > 0) {
                seconds.add((world.now() - start) / SECOND);
            }
        };
        world.joinWithin(20, 30).run(200).join(20);
        world.run(250);
        assertEquals(
                List.of(1L, 6L),
                seconds.stream().map(second -> second / 60).distinct().toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6, 10})
    void aDeploymentKeepsTheOverlayWholeAndBuildsTheNewPolicysLinks(int k) {
        MemberWorld world = MemberWorld.of("bitcoin", 30, 7);
        world.handshakeMicros = SECOND;
        double before = world.meanDelay();
        world.deploy(
                new PeerRecipe(k, BOUNDED, Map.of(), "delay", recipe(BOUNDED).protocol()));
        assertEquals(before, world.meanDelay());
        for (int second = 0; second < 30; second++) {
            for (int id : world.run(1).present()) {
                assertTrue(world.peer(id).carrying().size() > 0, "peer " + id + " in second " + second);
            }
        }
        assertLinks(world.run(240), k / 2);
        assertEquals(1, world.parts());
        assertEquals(0, world.deaths());
        assertTrue(k < 6 || world.meanDelay() < 0.7 * before, world.meanDelay() + " against " + before);
    }

    @Test
    void aTrialPosesANewcomersProblemAndChangesNothing() {
        MemberWorld world = MemberWorld.of("bitcoin", 10, 8);
        PartialNodePeer peer = world.peer(0);
        Wiring before = peer.wiring();
        world.listener = (from, to, message) -> {
            throw new AssertionError(message);
        };
        for (PeerRecipe next : List.of(recipe("close-random"), recipe("gossipsub"), own(GossipingPolicy.of(true), 4))) {
            PeerConfig config = next.config();
            WiringProblem problem = Objects.requireNonNull(peer.trial(config.policy(), config.degree()));
            assertEquals(peer.floodTargets().length, problem.linkable().length);
            assertEquals(0, problem.current().size());
            assertTrue(config.policy().choose(problem).size() <= config.degree());
        }
        assertNull(peer.trial(recipe(BOUNDED).config().policy(), 3));
        assertEquals(before, peer.wiring());
    }

    @Test
    void aSlowPolicyLosesNoLink() {
        MemberWorld world = MemberWorld.of("close-random", 12, 9);
        world.policyMicros = 200 * SECOND;
        world.run(500);
        assertLinks(world, 3);
        Arrays.stream(world.present())
                .forEach(id -> assertEquals(0, world.peer(id).status().counts().linksLost()));
    }

    @Test
    void aFailingPolicyIsAskedAgainAndItsRuleSeesTheMembersKeys() {
        boolean[] broken = {true};
        MemberWorld world = new MemberWorld(20, 10, own(DeclaredPolicy.of(new Choosy(() -> broken[0])), 2));
        assertLinks(world.joinWithin(20, 5).run(30), 0);
        broken[0] = false;
        world.run(200);
        for (int id : world.present()) {
            assertEquals(world.key(id) % 2 == 0 ? 2 : 0, world.peer(id).wiring().size(), "peer " + id);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 3 * SECOND})
    void lettersWaitForABusyPolicy(long policyMicros) {
        MemberWorld world =
                new MemberWorld(16, 11, own(GossipingPolicy.of(false), 3).with("epoch", "20s"));
        world.policyMicros = policyMicros;
        int[] letters = {0};
        world.joinWithin(16, 5).run(100).listener =
                (from, to, message) -> letters[0] += message.kind() == Kind.LETTER ? 1 : 0;
        world.run(400);
        // Each round sends a request, which gets a reply.
        assertEquals(2 * 16 * 400 / 20, letters[0], 32);
        assertEquals(1, world.parts());
    }

    @Test
    void otherMembersLinksAreFetchedOnlyWhileSomebodyWatches() {
        MemberWorld world = MemberWorld.of("bitcoin", 20, 12);
        PartialNodePeer peer = world.peer(0);
        int[] surveys = {0};
        world.listener = (from, to, message) -> surveys[0] += message.kind() == Kind.SURVEY ? 1 : 0;
        int[] members = peer.status().members();
        assertEquals(0, peer.countedLinks(members).degree(1));
        assertFalse(peer.linksFetched());
        assertEquals(0, surveys[0]);

        peer.watchLinks();
        assertFalse(peer.linksFetched());
        world.run(1);
        assertTrue(peer.linksFetched());
        Overlay links = peer.countedLinks(members);
        for (int id : members) {
            int[] carrying = world.peer(id).carrying().toArray();
            assertEquals(carrying.length, links.degree(id));
            Arrays.stream(carrying).forEach(to -> assertEquals(world.delay.applyAsInt(id, to), links.cost(id, to)));
        }

        world.run(30);
        surveys[0] = 0;
        world.run(30);
        assertEquals(0, surveys[0]);
        assertFalse(peer.linksFetched());
    }

    @Test
    void theCountersShowWhatHappened() {
        MemberWorld world = MemberWorld.of("bitcoin", 12, 13);
        world.crash(world.peer(5).wiring().neighbour(0));
        PeerStatus.Counts counts = world.run(60).peer(5).status().counts();
        assertEquals(1, counts.deaths());
        assertEquals(1, counts.linksLost());
        assertEquals(4, counts.linksOpened());
        assertEquals(1, counts.announcementsOriginated());
        assertTrue(counts.joins() > 0 && counts.rewirings() >= 2 && counts.pingsSent() > counts.pingsLost());
        assertTrue(counts.pingsLost() >= 2 && counts.announcementsForwarded() >= 11);
    }
}
