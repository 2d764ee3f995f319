package egoist.node.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class OverlayWatchTest {
    @Test
    void addressesOfUnknownClientsAreNotShortened() {
        FakeNode node = FakeNode.ring(3);
        Feed feed = new Feed(10);
        OverlayWatch watch = new OverlayWatch(node, feed);
        watch.happened(new NodeEvent(NodeEvent.Kind.CONNECT_FAILED, "192.0.2.10:61223", "connect-refused", ""));
        watch.happened(new NodeEvent(NodeEvent.Kind.REJECTED, "0123456789abcdef0123456789abcdef", "tls", ""));
        assertEquals(
                "connect-failed 192.0.2.10:61223 (connect-refused)",
                feed.after(0, 9).get(0).text());
        assertEquals("rejected 01234567 (tls)", feed.after(0, 9).get(1).text());
    }
}
