package egoist.protocol.forwarding.dissemination;

import static egoist.protocol.forwarding.dissemination.DisseminationWorld.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.forwarding.dissemination.DisseminationWorld.Account;
import egoist.protocol.forwarding.dissemination.DisseminationWorld.Member;
import egoist.protocol.forwarding.dissemination.DisseminationWorld.StreamId;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated // the JVM skips System.gc() while another thread is in critical native code, as in loading from a jar
class DisseminatorTest {
    private static DisseminationWorld world(String rule) {
        return new DisseminationWorld(20, rule, DisseminationLimits.DEFAULT, 1);
    }

    private static void publish(DisseminationWorld world, int source, int messages, int bytes, long intervalMicros) {
        for (int message = 0; message < messages; world.run(intervalMicros)) {
            message += world.publish(source, 1, bytes) ? 1 : 0;
        }
    }

    @Test
    void withoutMessagesNothingIsSentAndNoTimerIsSet() {
        DisseminationWorld world = world("tree");
        world.members[3].alive = false;
        world.rewire(0);
        world.run(0);
        assertTrue(world.idle());
        assertEquals(0, world.packets);

        publish(world, 0, 3, 100, SECOND);
        world.run(2 * SECOND);
        long packets = world.packets;
        world.run(70 * SECOND);
        assertEquals(packets, world.packets);
        assertTrue(world.idle());
        assertEquals(0, world.members[1].disseminator.storedBytes());
    }

    @Test
    void everyRuleDeliversEverythingAndOnlySomeSendDuplicates() {
        for (String rule : ForwardingRules.registry().names()) {
            DisseminationWorld world = world(rule);
            publish(world, 0, 5, 1_000, 10_000);
            publish(world, 1, 2, 200_000, 10_000);
            world.run(10 * SECOND);
            assertEquals(0, world.missed(rule), rule);
            assertEquals(
                    rule.equals("tree") || rule.equals("announce"), world.copies() == 1, rule + " " + world.copies());
        }
    }

    @Test
    void aBacklogOfLargeMessagesIsNotFetchedTwice() {
        DisseminationWorld world = world("tree");
        for (int round = 0; round < 4; round++) {
            publish(world, 0, 1, 4 << 20, 1_000);
            publish(world, 0, 1, 100, 1_000);
            publish(world, 1 + round, 1, 1_000_000, 1_000);
        }
        world.run(30 * SECOND);
        assertEquals(0, world.missed("backlog"));
        assertTrue(world.copies() <= 1.1, world.copies() + " copies");
    }

    @Test
    void theLastMessageArrivesAlthoughItsPiecesAndFirstNoticesAreLost() {
        DisseminationWorld world = world("tree");
        publish(world, 0, 2, 100, SECOND);
        world.loss = 1;
        publish(world, 0, 1, 100, 5 * SECOND);
        world.loss = 0;
        world.run(10 * SECOND);
        assertEquals(0, world.missed("last"));
    }

    @Test
    void aBatchThatTheDriverFindsExpiredHoldsUpNoLaterOne() {
        DisseminationWorld world = new DisseminationWorld(2, "tree", DisseminationLimits.DEFAULT, 1);
        world.dropped = packet -> {
            if (packet instanceof Packet.Piece piece && piece.batch().first() < 3) {
                Packet expired = new Packet.Marker(piece.batch(), 1500 * SECOND, Packet.Marker.Kind.EXPIRED);
                world.at(0, () -> world.members[1].disseminator.receive(0, expired));
                return true;
            }
            return false;
        };
        publish(world, 0, 5, 100, SECOND);
        assertEquals("{3, 4}", world.members[1].of(0).delivered.toString());
        assertEquals(3, world.missed("expired"));
    }

    @Test
    void repeatedRequestsBringNoCopiesOfChunksInFlight() {
        DisseminationWorld world = new DisseminationWorld(2, "tree", DisseminationLimits.DEFAULT, 1);
        world.loss = 1;
        publish(world, 0, 10, 16_000, 10_000);
        world.run(SECOND);
        world.loss = 0;
        world.members[0].uplinkBytesPerMicro = 0.008;
        world.members[0].reliable = true;
        world.run(50 * SECOND);
        assertEquals(0, world.missed("in flight"));
        assertEquals(1, world.copies());
    }

    @Test
    void peersThatWithholdDelayMessagesByLittle() {
        DisseminationWorld world = world("tree");
        Arrays.stream(world.neighbours(0)).skip(1).forEach(peer -> world.members[peer].withholds = true);
        publish(world, 0, 300, 1_000, 50_000);
        world.run(2 * SECOND);
        assertEquals(0, world.missed("withheld"));
        assertTrue(world.copies() <= 1.2, world.copies() + " copies");
    }

    /** All but one of the source's neighbours are slow, and would need over a minute to send one copy. */
    @ParameterizedTest
    @CsvSource({"1, 4000000, 1000", "250, 16000, 1000", "250, 16000, 40000"})
    void slowForwardersDelayTheirSubtreesByLittle(int messages, int bytes, long intervalMicros) {
        DisseminationWorld world = world("tree");
        Arrays.stream(world.neighbours(0)).skip(1).forEach(peer -> world.members[peer].uplinkBytesPerMicro = 0.05);
        publish(world, 0, messages, bytes, intervalMicros);
        long published = world.now();
        world.run(120 * SECOND);
        assertEquals(0, world.missed("slow"));
        long last = Arrays.stream(world.members)
                .filter(member -> member.uplinkBytesPerMicro > 1)
                .mapToLong(member -> member.deliveredMicros)
                .max()
                .orElseThrow();
        assertTrue(last - published < 10 * SECOND, (last - published) + " us");
        assertTrue(world.copies() <= 1.25, world.copies() + " copies");
    }

    @Test
    void aNewcomerStartsWithTheFirstMessageAfterItsStart() {
        DisseminationWorld world = world("tree");
        publish(world, 0, 10, 100, SECOND);
        world.restart(5);
        world.sides[5] = 1;
        publish(world, 0, 10, 100, SECOND);
        world.sides[5] = 0;
        world.rewire(0);
        world.run(10 * SECOND);
        assertEquals(
                "{10, 11, 12, 13, 14, 15, 16, 17, 18, 19}",
                world.members[5].of(0).delivered.toString());
        assertEquals(0, world.total(DisseminationCounts::missed));
    }

    @ParameterizedTest
    @CsvSource({"tree, 0", "tree, 2", "flood, 2"})
    void theOnlyForwarderFetchesForOthersWhatWasPublishedWhileItRestarted(String rule, int later) {
        DisseminationWorld world = new DisseminationWorld(3, rule, DisseminationLimits.DEFAULT, 1);
        world.hub = 1;
        world.rewire(0);
        publish(world, 0, 2, 100, SECOND);
        world.members[1].alive = false;
        world.rewire(0);
        publish(world, 0, 3, 100, 3 * SECOND);
        world.restart(1);
        world.rewire(0);
        publish(world, 0, later, 100, SECOND);
        world.run(10 * SECOND);
        assertEquals(5 + later, world.members[2].of(0).delivered.cardinality());
        assertEquals(0, world.total(DisseminationCounts::missed));
    }

    @Test
    void aPartitionThatOutlastsTheRetentionTimeIsReportedWithoutALaterMessage() {
        DisseminationWorld world = world("tree");
        publish(world, 0, 2, 100, SECOND);
        Arrays.fill(world.sides, 10, 20, 1);
        world.rewire(0);
        publish(world, 0, 3, 100, SECOND);
        world.run(600 * SECOND);
        Arrays.fill(world.sides, 0);
        world.rewire(0);
        world.run(45 * SECOND);
        assertEquals(10 * 3, world.missed("partition"));
    }

    @Test
    void theLastMessagesOfASourcePrecedeThoseOfItsNextIncarnation() {
        DisseminationWorld world = world("tree");
        StreamId earlier = new StreamId(0, world.now());
        world.sides[7] = 1;
        publish(world, 0, 3, 100, SECOND);
        world.restart(0);
        world.rewire(0);
        publish(world, 0, 3, 100, SECOND);
        world.sides[7] = 0;
        world.rewire(0);
        world.run(5 * SECOND);
        assertEquals(
                3,
                Objects.requireNonNull(world.members[7].accounts.get(earlier))
                        .delivered
                        .cardinality());
        assertEquals(0, world.missed("restart"));
    }

    @Test
    void aPublisherIsSlowedToItsRateAndAStalledNeighbourDelaysNobody() {
        DisseminationLimits limits = new DisseminationLimits(60 * SECOND, 400_000, 400_000, 100_000);
        DisseminationWorld world = new DisseminationWorld(10, "tree", limits, 1);
        Member stalled = world.members[world.neighbours(0)[0]];
        stalled.stalled = true;
        long start = world.now();
        publish(world, 0, 120, 10_000 - DisseminationLimits.CHUNK_OVERHEAD, 1_000);
        assertEquals(10, (double) (world.now() - start) / SECOND, 0.1);
        world.run(3 * SECOND);
        for (Member member : world.members) {
            assertEquals(member == stalled ? 0 : 120, member.of(0).delivered.cardinality());
            assertTrue(member.disseminator.storedBytes() <= limits.sourceBytes());
        }
    }

    @Test
    void aPublisherIsSlowedToTheSpeedOfTheOverlay() {
        DisseminationWorld world =
                new DisseminationWorld(10, "tree", new DisseminationLimits(60 * SECOND, 4 << 20, 4 << 20, 1L << 30), 1);
        publish(world, 0, 100, 200_000, 1_000);
        world.run(10 * SECOND);
        assertEquals(0, world.missed("window"));
    }

    @Test
    void aSourceThatIgnoresItsRateIsThrottled() {
        DisseminationWorld world =
                new DisseminationWorld(3, "flood", new DisseminationLimits(60 * SECOND, 100_000, 100_000, 10_000), 1);
        world.published.put(new StreamId(9, 1), Collections.nCopies(1_000, world.now()));
        Disseminator disseminator = world.members[0].disseminator;
        for (int number = 0; number < 1_000; number++) {
            Batch batch = new Batch(
                    9, 1, number, 1, 1_000 - DisseminationLimits.CHUNK_OVERHEAD, world.now(), world.now(), null);
            disseminator.receive(1, new Packet.Piece(batch, 0, 0, false, number * 1_000L));
        }
        assertEquals(100, disseminator.counts().delivered());
        assertEquals(900, disseminator.counts().throttled());
    }

    @Test
    void deliveredMessagesMakeRoomBeforeOneThatIsStillArriving() {
        DisseminationWorld world =
                new DisseminationWorld(2, "flood", new DisseminationLimits(60 * SECOND, 100_000, 100_000, 1 << 20), 1);
        publish(world, 1, 1, 50_000, SECOND);
        world.published.put(new StreamId(8, 1), List.of(world.now()));
        world.members[0].disseminator.receive(
                1, new Packet.Piece(new Batch(8, 1, 0, 1, 1, world.now(), 0, null), 0, 0, false, 0L));
        world.published.put(new StreamId(9, 1), List.of(world.now()));
        Batch batch = new Batch(9, 1, 0, 1, 51_000, world.now(), 0, null);
        Disseminator disseminator = world.members[0].disseminator;
        for (int index = 0; index < batch.chunks(); index++) {
            disseminator.receive(1, new Packet.Piece(batch, index, 0, false, (long) index));
        }
        assertEquals(3, disseminator.counts().delivered());
    }

    @Test
    void aPeerThatHasDroppedNoticesGetsThemAgainOnRequest() {
        DisseminationWorld world = new DisseminationWorld(2, "tree", DisseminationLimits.DEFAULT, 1);
        publish(world, 0, 1, 100, 5 * SECOND);
        Member member = world.members[1];
        member.disseminator.forget(0);
        member.accounts.clear();
        world.run(20 * SECOND);
        assertEquals(0, member.of(0).delivered.cardinality());
        member.disseminator.requestNotices();
        world.run(2 * SECOND);
        assertEquals(1, member.of(0).delivered.cardinality());
    }

    @Test
    void neitherAStalledNeighbourNorInventedIncarnationsKeepMemory() {
        DisseminationWorld world = new DisseminationWorld(3, "flood", DisseminationLimits.DEFAULT, 1);
        world.members[2].stalled = true;
        world.published.put(new StreamId(9, 1), List.of(world.now(), world.now()));
        WeakReference<Object> released = receiveSealed(world, 0);
        receiveSealed(world, 1);
        world.run(70 * SECOND);
        WeakReference<Object> displaced = receiveClaim(world, 1);
        for (int incarnation = 2; incarnation < 10; incarnation++) {
            receiveClaim(world, incarnation);
        }
        System.gc();
        assertNull(released.get(), "the header of a released batch");
        assertNull(displaced.get(), "the notice of a displaced incarnation");
        assertEquals(2, world.members[0].disseminator.counts().delivered());
    }

    private static WeakReference<Object> receiveSealed(DisseminationWorld world, long number) {
        Object seal = new Object();
        Batch batch = new Batch(9, 1, number, 1, 100, world.now(), world.now(), seal);
        world.members[0].disseminator.receive(1, new Packet.Piece(batch, 0, 0, false, number * 1_000));
        return new WeakReference<>(seal);
    }

    private static WeakReference<Object> receiveClaim(DisseminationWorld world, long incarnation) {
        Notice notice = new Notice(8, incarnation, 0, 1, new long[] {0, 1}, 0);
        world.members[0].disseminator.receive(1, new Packet.Notices(1, 0, 1, 0, 0, false, List.of(notice)));
        world.members[0].disseminator.receive(1, new Packet.Offer(8, incarnation, 0, 1));
        return new WeakReference<>(notice);
    }

    @Test
    void falseNoticesAndAgesCauseNoGapAndNoLoss() {
        DisseminationWorld world = world("tree");
        int liar = world.neighbours(5)[1];
        long incarnation = world.now();
        world.members[liar].withholds = true;
        world.sides[5] = 1;
        publish(world, 0, 2, 100, SECOND);
        Disseminator victim = world.members[5].disseminator;
        Batch second = new Batch(0, incarnation, 1, 1, 100, incarnation + SECOND, incarnation, null);
        victim.receive(liar, new Packet.Marker(second, 1_000 * SECOND, Packet.Marker.Kind.REFUSAL));
        world.sides[5] = 0;
        for (int round = 1; round <= 30; round++) {
            long[] everything = {0, 1L << 50};
            List<Notice> lies = List.of(
                    new Notice(0, incarnation, 0, 1L << 50, everything, 0),
                    new Notice(0, incarnation + round, 0, 9, everything, 0));
            victim.receive(liar, new Packet.Notices(round, 0, 1, 0, 0, false, lies));
            victim.receive(liar, new Packet.Offer(0, incarnation, round + 1, 1L << 50));
            publish(world, 0, 1, 100, SECOND);
        }
        world.run(100 * SECOND);
        Account account = world.members[5].of(0);
        assertEquals(32, account.delivered.cardinality());
        assertEquals(0, victim.counts().missed());
        assertFalse(victim.wants(second, 0));
    }
}
