package egoist.protocol.policy;

import java.util.Arrays;

/**
 * What the walks of {@link CandidateSearch} found, as upper bounds for gains after further swaps. They are much tighter than
 * {@link SwapBounds}, and take a fraction of the time of a walk.
 *
 * <p>A candidate's paths never change. Its walk found those that beat the second-best paths of that round. Each of the others is
 * at least as long as the second-best path was, and counts as just that long.
 */
final class PastWalks {
    /** Greatest number of paths kept, which then take 8 MB. */
    private static final int MOST_PATHS = 1 << 20;
    /** The same for each peer, so that small overlays take little memory. Walks from a good wiring find fewer. */
    private static final int MOST_PER_PEER = 256;
    /** Walks of later rounds are not kept. */
    private static final int ROUNDS = 32;

    private static final int NEVER = -1;

    private ResidualGraph graph = new ResidualGraph();
    private TargetLengths lengths = new TargetLengths();
    private int slots;
    private final Round[] rounds = new Round[ROUNDS];
    /** Number of swaps since the search began. */
    private int round;

    /** The length of a path in the upper half, its target in the lower. */
    private long[] paths = {};

    private int used;
    /** For each candidate the round of its last walk that was kept, and where the paths of that begin and end. */
    private int[] walked = {};

    private int[] first = {};
    private int[] end = {};
    private final SwapGains gains = new SwapGains();
    /** The second-best paths of an earlier round that beat the present ones. */
    private long[] lost = {};

    /** The time between two swaps. */
    private static final class Round {
        private int[] second = {};
        /** The gains of a candidate whose paths have these lengths, in the round {@link #rated}. */
        private final SwapGains gains = new SwapGains();

        private int rated;
    }

    PastWalks() {
        Arrays.setAll(rounds, i -> new Round());
    }

    /** Begins a search, in which no candidate has been walked from. */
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

    /** A swap is about to be made. */
    void endRound() {
        if (round < ROUNDS) {
            Round past = rounds[round];
            if (past.second.length < graph.peers) {
                past.second = new int[graph.peers];
            }
            System.arraycopy(lengths.second, 0, past.second, 0, graph.peers);
            past.rated = NEVER;
        }
        round++;
    }

    /** Keeps the paths of a walk, if there is room. */
    void keep(int candidate, FoundPaths found) {
        int count = found.count;
        int most = MOST_PER_PEER * Math.min(graph.peers, MOST_PATHS / MOST_PER_PEER);
        if (round >= ROUNDS || used + count > most) {
            return;
        }
        if (used + count > paths.length) {
            paths = Arrays.copyOf(paths, Math.min(most, 2 * (used + count)));
        }
        System.arraycopy(found.paths, 0, paths, used, count);
        walked[candidate] = round;
        first[candidate] = used;
        used += count;
        end[candidate] = used;
    }

    /** Whether a walk of an earlier round is kept. */
    boolean has(int candidate) {
        return walked[candidate] != NEVER && walked[candidate] < round;
    }

    /** Upper bounds for the gains of a candidate that this {@link #has}; valid until the next call. */
    SwapGains mostGains(int candidate) {
        Round past = rounds[walked[candidate]];
        if (past.rated != round) {
            past.rated = round;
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
