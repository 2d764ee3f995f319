package egoist.node.monitor;

import egoist.node.monitor.OverlaySnapshot.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when this node's best path to each member last changed, and counts such changes, for the HTTP API and the
 * metrics. It finds the changes by comparing periodic snapshots of the overlay. This class is thread-safe.
 */
public final class PathHistory {
    private Map<String, Route> routes = Map.of();
    private @Nullable OverlaySnapshot last;
    private long changes;

    private record Route(List<String> hops, long sinceMillis) {}

    /**
     * Compares the best paths with those of the previous snapshot. Returns immediately if the snapshot is the same.
     */
    public synchronized void look(OverlaySnapshot snapshot, long nowMillis) {
        if (snapshot == last) {
            return;
        }
        last = snapshot;
        Map<String, Route> now = new HashMap<>();
        Path[] paths = snapshot.vertices().isEmpty() ? new Path[0] : snapshot.paths(0);
        for (int to = 1; to < paths.length; to++) {
            String id = snapshot.vertices().get(to).id();
            List<String> hops = paths[to].hops().stream()
                    .map(arc -> snapshot.vertices().get(arc.to()).id())
                    .toList();
            Route before = routes.get(id);
            boolean same = before != null && before.hops.equals(hops);
            changes += before == null || same ? 0 : 1;
            now.put(id, same ? before : new Route(hops, nowMillis));
        }
        routes = now;
    }

    /** Returns how often a path to a known member was replaced, lost or recovered. */
    public synchronized long changes() {
        return changes;
    }

    /**
     * Returns when the current path to a member was first observed, in milliseconds since 1970; empty if no snapshot
     * has included the member.
     */
    public synchronized OptionalLong sinceMillis(String id) {
        Route route = routes.get(id);
        return route == null ? OptionalLong.empty() : OptionalLong.of(route.sinceMillis);
    }
}
