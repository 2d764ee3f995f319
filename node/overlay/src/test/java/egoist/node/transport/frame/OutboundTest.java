package egoist.node.transport.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.transport.TestClock;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.SignedRecord;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps through the queues and dials of {@link Outbound} on a virtual clock, without sockets or threads. */
public class OutboundTest {
    private static final KnownNode FIRST = node(1);
    private static final KnownNode SECOND = node(2);
    private static final List<String> ALL_FOUR = List.of("1", "2", "3", "4");

    private long nanos;
    private final Directory directory = new Directory(node(0), 16);
    private final FakeLinks links = new FakeLinks();
    private final Outbound outbound = new Outbound(
            directory,
            links,
            TestClock.of(() -> 0, 0, () -> nanos),
            (frame, reason) -> this.dropped.add(frame.kind() + " " + reason));
    private final int first = directory.local(FIRST.id());
    private final int second = directory.local(SECOND.id());

    private final List<String> dropped = new ArrayList<>();

    public static KnownNode node(int number) {
        return new KnownNode(
                new GlobalId(number, number),
                new byte[32],
                new byte[32],
                "n" + number,
                List.of(new Endpoint("n" + number + ".invalid", 1)),
                1,
                false,
                SignedRecord.getDefaultInstance());
    }

    private static OutgoingFrame frame(int number) {
        return OutgoingFrame.of(new byte[1], Integer.toString(number));
    }

    private void send(int from, int to) {
        IntStream.rangeClosed(from, to).forEach(number -> outbound.sendFrame(first, frame(number)));
    }

    /**
     * Lets the single pending connection attempt succeed, and returns the frames that were then sent on the new
     * connection.
     */
    private List<String> answer() {
        assertEquals(1, links.dials.size(), "dials under way");
        FakeLinks.Link link = links.connect(first, FIRST);
        links.dials.remove().result().done(link);
        outbound.learned(first);
        return link.sent();
    }

    private void failDial() {
        links.dials.remove().result().done(null);
    }

    private void advanceMillis(long millis) {
        nanos += millis * 1_000_000;
        outbound.retry();
    }

    @Test
    void framesWaitForOneDial() {
        directory.accept(FIRST);
        send(1, 4);
        assertEquals(ALL_FOUR, answer());
    }

    @Test
    void allFramesArriveIfTheOtherNodeConnectsFirst() {
        send(1, 4);
        directory.accept(FIRST);
        FakeLinks.Link link = links.connect(first, FIRST);
        outbound.learned(first);
        assertEquals(ALL_FOUR, link.sent());
        assertTrue(links.dials.isEmpty());
    }

    @Test
    void framesKeepTheirOrderIfOnlyTheRecordArrives() {
        FakeLinks.Link neighbour = links.connect(second, SECOND);
        send(1, 4);
        assertEquals("record_request", neighbour.sent().get(0));
        directory.accept(FIRST);
        outbound.learned(first);
        assertEquals(ALL_FOUR, answer());
    }

    @Test
    void aNewFrameDoesNotOvertakeWhileADialIsUnderWay() {
        directory.accept(FIRST);
        send(1, 3);
        FakeLinks.Link link = links.connect(first, FIRST);
        send(4, 4);
        failDial();
        assertEquals(ALL_FOUR, link.sent());
    }

    @Test
    void aFailedDialLosesNothingIfTheOtherNodeHasConnected() {
        directory.accept(FIRST);
        send(1, 4);
        FakeLinks.Link link = links.connect(first, FIRST);
        failDial();
        assertEquals(ALL_FOUR, link.sent());
    }

    @Test
    void framesKeepTheirOrderWhileTheyWaitForRoom() {
        directory.accept(FIRST);
        links.room = 0;
        send(1, 4);
        links.room = 1;
        outbound.room();
        assertEquals(ALL_FOUR, answer());
    }

    @Test
    void overlayLinksGetRoomFirst() {
        directory.accept(FIRST);
        directory.accept(SECOND);
        links.room = 0;
        send(1, 1);
        outbound.sendFrame(second, OutgoingFrame.ofLink(new byte[1], "keep_alive"));
        links.room = 1;
        outbound.room();
        assertEquals(SECOND.endpoint(), links.dials.remove().callee().endpoint());
        links.room = 1;
        outbound.room();
        assertEquals(List.of("1"), answer());
    }

    @Test
    void framesQueuedDuringAPauseAreSentWhenItEnds() {
        directory.accept(FIRST);
        send(0, 0);
        failDial();
        send(1, 4);
        advanceMillis(249);
        assertTrue(links.dials.isEmpty());
        advanceMillis(251);
        assertEquals(ALL_FOUR, answer());
    }

    @Test
    void thePauseDoublesUntilTheNodeShowsThatItIsAlive() {
        directory.accept(FIRST);
        send(0, 0);
        for (long pause = 500; pause <= 4000; pause *= 2) {
            failDial();
            advanceMillis(pause / 2 - 1);
            send(0, 0);
            assertTrue(links.dials.isEmpty(), "within a pause of " + pause + " ms");
            advanceMillis(pause / 2 + 1);
        }
        failDial();
        outbound.alive(first);
        send(1, 4);
        assertEquals(ALL_FOUR, answer());
    }

    @Test
    void framesExpireAfterThreeSeconds() {
        directory.accept(FIRST);
        send(1, 2);
        advanceMillis(2000);
        send(3, 4);
        advanceMillis(1001);
        assertEquals(List.of("3", "4"), answer());
        assertEquals(List.of("1 queue-expired", "2 queue-expired"), dropped);
    }

    @Test
    void aWholeBurstOfLettersWaits() {
        directory.accept(FIRST);
        send(1, 1000);
        assertEquals(1000, answer().size());
    }

    @Test
    void aFullQueueKeepsTheFramesOfLinksAndTheNewest() {
        directory.accept(FIRST);
        outbound.sendFrame(first, OutgoingFrame.ofLink(new byte[1], "link_open"));
        IntStream.range(1, 10)
                .forEach(number -> outbound.sendFrame(
                        first, OutgoingFrame.of(new byte[Outbound.MAX_WAITING_BYTES / 8], "" + number)));
        assertEquals(List.of("link_open", "3", "4", "5", "6", "7", "8", "9"), answer());
        assertEquals(List.of("1 queue-full", "2 queue-full"), dropped);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReusedIdInheritsNeitherFramesNorAPause(boolean paused) {
        IntStream.range(1, 16).forEach(number -> directory.accept(node(number)));
        if (paused) {
            send(0, 0);
            failDial();
            dropped.clear();
        }
        send(1, 1);
        directory.reuse(local -> local == first);
        directory.accept(node(16));
        send(2, 2);
        if (!paused) {
            failDial();
        }
        FakeLinks.Link link = links.connect(first, node(16));
        links.dials.remove().result().done(link);
        assertEquals(List.of("2"), link.sent());
        assertEquals(List.of("1 queue-unreachable"), dropped);
    }

    @Test
    void anotherNodeAtTheAddressReceivesNoFrames() {
        directory.accept(FIRST);
        send(1, 4);
        FakeLinks.Link stranger = links.connect(second, SECOND);
        links.dials.remove().result().done(stranger);
        assertEquals(List.of("record_request"), stranger.sent());
        assertEquals(ALL_FOUR.stream().map(kind -> kind + " queue-unreachable").toList(), dropped);
    }

    @Test
    void noOrderOfEventsLosesOrReordersFrames() {
        for (long seed = 0; seed < 1000; seed++) {
            new OutboundTest().runRandomSteps(seed);
        }
    }

    private void runRandomSteps(long seed) {
        SplitMix64 random = new SplitMix64(seed);
        List<String> expected = new ArrayList<>();
        for (int step = 0; step < 20; step++) {
            switch (random.nextInt(10)) {
                case 0 -> directory.accept(FIRST);
                case 1 -> outbound.learned(first);
                case 2 -> links.room = random.nextInt(2);
                case 3 -> outbound.room();
                case 4 -> advanceMillis(100);
                case 5 -> links.connect(first, FIRST);
                case 6 -> {
                    if (!links.dials.isEmpty()) {
                        answer();
                    }
                }
                default -> {
                    send(step, step);
                    expected.add(Integer.toString(step));
                }
            }
            assertTrue(links.dials.size() <= 1, "a second dial with seed " + seed);
        }
        FakeLinks.Link link = links.connect(first, FIRST);
        outbound.learned(first);
        assertEquals(expected, link.sent(), "seed " + seed);
    }
}
