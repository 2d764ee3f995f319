package egoist.protocol.policy.search.internal;

import java.util.Arrays;

/**
 * A copy of the overlay graph, rearranged so that the Bellman-Ford search in {@link WalkBatch} needs few passes. That
 * search looks for paths that are shorter than one peer's current paths.
 *
 * <p>The peers are sorted by the current path length that a new path must beat. Each link's length is replaced by its
 * <em>detour</em>: how much longer the path over that link is than the current path to the link's end (see
 * {@link PathForest}). Most links with a small detour then point to a later peer in the order, so a single pass over
 * the peers follows long stretches of a path.
 */
final class DetourGraph {
    int[] positionOf = {};
    int[] peerAt = {};
    /** The forward links of position p start at {@code firstLink[2p]}, and its backward links at {@code firstLink[2p + 1]}. */
    int[] firstLink = {};
    /** Each entry has the link's detour in the upper 32 bits, and its target's position in the lower. */
    long[] links = {};

    private long[] keys = {};

    /**
     * Builds the graph for additive lengths. Omits links whose detour exceeds every lead that a candidate can have.
     *
     * @param cutoff for each peer, the path length that a candidate must beat
     * @param least for each peer, a lower bound on the length of any path from the deciding peer
     */
    void read(ResidualGraph graph, int[] cutoff, int[] least) {
        if (peerAt.length < graph.peers) {
            positionOf = new int[graph.peers];
            peerAt = new int[graph.peers];
            firstLink = new int[2 * graph.peers + 1];
            keys = new long[graph.peers];
        }
        if (links.length <= graph.targets.length) {
            links = new long[graph.targets.length + 1];
        }
        for (int peer = 0; peer < graph.peers; peer++) {
            keys[peer] = ((long) cutoff[peer] << 32) | peer;
        }
        Arrays.sort(keys, 0, graph.peers);
        for (int position = 0; position < graph.peers; position++) {
            peerAt[position] = (int) keys[position];
            positionOf[peerAt[position]] = position;
        }
        int count = 0;
        for (int list = 0; list < 2 * graph.peers; list++) {
            int position = list / 2;
            int peer = peerAt[position];
            boolean forward = list % 2 == 0;
            boolean passable = peer != graph.self && cutoff[peer] != graph.infinity;
            int link = graph.first(peer);
            for (int end = passable ? link + graph.degrees[peer] : link; link < end; link++) {
                int target = graph.targets[link];
                int there = positionOf[target];
                int detour = cutoff[peer] + graph.costs[link] - cutoff[target];
                int direction = forward ? position - there : there - position;
                links[count] = ((long) detour << 32) | there;
                count += ((detour - (cutoff[peer] - least[peer])) & direction) >>> 31;
            }
            firstLink[list + 1] = count;
        }
    }
}
