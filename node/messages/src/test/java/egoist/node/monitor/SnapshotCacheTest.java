package egoist.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import egoist.node.view.FakeNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that repeated requests do not recompute the snapshot or its paths. */
@Tag("slow")
class SnapshotCacheTest {
    private static final int NODES = 50;

    @Test
    void anUnchangedSnapshotIsComputedOnce() {
        FakeNode node = FakeNode.ring(NODES);
        SnapshotCache overlay = new SnapshotCache(node);
        OverlaySnapshot first = overlay.now();
        for (int asked = 0; asked < 1000; asked++) {
            OverlaySnapshot snapshot = overlay.now();
            assertSame(first, snapshot);
            snapshot.paths(0);
            AlternativePaths.to(snapshot, 1 + asked % (NODES - 1));
            PathCosts.of(snapshot, "delay");
        }
        assertEquals(3, first.searches(), "from the node itself, and from its two neighbours without it");
        node.wire(1, List.of(2, 7), 30_000);
        OverlaySnapshot second = overlay.now();
        assertNotSame(first, second);
        assertSame(second, overlay.now());
    }

    @Test
    void thePathCacheIsBounded() {
        OverlaySnapshot snapshot = new SnapshotCache(FakeNode.ring(NODES)).now();
        for (int from = 0; from < NODES; from++) {
            for (int avoided = 0; avoided < NODES; avoided++) {
                if (from != avoided) {
                    snapshot.pathsWithout(from, avoided);
                }
            }
        }
        long once = snapshot.searches();
        assertEquals((long) NODES * (NODES - 1), once);
        snapshot.pathsWithout(NODES - 1, 0);
        assertEquals(once + 1, snapshot.searches());
    }
}
