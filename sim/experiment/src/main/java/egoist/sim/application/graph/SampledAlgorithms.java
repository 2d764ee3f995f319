package egoist.sim.application.graph;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import java.util.BitSet;

/**
 * Computes graph metrics of a large overlay in linear time, and estimates clustering and betweenness from random
 * samples. The algorithms work directly on the overlay's arrays, because the library JGraphT can neither sample nor
 * hold a million peers.
 */
final class SampledAlgorithms implements Algorithms {
    /** The number of pairs of neighbours that are tested for a link. The standard error is at most 0.0005. */
    static final int CLUSTERING_TRIALS = 1_000_000;

    private final Overlay overlay;
    private final Undirected undirected;
    private final int[] present;
    private final int[] sources;
    private final long seed;
    private final PathCounts paths;

    SampledAlgorithms(Overlay overlay, Undirected undirected, int[] present, int[] sources, long seed) {
        this.overlay = overlay;
        this.undirected = undirected;
        this.present = present;
        this.sources = sources;
        this.seed = seed;
        this.paths = new PathCounts(overlay, null);
    }

    @Override
    public int[] hops(int source) {
        return paths.from(source).hops();
    }

    /** Follows Schank and Wagner (Journal of Graph Algorithms and Applications 9, 2005), whose time does not grow with hubs. */
    @Override
    public double clustering() {
        SplitMix64 random = new SplitMix64(seed);
        int closed = 0;
        for (int trial = 0; trial < CLUSTERING_TRIALS; trial++) {
            int peer = present[random.nextInt(present.length)];
            int degree = undirected.degree(peer);
            if (degree > 1) {
                int one = random.nextInt(degree);
                int other = (one + 1 + random.nextInt(degree - 1)) % degree;
                closed +=
                        undirected.adjacent(undirected.neighbour(peer, one), undirected.neighbour(peer, other)) ? 1 : 0;
            }
        }
        return (double) closed / CLUSTERING_TRIALS;
    }

    @Override
    public double maxBetweenness() {
        return maxBetweenness(paths, overlay.peers(), present, sources);
    }

    static double maxBetweenness(PathCounts paths, int peers, int[] present, int[] sources) {
        Betweenness betweenness = new Betweenness(peers, present.length);
        for (int source : sources) {
            betweenness.add(paths.from(source));
        }
        return betweenness.max();
    }

    /** Tarjan's algorithm, with an explicit stack because a path can be as long as the overlay is large. */
    @Override
    public int largestComponent(BitSet removed) {
        int peers = overlay.peers();
        // The position of a peer in 'open', from 1; 0 before its visit, and the greatest int once it is in a component.
        int[] position = new int[peers];
        int[] lowest = new int[peers];
        int[] linksFollowed = new int[peers];
        int[] open = new int[peers];
        int[] path = new int[peers];
        int openCount = 0;
        int largest = 0;
        removed.stream().forEach(peer -> position[peer] = Integer.MAX_VALUE);
        for (int root : present) {
            path[0] = root;
            for (int depth = position[root] == 0 ? 0 : -1; depth >= 0; ) {
                int peer = path[depth];
                if (position[peer] == 0) {
                    open[openCount++] = peer;
                    position[peer] = openCount;
                    lowest[peer] = openCount;
                }
                if (linksFollowed[peer] < overlay.degree(peer)) {
                    int target = overlay.targets()[overlay.first(peer) + linksFollowed[peer]++];
                    if (position[target] == 0) {
                        path[++depth] = target;
                    } else {
                        lowest[peer] = Math.min(lowest[peer], position[target]);
                    }
                    continue;
                }
                depth--;
                if (lowest[peer] < position[peer]) {
                    lowest[path[depth]] = Math.min(lowest[path[depth]], lowest[peer]);
                    continue;
                }
                largest = Math.max(largest, openCount - lowest[peer] + 1);
                while (openCount >= lowest[peer]) {
                    position[open[--openCount]] = Integer.MAX_VALUE;
                }
            }
        }
        return largest;
    }
}
