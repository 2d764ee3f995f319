package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.MultiSourcePaths;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.policy.WiringPolicy;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds the costs of the best paths in an overlay in which some peers refuse to forward traffic. A sender does not know
 * which peers refuse. If its best path to a target passes through a refusing peer, the target therefore counts as
 * unreachable, as in {@link OverlayCosts#routed}.
 */
final class DeliveredPaths {
    private DeliveredPaths() {}

    /**
     * Passes the paths of each source to a reader, in any order.
     *
     * @param silent the peers that forward nothing; they may be sources and targets
     */
    static void search(
            Overlay overlay,
            PathAlgebra algebra,
            int mostRelays,
            BitSet silent,
            int[] sources,
            MultiSourcePaths.Reader reader) {
        if (silent.isEmpty() && mostRelays == WiringPolicy.ANY_RELAYS) {
            MultiSourcePaths.search(overlay, algebra, sources, ShortestPaths.NOBODY, reader);
            return;
        }
        SampledCosts.Paths search = of(overlay, algebra, mostRelays, silent);
        long[] costs = new long[overlay.peers()];
        for (int i = 0; i < sources.length; i++) {
            search.from(sources[i], costs);
            reader.read(i, costs);
        }
    }

    /** Returns {@code count} evenly spaced members. */
    static int[] spaced(int[] members, int count) {
        int[] sources = new int[count];
        Arrays.setAll(sources, i -> members[(int) ((long) i * members.length / count)]);
        return sources;
    }

    private static SampledCosts.Paths of(Overlay overlay, PathAlgebra algebra, int mostRelays, BitSet silent) {
        if (silent.isEmpty()) {
            return SampledCosts.shortest(overlay, algebra, mostRelays);
        }
        if (mostRelays == WiringPolicy.ANY_RELAYS) {
            RoutedPaths routed = new RoutedPaths();
            return (source, costs) -> routed.from(overlay, overlay, algebra, source, silent, costs);
        }
        ShortestPaths search = ShortestPaths.over(mostRelays);
        return (source, costs) -> deliveredWithinLimit(search, overlay, algebra, source, silent, costs);
    }

    /**
     * Writes the costs of the best paths that avoid silent relays, and marks a target as unreachable if a path through
     * such a relay is better. {@link RoutedPaths} cannot do this because it has no limit on the number of relays.
     */
    private static void deliveredWithinLimit(
            ShortestPaths search, Overlay overlay, PathAlgebra algebra, int source, BitSet silent, long[] lengths) {
        long[] best = new long[lengths.length];
        search.from(overlay, algebra, source, ShortestPaths.NOBODY, best);
        Overlay carrying = overlay.copy();
        silent.stream().filter(peer -> peer != source).forEach(carrying::clear);
        search.from(carrying, algebra, source, ShortestPaths.NOBODY, lengths);
        Arrays.setAll(lengths, target -> lengths[target] == best[target] ? best[target] : algebra.unreachable());
    }
}
