package egoist.node.monitor;

import egoist.node.monitor.OverlaySnapshot.Arc;
import egoist.node.monitor.OverlaySnapshot.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Computes the alternative paths from this node to another member, with which {@code egoist node why} explains the
 * choice of path. For each outgoing link of this node, it finds the best path that begins with that link and does not
 * return to this node.
 */
public final class AlternativePaths {
    private AlternativePaths() {}

    /** Returns the alternative paths to the vertex with that index, best first. */
    public static List<Path> to(OverlaySnapshot snapshot, int destination) {
        List<Path> paths = new ArrayList<>();
        for (Arc first : snapshot.links(0)) {
            Path rest = first.cost() < 0 ? null : snapshot.pathsWithout(first.to(), 0)[destination];
            if (rest == null || snapshot.unreachable(rest.cost())) {
                continue;
            }
            List<Arc> hops = new ArrayList<>(List.of(first));
            hops.addAll(rest.hops());
            paths.add(new Path(snapshot.extended(rest.cost(), first.cost()), hops));
        }
        paths.sort(Comparator.comparing(Path::cost, snapshot::compare));
        return paths;
    }
}
