package egoist.node.transport.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final int ORIGIN = 7;

    @Test
    void anAnnouncementIsNotSentBackToItsSender() {
        Outbox outbox = new Outbox(1000, frame -> {});
        outbox.offer(OutgoingFrame.flood(new byte[] {1, 2}, "announcement", ORIGIN));
        outbox.has(ORIGIN, new byte[] {1, 1});
        outbox.has(ORIGIN + 1, new byte[] {1, 2});
        assertEquals(1, outbox.depth(), "the neighbour has another one");
        outbox.has(ORIGIN, new byte[] {1, 2});
        assertTrue(outbox.isEmpty());
        assertEquals(0, outbox.bytes());
    }

    @Test
    void theFarewellFollowsAllOtherFramesAndClosesTheOutbox() throws InterruptedException {
        Outbox outbox = new Outbox(1000, frame -> {});
        outbox.offer(OutgoingFrame.flood(new byte[] {1}, "announcement", ORIGIN));
        outbox.finish(LinkFrames.farewell());
        outbox.offer(OutgoingFrame.of(new byte[] {2}, "leave"));
        assertEquals("leave", outbox.take().kind());
        assertEquals("announcement", outbox.take().kind());
        assertFalse(outbox.isEmpty(), "the writer must not close before the farewell");
        assertEquals("farewell", outbox.take().kind());
        assertNull(outbox.take());
    }
}
