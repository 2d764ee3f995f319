package egoist.protocol.policy;

/** The paths through one candidate that beat the current ones, at most one per target. */
final class FoundPaths {
    /** Each entry has the path length in the upper 32 bits and the target in the lower. */
    final long[] paths;

    int count;
    /** Total amount by which the paths beat the current ones, ignoring the weights of targets. */
    long lead;

    FoundPaths(int peers) {
        paths = new long[peers + 1];
    }
}
