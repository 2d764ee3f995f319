package egoist.sim.application.graph;

/**
 * Finds the largest betweenness centrality in an overlay, that is, the largest share of all shortest paths that pass
 * through one peer. The caller adds the paths of one starting peer at a time. If only a sample of the peers is added,
 * the result is an estimate.
 */
final class Betweenness {
    private final double[] sums;
    private final double[] largest;
    private final int present;
    private int sources;

    Betweenness(int peers, int present) {
        this.sums = new double[peers];
        this.largest = new double[peers];
        this.present = present;
    }

    void add(PathCounts paths) {
        double[] relayed = paths.relayed();
        for (int peer = 0; peer < sums.length; peer++) {
            sums[peer] += relayed[peer];
            largest[peer] = Math.max(largest[peer], relayed[peer]);
        }
        sources++;
    }

    /**
     * Returns the largest betweenness, as a share of the ordered pairs of other peers. The neighbours of a sampled
     * source relay most of its paths, which would make them look like hubs. If the sources are a sample, each peer's
     * largest contribution from one source is therefore left out.
     */
    double max() {
        boolean sampled = sources < present;
        double max = 0;
        for (int peer = 0; peer < sums.length; peer++) {
            max = Math.max(max, sampled ? (sums[peer] - largest[peer]) * present / (sources - 1) : sums[peer]);
        }
        return share(max, present);
    }

    /** Divides a number of relayed paths by the number of ordered pairs of the other peers. */
    static double share(double paths, int present) {
        return present < 3 ? 0 : paths / ((present - 1.0) * (present - 2));
    }
}
