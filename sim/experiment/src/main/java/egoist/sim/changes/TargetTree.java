package egoist.sim.changes;

import egoist.protocol.overlay.Overlay;

/**
 * The targets to which a new link shortens the paths of its start, as a tree of the best paths from the link's end.
 * If the link does not help some source to reach a target, it does not help it to reach the target's subtree either, so a
 * search for gains can skip that subtree.
 *
 * <p>The arrays list the targets in preorder, in their first {@link #size} elements.
 */
final class TargetTree {
    final int size;
    final int[] targets;

    /** The length of the path from the link's start over the link to each target. */
    final long[] onward;

    /** For each target, the first position after its subtree. */
    final int[] afterSubtree;

    /** @param link the length of the link, whose end is always listed */
    TargetTree(PairPaths paths, Overlay overlay, int start, int end, long link) {
        int peers = overlay.peers();
        targets = new int[peers];
        onward = new long[peers];
        afterSubtree = new int[peers];
        boolean[] found = new boolean[peers];
        int[] parentPositions = new int[peers];
        int[] stack = new int[peers];
        int waiting = 0;
        int count = 0;
        stack[waiting++] = end;
        found[end] = true;
        while (waiting > 0) {
            int peer = stack[--waiting];
            long here = paths.length(end, peer);
            targets[count] = peer;
            onward[count] = paths.joined(link, here);
            afterSubtree[count] = count + 1;
            for (int at = overlay.first(peer), last = at + overlay.degree(peer); at < last; at++) {
                int next = overlay.targets()[at];
                long there = paths.joined(here, paths.asLength(overlay.costs()[at]));
                if (there == paths.length(end, next)
                        && !found[next]
                        && paths.joined(link, there) < paths.length(start, next)) {
                    found[next] = true;
                    parentPositions[next] = count;
                    stack[waiting++] = next;
                }
            }
            count++;
        }
        for (int at = count - 1; at > 0; at--) {
            int parent = parentPositions[targets[at]];
            afterSubtree[parent] = Math.max(afterSubtree[parent], afterSubtree[at]);
        }
        size = count;
    }
}
