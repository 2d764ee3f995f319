package egoist.protocol.policy;

/**
 * The links of each peer in the order of their detours, for the walks of {@link CandidateSearch}. The detour of a link is how much
 * longer the path to beat gets by it than the one to beat at its far end. A walk loses that much of its lead on the link, so it
 * follows a peer's links only up to the first whose detour is as long as the lead. That spares three links in four at k = 5, and nine
 * in ten at k = 16.
 */
final class Detours {
    /** Longer than any lead: the detour after a peer's last link. */
    private static final int END = Integer.MAX_VALUE;

    /** For each peer the least detour in the upper half, and the number of that link in the lower. */
    long[] first = {};
    /** For each link how much longer the detour of the next one is in the upper half, and its far end in the lower. */
    long[] links = {};

    /**
     * Sorts the links of an additive graph, without those that no walk can follow.
     *
     * @param bar length to beat at each peer
     * @param least for each peer a length that no walk beats
     */
    void sort(ResidualGraph graph, int[] bar, int[] least) {
        if (first.length < graph.peers || links.length < graph.peers * graph.stride) {
            first = new long[graph.peers];
            links = new long[graph.peers * graph.stride];
        }
        int[] targets = graph.targets;
        int[] costs = graph.costs;
        long[] kept = links;
        int count = 0;
        for (int peer = 0; peer < graph.peers; peer++) {
            int from = count;
            int here = bar[peer];
            int mostLead = Math.max(0, here - least[peer]);
            int link = peer * graph.stride;
            for (int end = peer == graph.self ? link : link + graph.degrees[peer]; link < end; link++) {
                int target = targets[link];
                int detour = here + costs[link] - bar[target];
                kept[count] = ((long) detour << 32) | target;
                count += (detour - mostLead) >>> 31;
            }
            first[peer] = ((long) chain(kept, from, count) << 32) | from;
        }
    }

    /** Sorts the links of one peer and leaves the differences of their detours. Returns the least detour. */
    private static int chain(long[] links, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            long link = links[i];
            int at = i;
            for (; at > from && links[at - 1] > link; at--) {
                links[at] = links[at - 1];
            }
            links[at] = link;
        }
        int next = END;
        for (int i = to - 1; i >= from; i--) {
            int detour = (int) (links[i] >> 32);
            links[i] = ((long) (next - detour) << 32) | (int) links[i];
            next = detour;
        }
        return next;
    }
}
