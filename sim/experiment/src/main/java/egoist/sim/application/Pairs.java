package egoist.sim.application;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Selects the ordered pairs of peers between which an overlay is measured. In a small overlay it selects all pairs. In
 * a large overlay it selects an evenly spaced sample, to limit the running time.
 */
final class Pairs {
    private static final int MAX_PAIRS = 2_500;

    private Pairs() {}

    /**
     * A source peer and the peers that it is paired with.
     *
     * @param to ids of the targets, ascending
     */
    record Source(int from, int[] to) {}

    /**
     * Selects at most about {@value #MAX_PAIRS} pairs among the peers with the given ids, which must be ascending. The number
     * of sources is about equal to the number of targets per source.
     */
    static List<Source> among(int[] ids) {
        int peers = ids.length;
        int side = Math.min(peers, (int) Math.sqrt(MAX_PAIRS) + 1);
        List<Source> sources = new ArrayList<>();
        for (int i = 0; i < side; i++) {
            int from = (int) ((long) i * peers / side);
            int[] targets = new int[side];
            int count = 0;
            for (int j = 0; j < side; j++) {
                int to = (int) (((long) j * peers / side + (from % Math.max(1, peers / side))) % peers);
                if (to != from) {
                    targets[count++] = ids[to];
                }
            }
            sources.add(new Source(ids[from], Arrays.copyOf(targets, count)));
        }
        return sources;
    }
}
