package egoist.sim.application.graph;

import egoist.protocol.overlay.Overlay;
import java.util.Arrays;

/**
 * An overlay as an undirected, unweighted graph, for graph metrics such as clustering. Two peers are adjacent if either
 * has a link to the other.
 */
final class Undirected {
    /** The neighbours of all peers, each peer's in ascending order. */
    private final int[] neighbours;
    /** The index of each peer's first neighbour, followed by the number of all entries. */
    private final int[] starts;

    Undirected(Overlay overlay) {
        int peers = overlay.peers();
        int[] ends = new int[peers + 1];
        for (int peer = 0; peer < peers; peer++) {
            ends[peer + 1] += overlay.degree(peer);
            for (int i = 0; i < overlay.degree(peer); i++) {
                ends[overlay.targets()[overlay.first(peer) + i] + 1]++;
            }
        }
        for (int peer = 0; peer < peers; peer++) {
            ends[peer + 1] += ends[peer];
        }
        neighbours = new int[ends[peers]];
        // Filling a peer's range moves its entry from the start of the range to the end.
        for (int peer = 0; peer < peers; peer++) {
            for (int i = 0; i < overlay.degree(peer); i++) {
                int other = overlay.targets()[overlay.first(peer) + i];
                neighbours[ends[peer]++] = other;
                neighbours[ends[other]++] = peer;
            }
        }
        starts = new int[peers + 1];
        int kept = 0;
        for (int peer = 0; peer < peers; peer++) {
            int from = peer == 0 ? 0 : ends[peer - 1];
            Arrays.sort(neighbours, from, ends[peer]);
            for (int i = from; i < ends[peer]; i++) {
                if (i == from || neighbours[i] != neighbours[kept - 1]) {
                    neighbours[kept++] = neighbours[i];
                }
            }
            starts[peer + 1] = kept;
        }
    }

    /** Returns the number of peer ids. */
    int peers() {
        return starts.length - 1;
    }

    int edges() {
        return starts[peers()] / 2;
    }

    int degree(int peer) {
        return starts[peer + 1] - starts[peer];
    }

    int neighbour(int peer, int index) {
        return neighbours[starts[peer] + index];
    }

    boolean adjacent(int peer, int other) {
        return Arrays.binarySearch(neighbours, starts[peer], starts[peer + 1], other) >= 0;
    }

    /** Returns whether every one of the given peers, of which there must be at least one, reaches all the others. */
    boolean connects(int[] present) {
        boolean[] seen = new boolean[peers()];
        int[] queue = new int[peers()];
        queue[0] = present[0];
        seen[present[0]] = true;
        int end = 1;
        for (int next = 0; next < end; next++) {
            for (int i = starts[queue[next]]; i < starts[queue[next] + 1]; i++) {
                if (!seen[neighbours[i]]) {
                    seen[neighbours[i]] = true;
                    queue[end++] = neighbours[i];
                }
            }
        }
        return end == present.length;
    }
}
