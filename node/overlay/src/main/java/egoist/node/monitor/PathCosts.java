package egoist.node.monitor;

import egoist.node.monitor.OverlaySnapshot.Path;
import java.util.OptionalLong;

/**
 * Summarises how well the overlay serves one node: the mean cost of its best paths to all other members, and for
 * comparison the mean cost of reaching them directly. The mean path cost is what the node tries to minimise when it
 * chooses its links (see the EGOIST paper, CoNEXT 2008, section 2.2).
 *
 * @param reachable the number of live members with a path
 * @param unreachable the number of live members without a path
 * @param mean the mean cost of the paths, in the unit of the metric
 * @param meanDirect the mean cost of the direct connections to all measured live members
 * @param shorter the number of members whose path beats the direct connection by at least 10% and 5 ms; 0 unless the
 *     metric is delay
 */
public record PathCosts(int reachable, int unreachable, OptionalLong mean, OptionalLong meanDirect, int shorter) {
    private static final long MIN_GAIN_MICROS = 5_000;

    /**
     * Computes the path costs of the node that took the snapshot. A bootstrap node has no links, and therefore no
     * paths.
     */
    public static PathCosts of(OverlaySnapshot snapshot, String metric) {
        if (snapshot.vertices().isEmpty() || !snapshot.vertices().get(0).self()) {
            return new PathCosts(0, 0, OptionalLong.empty(), OptionalLong.empty(), 0);
        }
        Path[] paths = snapshot.paths(0);
        int reachable = 0;
        int unreachable = 0;
        int measured = 0;
        int shorter = 0;
        long sum = 0;
        long directSum = 0;
        for (int to = 1; to < paths.length; to++) {
            if (!snapshot.vertices().get(to).alive()) {
                continue;
            }
            boolean found = !snapshot.unreachable(paths[to].cost());
            if (found) {
                reachable++;
                sum += paths[to].cost();
            } else {
                unreachable++;
            }
            OptionalLong direct = direct(snapshot, 0, to);
            if (direct.isPresent()) {
                measured++;
                directSum += direct.getAsLong();
                shorter += found && metric.equals("delay") && worthwhile(paths[to].cost(), direct.getAsLong()) ? 1 : 0;
            }
        }
        return new PathCosts(reachable, unreachable, mean(sum, reachable), mean(directSum, measured), shorter);
    }

    private static OptionalLong mean(long sum, int count) {
        return count == 0 ? OptionalLong.empty() : OptionalLong.of(Math.round((double) sum / count));
    }

    private static boolean worthwhile(long path, long direct) {
        return path <= direct * 0.9 && direct - path >= MIN_GAIN_MICROS;
    }

    /**
     * Returns the smoothed cost of the direct connection. The cost is known only for connections from the node that
     * took the snapshot.
     */
    public static OptionalLong direct(OverlaySnapshot snapshot, int from, int to) {
        boolean ours = snapshot.vertices().get(from).self() && from != to;
        long cost = snapshot.vertices().get(to).cost();
        return ours && cost >= 0 ? OptionalLong.of(cost) : OptionalLong.empty();
    }
}
