package egoist.node.monitor;

import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Member;
import egoist.node.view.NodeView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest {@link OverlaySnapshot}, the graph of the overlay's members and links as this node knows it. The
 * graph and its best paths are recomputed only when the node's members, links or link-state announcements have changed,
 * so frequent HTTP requests are cheap. This class is thread-safe.
 */
public final class SnapshotCache {
    private final NodeView view;
    private @Nullable Known known;
    private @Nullable OverlaySnapshot snapshot;

    /**
     * The members, links and announcements from which a snapshot was computed. The node returns the same list objects
     * until it updates them, so checking for a change is usually fast.
     */
    private record Known(List<Member> members, List<Announced> database, List<Link> links) {}

    public SnapshotCache(NodeView view) {
        this.view = view;
    }

    /** Returns a snapshot of the overlay as the node currently knows it. */
    public synchronized OverlaySnapshot now() {
        Known now = new Known(view.members(), view.database(), view.links());
        OverlaySnapshot last = snapshot;
        if (last != null && now.equals(known)) {
            return last;
        }
        OverlaySnapshot fresh = OverlaySnapshot.of(view.status(), now.members, now.database, now.links);
        known = now;
        snapshot = fresh;
        return fresh;
    }
}
