package egoist.protocol.policy;

/** The paths of one candidate that beat the present ones, each target once. */
final class FoundPaths {
    /** The length in the upper half, the target in the lower. */
    final long[] paths;

    int count;
    /** By how much they are shorter, summed without the weights of targets. */
    long lead;

    FoundPaths(int peers) {
        paths = new long[peers + 1];
    }
}
