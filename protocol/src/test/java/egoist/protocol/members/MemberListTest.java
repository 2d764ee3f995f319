package egoist.protocol.members;

import static egoist.protocol.members.MemberWorld.SECOND;
import static egoist.protocol.members.MemberWorld.recipe;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerStatus;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Leaving;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.ListMessage;
import egoist.protocol.message.ListMessage.Version;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lists of members that nodes with partial views keep, against the members that really run. */
class MemberListTest {
    private static final String BOUNDED = "bounded-best-response";
    private static final int[] NOBODY = {};

    private static Announcement entry(MemberWorld world, int holder, int member) {
        return Objects.requireNonNull(world.peer(holder).announcement(member));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void listsBecomeRightAfterChurnWithCrashesLossAndHiddenMembers(long seed) {
        MemberWorld world = new MemberWorld(30, seed, recipe(BOUNDED));
        world.loss = 0.05;
        world.hidden = id -> id % 5 == 4;
        world.joinWithin(30, 10).run(20);
        long end = world.now() + 200 * SECOND;
        IntStream.range(0, 30).forEach(id -> world.churn(id, 150, 40, 0.5, end));
        world.run(200).secondsUntilListsAreRight(5, 90);
        assertEquals(1, world.parts());
    }

    private static boolean lists(MemberWorld world, int holder, int member) {
        return Arrays.binarySearch(world.peer(holder).status().members(), member) >= 0;
    }

    private static int stranger(MemberWorld world, int to) {
        return Arrays.stream(world.present())
                .filter(id -> id != to && Arrays.binarySearch(world.peer(to).floodTargets(), id) < 0)
                .findFirst()
                .orElseThrow();
    }

    /** After the longer pause, the others have forgotten the member. */
    @ParameterizedTest
    @ValueSource(ints = {120, 1_200})
    void aNodeThatSleptThroughAMembersLastEntryNeitherKeepsNorRevivesIt(int seconds) {
        MemberWorld world = MemberWorld.of("bitcoin", 20, seconds);
        int dead = stranger(world, 0);
        world.pause(0, seconds);
        world.run(5).peer(dead).leave(true);
        world.run(seconds - 5);
        for (int second = 0; second < 60; second++) {
            assertFalse(Arrays.stream(world.run(1).present()).anyMatch(id -> id != 0 && lists(world, id, dead)));
        }
        assertArrayEquals(NOBODY, world.withWrongLists());
    }

    @Test
    void theSuspicionOfAMissedEntryConcernsTheOlderOneToo() {
        MemberWorld world = MemberWorld.of("bitcoin", 20, 18);
        int dead = stranger(world, 0);
        Announcement known = entry(world, 0, dead);
        world.cut = (one, other) -> one == 0 || other == 0;
        world.peer(0).receive(1, new ListMessage.Suspicion(List.of(new Version(world.key(dead), known.epoch(), 1))));
        assertFalse(lists(world.run(10), 0, dead));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aMemberBehindANatThatCrashesWithItsNeighboursIsFoundByItsWatcher(long seed) {
        MemberWorld world = new MemberWorld(30, seed, recipe(BOUNDED));
        world.hidden = id -> id == 5;
        world.joinWithin(30, 10).run(90);
        Arrays.stream(world.peer(5).floodTargets()).forEach(world::crash);
        world.crash(5);
        world.secondsUntilListsAreRight(5, 90);
    }

    @Test
    void aMemberThatCrashesBeforeItsFirstLinkIsFoundByItsWatcher() {
        MemberWorld world =
                new MemberWorld(21, 19, recipe("bitcoin")).joinWithin(20, 10).run(60);
        world.peer(0).receive(1, new Announcement(20, 1, 0, false, NOBODY, NOBODY, new boolean[0]));
        assertTrue(lists(world.run(3), 7, 20));
        world.secondsUntilListsAreRight(1, 25);
    }

    @Test
    void membersBehindANatNeedNoRefutationsInAQuietOverlay() {
        MemberWorld world = new MemberWorld(20, 20, recipe("bitcoin"));
        world.hidden = id -> id % 2 == 1;
        world.joinWithin(20, 10).run(900);
        Arrays.stream(world.present())
                .forEach(id -> assertEquals(0, entry(world, id, id).sequence()));
    }

    @Test
    void aMemberThatCanSendButNotReceiveStaysFailedUntilItAnswers() {
        MemberWorld world = MemberWorld.of(BOUNDED, 3, 21);
        world.oneWay = (from, to) -> to == 2;
        world.run(45);
        for (int second = 0; second < 300; second++) {
            assertFalse(lists(world.run(1), 0, 2) || lists(world, 1, 2));
        }
        world.oneWay = (from, to) -> false;
        world.secondsUntilListsAreRight(1, 35);
    }

    @Test
    void aReturnThatOneMemberSeesReachesTheOthersAtOnce() {
        MemberWorld world = MemberWorld.of("bitcoin", 20, 22);
        world.pause(7, 100);
        world.run(99);
        // The member answers pings, but sends nothing by itself that would tell anybody of its return.
        world.listener = (from, to, message) -> {
            if (to == 7 && message instanceof Ping ping) {
                world.after(1_000, () -> world.peer(from).receive(7, new Pong(ping.sentMicros(), 0)));
            }
        };
        world.pause(7, 100);
        world.peer(0).receive(7, new Pong(world.now(), 0));
        world.run(8);
        Arrays.stream(world.present()).forEach(id -> assertTrue(lists(world, id, 7), "member " + id));
    }

    @Test
    void aNeighbourWhoseKeepAlivesArriveDoesNotFailForLostDatagrams() {
        MemberWorld world = MemberWorld.of("bitcoin", 2, 23);
        world.loss = 1;
        // Each refutation is lost too.
        world.filter = message -> !(message instanceof ListMessage.Suspicion);
        assertEquals(0, world.run(120).deaths());
    }

    @Test
    void aVerdictWaitsForRefutationsThatMayBeQueuedBehindOthers() {
        int members = 1 + 4 * Downloads.KEYS_PER_TICK;
        MemberWorld world = new MemberWorld(members, 24, recipe("bitcoin"));
        world.hidden = id -> id > 0;
        world.join(0);
        IntStream.range(1, members)
                .forEach(id ->
                        world.peer(0).receive(1, new Announcement(id, 1, 0, false, NOBODY, NOBODY, new boolean[0])));
        List<Version> all = IntStream.range(1, members)
                .mapToObj(id -> new Version(world.key(id), 1, 0))
                .toList();
        world.peer(0).receive(1, new ListMessage.Suspicion(all));
        // A lone suspicion would wait for 47 s, and two pings. The queue of four requests adds 12 s.
        assertEquals(0, world.run(58).deaths());
        assertTrue(world.run(20).deaths() > 0);
    }

    @Test
    void lossAloneMakesNoMemberCountAsFailed() {
        MemberWorld world = new MemberWorld(30, 4, recipe("close-random"));
        world.loss = 0.2;
        world.hidden = id -> id % 3 == 2;
        world.joinWithin(30, 10).run(900);
        assertEquals(0, world.deaths());
        assertArrayEquals(NOBODY, world.withWrongLists());
    }

    /** On an overloaded machine, every ping and handshake times out. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void suspicionsEndWithTheOverloadThatCausedThem(long seed) {
        MemberWorld world = MemberWorld.of(BOUNDED, 20, seed);
        IntBinaryOperator usual = world.delay;
        world.delay = (from, to) -> world.random.nextInt(12_000_000);
        world.handshakeMicros = 20 * SECOND;
        world.run(300).delay = usual;
        world.handshakeMicros = 0;
        world.run(120).secondsUntilListsAreRight(5, 120);
        assertEquals(1, world.run(120).parts());
        world.listener = (from, to, message) -> assertFalse(message instanceof ListMessage.Suspicion);
        world.run(120);
    }

    @Test
    void theOverlayOutlivesItsFirstMembersAndAnyMemberIntroduces() {
        MemberWorld world =
                new MemberWorld(21, 5, recipe(BOUNDED)).joinWithin(20, 10).run(60);
        IntStream.range(0, 3).forEach(world::crash);
        world.secondsUntilListsAreRight(1, 40);
        world.join(20);
        world.secondsUntilListsAreRight(1, 3);
        assertEquals(3, world.run(5).peer(20).wiring().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 15})
    void aPartitionShowsInTheListsAndHeals(int smallerSide) {
        MemberWorld world = new MemberWorld(30, smallerSide, recipe(BOUNDED));
        world.hidden = id -> id % 6 == 3;
        world.joinWithin(30, 10).run(70);
        world.cut = (one, other) -> (one < smallerSide) != (other < smallerSide);
        world.secondsUntilListsAreRight(5, 180);
        world.run(300).cut = (one, other) -> false;
        world.secondsUntilListsAreRight(5, 180);
        assertEquals(1, world.run(120).parts());
    }

    @Test
    void aPartitionThatOutlastsTheEntriesHealsWhenTheNodeReachesOneMember() {
        MemberWorld world = MemberWorld.of("bitcoin", 12, 6);
        world.cut = (one, other) -> one % 2 != other % 2;
        world.run(1_200).cut = (one, other) -> false;
        assertNull(world.peer(0).announcement(1));
        world.peer(0).reached(1);
        world.secondsUntilListsAreRight(1, 10);
        assertEquals(1, world.run(120).parts());
    }

    @Test
    void aLiarCannotMakeAnyMemberCountAsFailedAndCausesFewAnnouncements() {
        MemberWorld world = accuseAll(20, 400);
        // They come at once, after pauses of 5, 10, 20 and 40 s, and then every 80 s.
        IntStream.range(1, 20)
                .forEach(id -> assertEquals(9.0, (double) entry(world, id, id).sequence(), 1));
        world.crash(1);
        world.crash(3);
        world.secondsUntilListsAreRight(5, 80 + 40);
    }

    @Test
    @Tag("slow")
    void refutationsOfMoreMembersThanOneRequestHoldsArriveInTime() {
        accuseAll(250, 6);
    }

    /** Lets member 0 accuse the latest entries of all others once a second. A quarter of them cannot be pinged. */
    private static MemberWorld accuseAll(int members, int seconds) {
        MemberWorld world = new MemberWorld(members, 7, recipe(BOUNDED));
        world.hidden = id -> id % 4 == 3;
        world.joinWithin(members, 10).run(30);
        for (int second = 0; second < seconds; second++) {
            List<Version> all = IntStream.range(1, members)
                    .mapToObj(id -> entry(world, id, id))
                    .map(own -> new Version(world.key(own.origin()), own.epoch(), own.sequence()))
                    .toList();
            for (int neighbour : world.peer(0).floodTargets()) {
                world.peer(neighbour).receive(0, new ListMessage.Suspicion(all));
            }
            world.run(1);
        }
        assertEquals(0, world.run(50).deaths());
        assertTrue(entry(world, 1, 1).sequence() > 0);
        return world;
    }

    @Test
    void aSuspectedMemberWhoseRefutationIsWithheldStillAnswersPings() {
        MemberWorld world = MemberWorld.of("bitcoin", 20, 8);
        int victim = IntStream.range(1, 20)
                .filter(id -> Arrays.binarySearch(world.peer(0).floodTargets(), id) < 0)
                .findFirst()
                .orElseThrow();
        // The suspicion gets no further, so the victim never learns of it.
        int[] neighbours = world.peer(0).floodTargets();
        world.cut = (one, other) -> one == 0 && Arrays.binarySearch(neighbours, other) >= 0;
        Announcement own = entry(world, 0, victim);
        Version version = new Version(world.key(victim), own.epoch(), own.sequence());
        world.peer(0).receive(neighbours[0], new ListMessage.Suspicion(List.of(version)));
        world.run(2).cut = (one, other) -> false;
        assertEquals(0, world.run(60).deaths());
        assertEquals(0, entry(world, victim, victim).sequence());
    }

    @Test
    void aNewcomerDoesNotInheritASuspectedMember() {
        MemberWorld world =
                new MemberWorld(21, 17, recipe("bitcoin")).joinWithin(20, 10).run(60);
        boolean[] suspected = {false};
        world.listener = (from, to, message) -> suspected[0] |= message instanceof ListMessage.Suspicion;
        world.crash(7);
        while (!suspected[0]) {
            world.run(1);
        }
        world.run(1).join(20);
        assertNull(world.run(10).peer(20).announcement(7));
    }

    @Test
    void twoMembersThatCannotReachEachOtherStayListed() {
        MemberWorld world = MemberWorld.of(BOUNDED, 10, 9);
        int neighbour = world.peer(0).wiring().neighbour(0);
        world.cut = (one, other) -> Math.min(one, other) == 0 && Math.max(one, other) == neighbour;
        assertEquals(0, world.run(600).deaths());
    }

    @Test
    void aLeavingMemberDrainsAndThenCountsAsLeft() {
        MemberWorld world = MemberWorld.of(BOUNDED, 12, 10);
        PartialNodePeer leaver = world.peer(3);
        leaver.leave(false);
        world.run(1);
        assertEquals(PeerStatus.Phase.LEAVING, leaver.status().phase());
        assertTrue(leaver.carrying().size() > 0);
        Arrays.stream(world.present())
                .forEach(id -> assertEquals(Leaving.DRAINS, entry(world, id, 3).leaving()));
        world.run(5);
        assertTrue(leaver.gone());
        Arrays.stream(world.present())
                .forEach(id -> assertTrue(entry(world, id, 3).departed()));
        assertEquals(0, world.run(60).deaths());
    }

    @Test
    void aRestartingMemberHasAMinuteToReturn() {
        MemberWorld world = MemberWorld.of(BOUNDED, 12, 11);
        world.peer(3).leave(true);
        world.peer(4).leave(true);
        world.run(20).join(3);
        assertEquals(0, world.run(35).deaths());
        world.secondsUntilListsAreRight(1, 45);
        assertEquals(10 + 1, world.deaths(), "all count only the other as failed");
        assertFalse(entry(world, 0, 4).departed());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRestartThatIsAnnouncedAfterTheLinksHaveClosedStillEndsInAVerdict(int secondsLater) {
        MemberWorld world = MemberWorld.of(BOUNDED, 2, 14);
        long epoch = entry(world, 0, 1).epoch();
        world.crash(1);
        world.peer(0).receive(1, new LinkClose(true));
        world.peer(0).receive(1, new LinkClose(false));
        world.run(secondsLater);
        Announcement restart = new Announcement(1, epoch, 1, false, new int[0], new int[0], new boolean[0]);
        world.peer(0).receive(1, restart.with(Leaving.RESTARTS));
        assertEquals(0, world.run(55).deaths());
        assertEquals(1, world.run(25).deaths());
    }

    @Test
    void aRestartedMemberOutdoesTheEntryOfARunWhoseClockWasAhead() {
        MemberWorld world = MemberWorld.of(BOUNDED, 8, 12);
        long ahead = (world.now() + 3_600 * SECOND) << 10;
        world.crash(2);
        world.peer(0).receive(1, Announcement.departure(2, ahead, 1));
        world.run(5).join(2);
        world.secondsUntilListsAreRight(1, 10);
        assertEquals(ahead + 1, entry(world, 5, 2).epoch());
    }

    @Test
    void formerMembersAreForgottenAndTheirIdsServeOthers() {
        MemberWorld world =
                new MemberWorld(10, 13, recipe("bitcoin").with("refresh", "20s").with("expiry", "60s"));
        world.joinWithin(10, 5).run(30);
        for (int round = 0; round < 6; round++) {
            int id = 4 + round % 3;
            if (round % 2 == 0) {
                world.crash(id);
            } else {
                world.peer(id).leave(false);
            }
            world.run(160);
            Arrays.stream(world.present())
                    .forEach(other -> assertEquals(9, world.peer(other).status().announced()));
            world.reuse(id);
            world.join(id);
            world.secondsUntilListsAreRight(1, 5);
        }
    }

    @Test
    void formerMembersNeverOutnumberTheirAllowanceForLong() {
        int ids = 3 * MemberList.FORMER_ALLOWANCE;
        MemberWorld world =
                new MemberWorld(ids, 14, recipe("bitcoin")).joinWithin(3, 1).run(5);
        IntStream.range(3, ids).forEach(id -> world.peer(0).receive(1, Announcement.departure(id, 1, 1)));
        assertEquals(ids, world.peer(0).status().announced());
        assertEquals(
                3 + MemberList.FORMER_ALLOWANCE, world.run(60).peer(0).status().announced());
    }

    @Test
    void aNewcomerDownloadsALongListOnceAndOffersItToNobody() {
        int members = 200;
        MemberWorld world = new MemberWorld(members + 1, 15, recipe("bitcoin"))
                .joinWithin(members, 10)
                .run(20);
        List<Message> sent = new ArrayList<>();
        world.listener = (from, to, message) -> {
            if (from == members) {
                sent.add(message);
            }
        };
        world.join(members);
        world.secondsUntilListsAreRight(1, 6);
        int requested = sent.stream()
                .mapToInt(one -> one instanceof ListMessage.Request r ? r.keys().length : 0)
                .sum();
        int offered = sent.stream()
                .mapToInt(
                        one -> one instanceof ListMessage.Offer o ? o.versions().size() : 0)
                .sum();
        assertEquals(members, requested);
        assertTrue(offered < 3 * members, "offered " + offered);
    }

    @Test
    void aQuietListSendsOnlyShortComparisons() {
        MemberWorld world = MemberWorld.of("bitcoin", 30, 16);
        List<Message> sent = new ArrayList<>();
        world.listener = (from, to, message) -> {
            if (message instanceof ListMessage || message instanceof Announcement) {
                sent.add(message);
            }
        };
        world.run(300);
        assertEquals(30 * 10, sent.size());
        assertTrue(sent.stream().allMatch(one -> one instanceof ListMessage.Comparison c && c.digests().length == 1));
    }
}
