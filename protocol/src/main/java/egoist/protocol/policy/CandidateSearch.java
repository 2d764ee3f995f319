package egoist.protocol.policy;

import java.util.Arrays;

/**
 * Computes the gain of one more first hop (step 4 of {@link SwapEngine}): the targets with a shorter path over it than over their
 * present second-best link. The search walks from the candidate and stops at peers without such a gain. No target behind them can
 * have one, because second-best lengths obey the triangle inequality along links.
 *
 * <p>The lead is the reduction against the second-best path, summed over all targets. It is an upper bound for the gain of any
 * swap with this candidate, before subtracting the cost of the lost link. The walk gives it at no extra cost, and it excludes
 * most candidates. For the others, {@link #split} divides the lead of each target: one part is gained if its nearest link stays,
 * the other saves the loss if that link leaves. So one walk gives the net gain for each leaving link.
 */
final class CandidateSearch {
    private ResidualGraph graph = new ResidualGraph();
    /**
     * Length to beat at each peer: that of the second-best path for a swap, that of the best path for an added link.
     */
    private int[] bar = {};
    /** Length of the walk's path to each peer, or the bar if the walk did not reach it. */
    private int[] arrival = {};
    /** Peers in the order in which they were reached. A peer may occur more than once. */
    private int[] reached = {};

    /** What {@link #find} found last. */
    FoundPaths found = new FoundPaths(0);

    private final ForestWalk forest = new ForestWalk();
    /** Whether the forest is that of the present bar. */
    private boolean planted;

    private int count;
    private boolean overflowed;
    private long lead;
    /** The gains of the last walk that was split. */
    final SwapGains gains = new SwapGains();

    /** Begins a decision. */
    void open(ResidualGraph residual) {
        graph = residual;
        overflowed = false;
        if (arrival.length < graph.peers) {
            arrival = new int[graph.peers];
            reached = new int[graph.peers + 1];
            found = new FoundPaths(graph.peers);
        }
    }

    /** Begins the search for a swap of the present links. */
    void start(TargetLengths now, int slots) {
        gains.start(graph, now, slots);
        startFrom(now.second);
    }

    /** Begins the search for an added link, which takes an empty slot. */
    void startAdding(TargetLengths now, int slots) {
        gains.start(graph, now, slots);
        startFrom(now.nearest);
    }

    /** Begins the search for paths shorter than the given lengths. */
    void startFrom(int[] toBeat) {
        bar = toBeat;
        planted = false;
        System.arraycopy(bar, 0, arrival, 0, graph.peers);
    }

    /**
     * Makes a {@link PathForest} of the paths to beat, which pays if many walks are to come.
     *
     * @param least for each peer a length that no walk beats
     */
    void plantForest(int[] least) {
        planted = graph.additive;
        if (planted) {
            forest.start(graph, bar, least);
        }
    }

    /** Whether the length of a path did not fit an int. */
    boolean overflowed() {
        return overflowed;
    }

    /**
     * Walks from {@code start}, the end of a link of the given length. A call that undoes the walk must follow.
     *
     * @return the lead over second-best paths, summed over all targets without their weights
     */
    long walk(int start, int length) {
        arrival[start] = length;
        lead = (long) bar[start] - length;
        count = 1;
        makeRoom();
        reached[0] = start;
        if (graph.additive) {
            walkShortest();
        } else {
            walkWidest();
        }
        return lead;
    }

    /** The inner loop has no branch on whether a peer improved, because processors could not predict it. */
    private void walkShortest() {
        int[] targets = graph.targets;
        int[] costs = graph.costs;
        int[] degrees = graph.degrees;
        int[] arrivals = arrival;
        int[] queue = reached;
        int stride = graph.stride;
        int tail = 1;
        int longest = 0;
        long sum = lead;
        for (int head = 0; head < tail; head++) {
            int peer = queue[head];
            int here = arrivals[peer];
            longest = Math.max(longest, here);
            int link = peer * stride;
            int end = link + degrees[peer];
            if (tail + stride > queue.length) {
                count = tail;
                makeRoom();
                queue = reached;
            }
            for (; link < end; link++) {
                int target = targets[link];
                int before = arrivals[target];
                int longer = here + costs[link];
                int after = Math.min(before, longer);
                queue[tail] = target;
                tail += (longer - before) >>> 31;
                arrivals[target] = after;
                sum += before - after;
            }
        }
        overflowed |= longest > graph.longest;
        lead = sum;
        count = tail;
    }

    private void walkWidest() {
        int[] targets = graph.targets;
        int[] costs = graph.costs;
        int[] arrivals = arrival;
        int tail = 1;
        for (int head = 0; head < tail; head++) {
            int peer = reached[head];
            int here = arrivals[peer];
            int link = peer * graph.stride;
            int end = link + graph.degrees[peer];
            if (tail + graph.stride > reached.length) {
                count = tail;
                makeRoom();
            }
            for (; link < end; link++) {
                int target = targets[link];
                int before = arrivals[target];
                int longer = Math.max(here, costs[link] ^ graph.flip);
                if (longer < before) {
                    arrivals[target] = longer;
                    reached[tail++] = target;
                    lead += before - longer;
                }
            }
        }
        count = tail;
    }

    private void makeRoom() {
        int needed = count + graph.stride;
        if (reached.length < needed) {
            reached = Arrays.copyOf(reached, 2 * needed + graph.peers);
        }
    }

    /** Copies the smaller of the walk's length and the bar for every peer, and undoes the walk. */
    void takeArrivals(int[] row) {
        System.arraycopy(arrival, 0, row, 0, graph.peers);
        System.arraycopy(bar, 0, arrival, 0, graph.peers);
    }

    /** Finds the paths over {@code start}, the end of a link of the given length. Returns their lead. */
    long find(int start, int length) {
        // Only paths from a peer without one to beat can overflow, and such a peer has no subtree.
        if (planted && bar[start] != graph.far) {
            forest.walk(start, bar[start] - length, found);
        } else {
            found.lead = walk(start, length);
            list();
        }
        return found.lead;
    }

    /** Lists the paths of the walk, and undoes it. */
    private void list() {
        long[] paths = found.paths;
        int[] arrivals = arrival;
        int listed = 0;
        for (int i = 0; i < count; i++) {
            int target = reached[i];
            int length = arrivals[target];
            arrivals[target] = bar[target];
            paths[listed] = ((long) length << 32) | target;
            listed += (length - bar[target]) >>> 31;
        }
        found.count = listed;
    }

    /** Splits the lead of the paths found into gains and savings. An added link has only gains. */
    void split() {
        gains.clear();
        gains.addShorter(found.paths, 0, found.count, bar);
    }
}
