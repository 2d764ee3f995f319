package egoist.protocol.forwarding;

import java.util.Arrays;

/** A tree along which one source's messages travel. */
final class SourceTree {
    /** The children of peer {@code p} are at the indexes from {@code starts[p]} to {@code starts[p + 1]}. */
    private final int[] starts;

    private final int[] children;

    SourceTree(int[] starts, int[] children) {
        this.starts = starts;
        this.children = children;
    }

    /** Returns a new array of a peer's children, in sending order. */
    int[] children(int peer) {
        return peer + 1 < starts.length ? Arrays.copyOfRange(children, starts[peer], starts[peer + 1]) : new int[0];
    }
}
