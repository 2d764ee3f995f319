package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import java.util.Arrays;

/**
 * Computes quantiles of the costs of the best paths between the peers of an overlay. Peers without any incoming or
 * outgoing link are left out. In a large overlay, only the paths from an evenly spaced sample of the peers are used.
 */
public final class PathQuantiles {
    private static final double[] LEVELS = {
        0, 0.01, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45, 0.5, 0.55, 0.6, 0.65, 0.7, 0.75, 0.8, 0.85, 0.9,
        0.95, 0.99, 1
    };

    /**
     * Limits on the number of paths computed and of links visited. The number of source peers is reduced to meet both
     * limits, but not below {@link #MIN_SOURCES}.
     */
    private static final long PATHS = 1_000_000;

    private static final long LINKS = 50_000_000;
    private static final int MIN_SOURCES = 32;

    private PathQuantiles() {}

    /** Returns the probabilities at which {@link #of} computes quantiles, ascending from 0 to 1. */
    public static double[] levels() {
        return LEVELS.clone();
    }

    /**
     * Returns the quantiles when routes have a limited number of relays.
     *
     * @param mostRelays the maximum number of intermediate peers on a path
     */
    public static long[] of(Overlay overlay, PathAlgebra algebra, int mostRelays) {
        return of(overlay, algebra, mostRelays, SilentPeers.none());
    }

    /** Returns the quantiles when some peers refuse to relay. */
    public static long[] of(Overlay overlay, PathAlgebra algebra, int mostRelays, SilentPeers silent) {
        int[] members = members(overlay);
        if (members.length < 2) {
            return new long[0];
        }
        long links = 1;
        for (int peer : members) {
            links += overlay.degree(peer);
        }
        long affordable = Math.min(PATHS / members.length, LINKS / links);
        int sources = (int) Math.min(members.length, Math.max(MIN_SOURCES, affordable));
        long[] paths = new long[Math.multiplyExact(sources, members.length - 1)];
        int[] spaced = DeliveredPaths.spaced(members, sources);
        DeliveredPaths.search(overlay, algebra, mostRelays, silent, spaced, (i, distances) -> {
            int next = i * (members.length - 1);
            for (int target : members) {
                if (target != spaced[i]) {
                    paths[next++] = distances[target];
                }
            }
        });
        Arrays.sort(paths);
        return ofSorted(paths);
    }

    static long[] ofSorted(long[] paths) {
        long[] quantiles = new long[LEVELS.length];
        for (int i = 0; i < LEVELS.length; i++) {
            int rank = (int) Math.ceil(LEVELS[i] * paths.length);
            quantiles[i] = paths[Math.max(0, rank - 1)];
        }
        return quantiles;
    }

    private static int[] members(Overlay overlay) {
        boolean[] linked = new boolean[overlay.peers()];
        int count = 0;
        for (int peer = 0; peer < linked.length; peer++) {
            int first = overlay.first(peer);
            linked[peer] |= overlay.degree(peer) > 0;
            for (int link = first; link < first + overlay.degree(peer); link++) {
                linked[overlay.targets()[link]] = true;
            }
        }
        int[] members = new int[linked.length];
        for (int peer = 0; peer < linked.length; peer++) {
            if (linked[peer]) {
                members[count++] = peer;
            }
        }
        return Arrays.copyOf(members, count);
    }
}
