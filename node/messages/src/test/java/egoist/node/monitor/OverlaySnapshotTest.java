package egoist.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.view.FakeNode;
import egoist.node.view.Link;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverlaySnapshotTest {
    @Test
    void onlyTheInLinksThatTheNodeAnnouncesLeadFromIt() {
        FakeNode node = new FakeNode(5).wire(0, List.of(1, 2, 4), 1000);
        List<Link> links = List.of(
                new Link(FakeNode.id(1), true, false, 1000),
                new Link(FakeNode.id(1), false, false, -1),
                new Link(FakeNode.id(2), false, false, -1),
                new Link(FakeNode.id(3), false, false, -1));
        OverlaySnapshot snapshot = OverlaySnapshot.of(node.status(), node.members(), node.database(), links);
        assertEquals(
                List.of(FakeNode.id(1), FakeNode.id(2)),
                snapshot.links(0).stream()
                        .map(arc -> snapshot.vertices().get(arc.to()).id())
                        .sorted()
                        .toList());
    }
}
