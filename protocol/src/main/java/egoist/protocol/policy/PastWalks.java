package egoist.protocol.policy;

import java.util.Arrays;

/**
 * Caches the paths found by earlier walks (path searches from one candidate) of {@link CandidateSearch}, to bound a
 * candidate's gain after further swaps. The bounds are much tighter than those of {@link SwapBounds} and cost a
 * fraction of a new walk.
 *
 * <p>The paths through a candidate do not depend on the deciding peer's other links. Its walk found those that beat
 * the second-best paths of that round. Every other path is at least as long as the second-best path was then. Assuming
 * exactly that length can only overstate the gain.
 */
final class PastWalks {
    /** Maximum number of cached paths; they take 8 MB. */
    private static final int MAX_PATHS = 1 << 20;
    /**
     * Maximum number of cached paths per peer in the overlay, so that small overlays use little memory. Searches that
     * start from a good wiring find fewer paths than this.
     */
    private static final int MAX_PATHS_PER_PEER = 256;
    /**
     * Number of rounds for which the paths found through candidates are cached. Each round ends with one swap of a
     * link.
     */
    private static final int ROUNDS = 32;

    private static final int NEVER = -1;

    private ResidualGraph graph = new ResidualGraph();
    private TargetLengths lengths = new TargetLengths();
    private int slots;
    private final Round[] rounds = new Round[ROUNDS];
    /** The current round, which is the number of swaps made in this search. */
    private int round;

    /** The cached paths: the length in the upper 32 bits, the target in the lower. */
    private long[] paths = {};

    private int used;
    /**
     * For each candidate, the round (number of swaps made) in which its paths were last cached, and the range of those
     * paths in {@link #paths}.
     */
    private int[] walked = {};

    private int[] first = {};
    private int[] end = {};
    private final SwapGains gains = new SwapGains();
    /** Workspace for the second-best paths of an earlier round that are shorter than the current ones. */
    private long[] lost = {};

    /** The second-best path lengths of one round, that is, between two consecutive swaps. */
    private static final class Round {
        private int[] second = {};
        /**
         * The gains of an imaginary candidate whose path lengths equal this round's second-best lengths in
         * {@code second}, relative to the links of round {@link #evaluatedRound}.
         */
        private final SwapGains gains = new SwapGains();

        private int evaluatedRound;
    }

    PastWalks() {
        Arrays.setAll(rounds, i -> new Round());
    }

    /** Starts a search with an empty cache. */
    void start(ResidualGraph residual, TargetLengths now, int slotCount, int candidates) {
        graph = residual;
        lengths = now;
        slots = slotCount;
        round = 0;
        used = 0;
        if (walked.length < graph.peers) {
            lost = new long[graph.peers];
            walked = new int[graph.peers];
            first = new int[graph.peers];
            end = new int[graph.peers];
        }
        Arrays.fill(walked, 0, candidates, NEVER);
        gains.start(graph, lengths, slots);
    }

    /** Saves the current second-best lengths. Must be called before each swap. */
    void endRound() {
        if (round < ROUNDS) {
            Round past = rounds[round];
            if (past.second.length < graph.peers) {
                past.second = new int[graph.peers];
            }
            System.arraycopy(lengths.second, 0, past.second, 0, graph.peers);
            past.evaluatedRound = NEVER;
        }
        round++;
    }

    /** Caches the paths found through one candidate, if the cache has room. */
    void keep(int candidate, FoundPaths found) {
        int count = found.count;
        int limit = MAX_PATHS_PER_PEER * Math.min(graph.peers, MAX_PATHS / MAX_PATHS_PER_PEER);
        if (round >= ROUNDS || used + count > limit) {
            return;
        }
        if (used + count > paths.length) {
            paths = Arrays.copyOf(paths, Math.min(limit, 2 * (used + count)));
        }
        System.arraycopy(found.paths, 0, paths, used, count);
        walked[candidate] = round;
        first[candidate] = used;
        used += count;
        end[candidate] = used;
    }

    /** Returns whether the cache holds paths that were found through the candidate before the latest swap. */
    boolean has(int candidate) {
        return walked[candidate] != NEVER && walked[candidate] < round;
    }

    /**
     * Returns upper bounds on the gains of a candidate for which {@link #has} is true. The next call overwrites the
     * result.
     */
    SwapGains gainBounds(int candidate) {
        Round past = rounds[walked[candidate]];
        if (past.evaluatedRound != round) {
            past.evaluatedRound = round;
            past.gains.start(graph, lengths, slots);
            past.gains.clear();
            int count = listLost(past.second);
            past.gains.addShorter(lost, 0, count, lengths.second);
        }
        gains.set(past.gains);
        gains.addShorter(paths, first[candidate], end[candidate], past.second);
        return gains;
    }

    private int listLost(int[] earlier) {
        int[] second = lengths.second;
        int count = 0;
        for (int target = 0; target < graph.peers; target++) {
            lost[count] = ((long) earlier[target] << 32) | target;
            count += (earlier[target] - second[target]) >>> 31;
        }
        return count;
    }
}
