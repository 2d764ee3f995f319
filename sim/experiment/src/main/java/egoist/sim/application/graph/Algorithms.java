package egoist.sim.application.graph;

import java.util.BitSet;

/**
 * Computes hop counts, clustering, betweenness and strongly connected components for the graph of an overlay. One
 * implementation is exact and suits small overlays. The other uses sampling to stay fast on large overlays.
 */
interface Algorithms {
    /** Returns the fewest links from the source to each peer, or {@link PathCounts#UNREACHED}. The array may be reused. */
    int[] hops(int source);

    /** Returns the mean local clustering coefficient, with the directions of links ignored. */
    double clustering();

    /** Returns the largest betweenness of a peer on the paths with the fewest links, from 0 to 1. */
    double maxBetweenness();

    /** Returns the size of the largest strongly connected component that remains without the given peers. */
    int largestComponent(BitSet removed);
}
