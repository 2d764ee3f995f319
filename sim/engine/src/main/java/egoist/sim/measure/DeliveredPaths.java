package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.MultiSourcePaths;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.policy.WiringPolicy;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds the costs of the best paths in an overlay in which some peers refuse to forward traffic.
 * {@link SilentPeers} says whether the traffic finds a way around them.
 */
final class DeliveredPaths {
    private DeliveredPaths() {}

    /** Passes the paths of each source to a reader, in any order. */
    static void search(
            Overlay overlay,
            PathAlgebra algebra,
            int mostRelays,
            SilentPeers silent,
            int[] sources,
            MultiSourcePaths.Reader reader) {
        if (silent.peers().isEmpty() && mostRelays == WiringPolicy.ANY_RELAYS) {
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

    static SampledCosts.Paths of(Overlay overlay, PathAlgebra algebra, int mostRelays, SilentPeers silent) {
        if (silent.peers().isEmpty()) {
            return SampledCosts.shortest(overlay, algebra, mostRelays);
        }
        if (silent.bypassed()) {
            return avoiding(overlay, algebra, mostRelays, silent.peers());
        }
        if (mostRelays == WiringPolicy.ANY_RELAYS) {
            RoutedPaths routed = new RoutedPaths();
            return (source, costs) -> routed.from(overlay, overlay, algebra, source, silent.peers(), costs);
        }
        return routedWithinLimit(overlay, algebra, mostRelays, silent.peers());
    }

    /** Returns a search for the best paths that avoid silent relays. */
    private static SampledCosts.Paths avoiding(Overlay overlay, PathAlgebra algebra, int mostRelays, BitSet silent) {
        ShortestPaths search = ShortestPaths.over(mostRelays);
        Overlay carrying = overlay.copy();
        silent.stream().forEach(carrying::clear);
        return (source, costs) -> {
            OverlayCosts.copyLinks(overlay, carrying, source);
            search.from(carrying, algebra, source, ShortestPaths.NOBODY, costs);
            if (silent.get(source)) {
                carrying.clear(source);
            }
        };
    }

    /**
     * Returns a search that marks a target as unreachable if a path through a silent relay is better than all others.
     * {@link RoutedPaths} cannot do this because it has no limit on the number of relays.
     */
    private static SampledCosts.Paths routedWithinLimit(
            Overlay overlay, PathAlgebra algebra, int mostRelays, BitSet silent) {
        SampledCosts.Paths any = SampledCosts.shortest(overlay, algebra, mostRelays);
        SampledCosts.Paths avoiding = avoiding(overlay, algebra, mostRelays, silent);
        long[] best = new long[overlay.peers()];
        return (source, costs) -> {
            any.from(source, best);
            avoiding.from(source, costs);
            Arrays.setAll(costs, target -> costs[target] == best[target] ? best[target] : algebra.unreachable());
        };
    }
}
