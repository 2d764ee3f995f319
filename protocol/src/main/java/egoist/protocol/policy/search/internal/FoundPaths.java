package egoist.protocol.policy.search.internal;

/**
 * The paths that a link to one candidate neighbour would give the deciding peer and that are shorter than the current
 * paths they are compared with. There is at most one path per target.
 */
final class FoundPaths {
    /**
     * The paths found through the candidate neighbour. Each entry has the path's length in the upper 32 bits and the
     * id of its target in the lower.
     */
    final long[] paths;

    int count;
    /** Total amount by which the paths beat the current ones, ignoring the weights of targets. */
    long lead;

    FoundPaths(int peers) {
        paths = new long[peers + 1];
    }
}
