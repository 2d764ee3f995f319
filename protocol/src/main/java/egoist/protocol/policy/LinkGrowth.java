package egoist.protocol.policy;

import egoist.protocol.overlay.PathSums;

/**
 * Finds the best links to add if links are missing, one after another. The gain of a candidate never grows when another link is
 * added, because that one shortens paths that the candidate would have shortened. So an earlier gain is an upper bound, and after
 * the first search only few candidates need another look.
 */
final class LinkGrowth {
    private int[] candidates = {};
    private int count;
    private long[] boundReach = {};
    private long[] boundSum = {};
    /** Whether all candidates have a bound from an earlier search. */
    private boolean bounded;

    /** Begins a decision with the first {@code candidateCount} peers of the array as candidates. */
    void start(int[] mayEnter, int candidateCount) {
        candidates = mayEnter;
        count = candidateCount;
        bounded = false;
        if (boundReach.length < candidates.length) {
            boundReach = new long[candidates.length];
            boundSum = new long[candidates.length];
        }
    }

    /**
     * Finds the candidate with the greatest gain besides the present links; among equals the smallest id wins.
     *
     * @param search begun for an added link
     * @param best receives the result, or no peer if no candidate helps
     * @param slot the empty slot for the link
     */
    void findBest(
            ResidualGraph graph,
            LinkSlots links,
            TargetLengths lengths,
            CandidateSearch search,
            BestSwap best,
            int slot) {
        best.none();
        int first = bounded ? mostPromising(links) : 0;
        for (int i = 0; i < count && !search.overflowed(); i++) {
            int at = i == 0 ? first : i <= first ? i - 1 : i;
            int peer = candidates[at];
            boolean hopeless = bounded && best.beats(boundReach[at], boundSum[at], peer);
            if (links.linked[peer] || hopeless) {
                continue;
            }
            if (graph.direct[peer] >= lengths.nearest[peer]) {
                boundReach[at] = 0;
                boundSum[at] = 0;
            } else {
                search.find(peer, graph.direct[peer]);
                search.split();
                boundReach[at] = search.gains.reach;
                boundSum[at] = search.gains.sum;
                best.offer(boundReach[at], boundSum[at], peer, slot, LinkSlots.EMPTY);
            }
        }
        bounded = true;
    }

    /** Whether the next search walks from all candidates. */
    boolean walksAll() {
        return !bounded;
    }

    /** Finds the first link of a newcomer, without any walk. */
    void findFirst(ResidualGraph graph, PathSums others, BestSwap best, int slot) {
        best.none();
        for (int at = 0; at < count; at++) {
            int peer = candidates[at];
            boundReach[at] = others.reached(peer);
            boundSum[at] = -(others.sum(peer) + boundReach[at] * graph.direct[peer]);
            best.offer(boundReach[at], boundSum[at], peer, slot, LinkSlots.EMPTY);
        }
        bounded = true;
    }

    /** Index of the candidate with the largest bound. */
    private int mostPromising(LinkSlots links) {
        int most = 0;
        for (int i = 1; i < count; i++) {
            boolean more =
                    boundReach[i] != boundReach[most] ? boundReach[i] > boundReach[most] : boundSum[i] > boundSum[most];
            most = !links.linked[candidates[i]] && (more || links.linked[candidates[most]]) ? i : most;
        }
        return most;
    }
}
