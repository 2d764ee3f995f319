package egoist.node.view;

import egoist.node.view.OverlayPicture.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when the best path to each member last changed, and counts the changes, by comparing periodic snapshots.
 * Thread-safe.
 */
public final class PathHistory {
    private Map<String, Way> ways = Map.of();
    private @Nullable OverlayPicture last;
    private long changes;

    private record Way(List<String> hops, long sinceMillis) {}

    /**
     * Compares the best paths with those of the previous snapshot. Returns immediately if the snapshot is the same.
     */
    public synchronized void look(OverlayPicture picture, long nowMillis) {
        if (picture == last) {
            return;
        }
        last = picture;
        Map<String, Way> now = new HashMap<>();
        Path[] paths = picture.vertices().isEmpty() ? new Path[0] : picture.paths(0);
        for (int to = 1; to < paths.length; to++) {
            String id = picture.vertices().get(to).id();
            List<String> hops = paths[to].hops().stream()
                    .map(arc -> picture.vertices().get(arc.to()).id())
                    .toList();
            Way before = ways.get(id);
            boolean same = before != null && before.hops.equals(hops);
            changes += before == null || same ? 0 : 1;
            now.put(id, same ? before : new Way(hops, nowMillis));
        }
        ways = now;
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
        Way way = ways.get(id);
        return way == null ? OptionalLong.empty() : OptionalLong.of(way.sinceMillis);
    }
}
