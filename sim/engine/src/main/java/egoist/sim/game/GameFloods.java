package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.policy.Deliveries;
import egoist.protocol.policy.FloodedBlocks;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.CountedHops;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.sim.measure.CostTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Provides the {@link Deliveries} of mode {@code game} ({@link WiringGame}), for policies that keep the neighbours which
 * deliver blocks first. Each block is flooded once, over the links at the start of an epoch, and all peers score the
 * same blocks. Groups get floods of their own only if they differ in the time for validation or in the sources.
 */
final class GameFloods {
    /** What makes two floods differ. A peer that scores fewer blocks than another reads the first ones. */
    private record Kind(int hopMicros, boolean weighted) {}

    private final PathAlgebra algebra;
    private final int[] members;
    private final int @Nullable [] stakes;

    /** By peer; null for one that scores no deliveries. */
    private final @Nullable Kind[] kinds;

    /** Each epoch overwrites the floods of the last. */
    private final Map<Kind, FloodedBlocks> floods = new HashMap<>();

    /** @param weights for each peer, the weight that it gives to each destination; null if all weights are equal */
    GameFloods(
            WiringPolicy policy, int[] degrees, int[] members, CostTable costs, int @Nullable [] @Nullable [] weights) {
        this.algebra = costs.algebra();
        this.members = members;
        this.kinds = new Kind[PolicyInputs.observesDeliveries(policy) ? members.length : 0];
        Map<Kind, Integer> mostBlocks = new HashMap<>();
        for (int peer = 0; peer < kinds.length; peer++) {
            WiringPolicy own = PolicyHooks.forPeer(policy, peer);
            if (PolicyInputs.observesDeliveries(own)) {
                Kind kind =
                        new Kind(CountedHops.microsOf(own), PolicyHints.of(own).weighted());
                kinds[peer] = kind;
                mostBlocks.merge(kind, PolicyInputs.blocks(own, degrees[peer]), Math::max);
            }
        }
        mostBlocks.forEach((kind, blocks) ->
                floods.put(kind, new FloodedBlocks(new int[blocks], new int[members.length][blocks], costs.pulls())));
        this.stakes = weights != null && floods.keySet().stream().anyMatch(Kind::weighted) ? stakes(weights) : null;
    }

    /** Returns the mean weight that the other peers give to each peer. Most peers may share one row. */
    private static int[] stakes(int[] @Nullable [] weights) {
        IdentityHashMap<int[], Integer> users = new IdentityHashMap<>();
        long[] sums = new long[weights.length];
        for (int peer = 0; peer < weights.length; peer++) {
            int[] row = weights[peer];
            if (row != null) {
                users.merge(row, 1, Integer::sum);
                sums[peer] -= row[peer];
            }
        }
        users.forEach((row, count) -> Arrays.setAll(sums, peer -> sums[peer] + (long) count * row[peer]));
        return Arrays.stream(sums)
                .mapToInt(sum -> (int) (sum / (weights.length - 1)))
                .toArray();
    }

    /** Floods new blocks over the present links; returns false if stopped. */
    boolean flood(GameLinks links, long seed, BooleanSupplier stopped) {
        for (Map.Entry<Kind, FloodedBlocks> each : floods.entrySet()) {
            Kind kind = each.getKey();
            int[] sources = each.getValue().sources();
            int[] drawn = Deliveries.draw(members, kind.weighted ? stakes : null, sources.length, seed);
            System.arraycopy(drawn, 0, sources, 0, sources.length);
            Overlay hops = kind.hopMicros == 0
                    ? links.delivering()
                    : links.delivering().copy(cost -> CountedHops.longer(cost, kind.hopMicros), new Overlay(0, 1));
            if (!search(each.getValue().pulled() ? hops.reversed() : hops, each.getValue(), stopped)) {
                return false;
            }
        }
        return true;
    }

    /** Searches from one source after another. They lie too far apart for a batch to save time. */
    private boolean search(Overlay hops, FloodedBlocks blocks, BooleanSupplier stopped) {
        ShortestPaths search = ShortestPaths.over(WiringPolicy.ANY_RELAYS);
        long[] paths = new long[members.length];
        long unreachable = algebra.unreachable();
        for (int block = 0; block < blocks.sources().length; block++) {
            if (stopped.getAsBoolean()) {
                return false;
            }
            search.from(hops, algebra, blocks.sources()[block], ShortestPaths.NOBODY, paths);
            for (int peer = 0; peer < paths.length; peer++) {
                blocks.costs()[peer][block] = paths[peer] == unreachable
                        ? PathAlgebra.NO_LINK
                        : (int) Math.min(Integer.MAX_VALUE, paths[peer]);
            }
        }
        return true;
    }

    /** Returns the floods that a peer scores, or null if it scores none. */
    @Nullable
    FloodedBlocks of(int peer) {
        return kinds.length == 0 ? null : floods.get(kinds[peer]);
    }
}
