package egoist.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.view.FakeNode;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import egoist.protocol.PeerRecipe;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class OverlayWatchTest {
    @Test
    void aFailedMemberDoesNotDropItsLinksButLosesThem() {
        FakeNode node = new FakeNode(3).wire(1, List.of(0), 9_000).wire(2, List.of(0), 9_000);
        EventFeed feed = new EventFeed(10);
        OverlayWatch watch = new OverlayWatch(node, feed);
        watch.look(new SnapshotCache(node).now());
        node.state(2, Member.State.FAILED);
        node.wire(1, List.of(), 0).wire(2, List.of(), 0);
        watch.look(new SnapshotCache(node).now());
        assertEquals(
                Set.of("n1 drops n0", "n2 has lost its links to n0"),
                feed.after(0, 9).stream().map(EventFeed.Entry::text).collect(Collectors.toSet()));
    }

    @Test
    void aChangeOfPolicyOrDegreeIsOneEvent() {
        FakeNode node = FakeNode.ring(5);
        EventFeed feed = new EventFeed(10);
        OverlayWatch watch = new OverlayWatch(node, feed);
        SnapshotCache overlay = new SnapshotCache(node);
        node.run(1, PeerRecipe.bestResponse(4)); // a member's first record changes nothing
        watch.look(overlay.now());
        node.run(1, PeerRecipe.bestResponse(6));
        watch.look(overlay.now());
        node.run(0, new PeerRecipe(2, "k-closest", Map.of(), "delay", Map.of()));
        watch.look(overlay.now());
        watch.look(overlay.now());
        assertEquals(
                List.of("policy: n1 now runs best-response with k = 6", "policy: n0 now runs k-closest with k = 2"),
                feed.after(0, 9).stream()
                        .map(event -> event.kind() + ": " + event.text())
                        .toList());
    }

    @Test
    void aFailedConnectionNamesTheMemberAtThatAddress() {
        FakeNode node = FakeNode.ring(5);
        EventFeed feed = new EventFeed(10);
        OverlayWatch watch = new OverlayWatch(node, feed);
        watch.look(new SnapshotCache(node).now());
        for (String address : List.of("127.0.0.3:61223", "127.0.0.3:61225")) {
            watch.happened(new NodeEvent(NodeEvent.Kind.CONNECT_FAILED, address, "connect-refused", ""));
        }
        assertEquals(
                List.of("n2", "127.0.0.3:61225"),
                feed.after(0, 9).stream().map(EventFeed.Entry::name).toList());
    }

    @Test
    void addressesOfUnknownClientsAreNotShortened() {
        FakeNode node = FakeNode.ring(3);
        EventFeed feed = new EventFeed(10);
        OverlayWatch watch = new OverlayWatch(node, feed);
        watch.happened(new NodeEvent(NodeEvent.Kind.CONNECT_FAILED, "192.0.2.10:61223", "connect-refused", ""));
        watch.happened(new NodeEvent(NodeEvent.Kind.REJECTED, "0123456789abcdef0123456789abcdef", "tls", ""));
        assertEquals(
                "connect-failed 192.0.2.10:61223 (connect-refused)",
                feed.after(0, 9).get(0).text());
        assertEquals("rejected 01234567 (tls)", feed.after(0, 9).get(1).text());
    }
}
