package egoist.sim.measure;

import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes what fraction of the (sender, target) pairs of peers have no path in an overlay. Each pair counts with a
 * weight that says how important the target is to the sender. If a scenario divides the peers into groups, each group
 * gets two such fractions: one for the pairs whose sender is in the group, and one for the pairs whose target is.
 *
 * <p>The class keeps running totals of the weights of the online peers, so that a measurement need not visit all pairs.
 * Weights are integers, so the totals do not depend on the order in which peers join and leave.
 */
public final class TargetWeights {
    private final int[][] rows;
    private final int[] groupOf;
    private final int groups;

    /** For each distinct row of weights, its sum over the online peers of each group. */
    private final IdentityHashMap<int[], long[]> totals = new IdentityHashMap<>();

    private BitSet online = new BitSet();
    private int[] present = {};

    /** @param weights for each peer its row of preference weights, or null for uniform preferences */
    public TargetWeights(int @Nullable [] @Nullable [] weights, int[] groupOf, int groups) {
        int[] uniform = new int[groupOf.length];
        Arrays.fill(uniform, 1);
        this.groupOf = groupOf;
        this.groups = groups;
        this.rows = new int[groupOf.length][];
        for (int peer = 0; peer < rows.length; peer++) {
            rows[peer] = weights == null ? uniform : Objects.requireNonNullElse(weights[peer], uniform);
            totals.computeIfAbsent(rows[peer], row -> new long[groups]);
        }
    }

    /** Sets the peers that are online. */
    public void setPresent(int[] ids) {
        BitSet changed = online;
        online = new BitSet(rows.length);
        present = ids;
        for (int peer : ids) {
            online.set(peer);
        }
        changed.xor(online);
        int[] peers = changed.stream().toArray();
        totals.forEach((row, sums) -> {
            for (int peer : peers) {
                sums[groupOf[peer]] += online.get(peer) ? row[peer] : -row[peer];
            }
        });
    }

    /** Returns the missing paths of all online peers; null if {@link UnreachablePairs#count} would give up. */
    public @Nullable MissingPaths missingIn(Overlay links, int searches) {
        Weigher weigher = new Weigher(new MissingPaths(groups));
        return UnreachablePairs.visit(links, present, searches, weigher) ? weigher.sums : null;
    }

    /** Adds the missing paths of one source. */
    public void addTo(MissingPaths sums, int source, IntPredicate reaches) {
        int[] reached = Arrays.stream(present)
                .filter(peer -> peer == source || reaches.test(peer))
                .toArray();
        new Weigher(sums).source(source, reached, reached.length);
    }

    private final class Weigher implements UnreachablePairs.Visitor {
        final MissingPaths sums;
        private final long[] missed = new long[groups];
        private final long[] weights = new long[groups];
        private int common;

        /** The peers that all current sources reach, or the other online peers if those are fewer. */
        private int[] listed = {};

        /** The last source's row, its totals, and its weights outside the common peers. Most sources share a row. */
        private int[] row = {};

        private long[] total = {};
        private long[] outside = {};

        Weigher(MissingPaths sums) {
            this.sums = sums;
        }

        private boolean listsOthers() {
            return 2 * common > present.length;
        }

        @Override
        public void common(int[] peers, int count) {
            common = count;
            row = new int[0];
            if (listsOthers()) {
                BitSet others = (BitSet) online.clone();
                for (int i = 0; i < count; i++) {
                    others.clear(peers[i]);
                }
                listed = others.stream().toArray();
            } else {
                listed = Arrays.copyOf(peers, count);
            }
        }

        @Override
        public void source(int source, int[] peers, int count) {
            if (row != rows[source]) {
                row = rows[source];
                total = Objects.requireNonNull(totals.get(row));
                outside = listsOthers() ? new long[groups] : total.clone();
                for (int peer : listed) {
                    outside[groupOf[peer]] += listsOthers() ? row[peer] : -row[peer];
                }
            }
            for (int group = 0; group < groups; group++) {
                missed[group] = outside[group];
                weights[group] = total[group];
            }
            for (int i = 0; i < count; i++) {
                missed[groupOf[peers[i]]] -= row[peers[i]];
            }
            weights[groupOf[source]] -= row[source];
            sums.add(groupOf[source], (present.length - common - count) / (present.length - 1.0), missed, weights);
        }
    }
}
