package egoist.protocol.forwarding;

import java.util.Arrays;
import java.util.Objects;

/**
 * Sends each message once, along a tree that every peer computes from the link state, and a notice on the other links.
 * Small messages follow the source's shortest-path tree. Larger ones follow a tree that avoids peers with many
 * children.
 *
 * @param uplinkMbps the uplink rate that every peer is assumed to have, in Mbit/s
 */
record TreeRule(double uplinkMbps, long waitMicros) implements ForwardingRule {
    /** A message that takes less than this to send follows the shortest-path tree. */
    private static final long NEGLIGIBLE_MICROS = 1_000;

    @Override
    public Forwarding forward(ForwardingProblem problem) {
        Topology topology = Objects.requireNonNull(problem.topology(), "the rule tree needs the overlay");
        int bytes = sizeClass(problem.bytes());
        long copy = micros(bytes) < NEGLIGIBLE_MICROS ? 0 : micros(bytes);
        int[] children = topology.tree(problem.source(), copy, Math.min(copy, micros(CHUNK_BYTES)))
                .children(problem.self());
        int[] others = problem.others();
        int pushed = 0;
        for (int child : children) {
            for (int i = pushed; i < others.length; i++) {
                if (others[i] == child) {
                    others[i] = others[pushed];
                    others[pushed++] = child;
                    break;
                }
            }
        }
        Arrays.sort(others, pushed, others.length);
        return Forwarding.split(others, pushed);
    }

    /** Rounds a size to the nearest power of two, so that messages of similar sizes share a cached tree. */
    private static int sizeClass(int bytes) {
        return Integer.highestOneBit((int) Math.min(Integer.MAX_VALUE, bytes * 10L / 7));
    }

    private long micros(int bytes) {
        return Math.round(bytes * 8.0 / uplinkMbps);
    }

    @Override
    public boolean needsOverlay() {
        return true;
    }

    @Override
    public boolean forwardsChunks() {
        return true;
    }
}
