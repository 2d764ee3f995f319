package egoist.protocol.policy;

import java.util.Arrays;

/**
 * Finds the candidates that can be worth a link (step 2 of {@link SwapEngine}), by the path lengths to every peer if self had a
 * link to all of them. A candidate with a shorter path through another first hop is <em>dominated</em>. That hop gives a strictly
 * shorter path to every target the candidate could serve, so the candidate never wins a swap, not even a tie.
 */
final class FirstHops {
    private ResidualGraph graph = new ResidualGraph();
    private int[] reach = {};
    private boolean[] undominated = {};
    private int[] queue = {};
    private boolean overflowed;

    /** Whether the length of a path did not fit an int. */
    boolean overflowed() {
        return overflowed;
    }

    /** Whether a direct link is at least as short as the path to {@code peer} through any other first hop. */
    boolean undominated(int peer) {
        return undominated[peer];
    }

    /** For each peer a length that no path from self beats. */
    int[] least() {
        return reach;
    }

    /**
     * Whether a swap with {@code peer} entering can be the best one. That holds for undominated peers, and for bandwidth also for
     * peers without weight, which can tie with the hop that dominates them.
     */
    boolean mayWin(int peer) {
        return undominated(peer) || (!graph.additive && graph.weights[peer] == 0);
    }

    /**
     * Follows links from all first hops at once until no length decreases. A peer whose length decreased is visited again, first
     * in, first out.
     */
    void search(ResidualGraph residual) {
        open(residual);
        System.arraycopy(graph.direct, 0, reach, 0, graph.peers);
        spread();
        for (int peer = 0; peer < graph.peers; peer++) {
            undominated[peer] = reach[peer] == graph.direct[peer];
        }
    }

    /**
     * The same, but only along paths that are shorter than the second-best ones of the present links. From a sample of candidates
     * these reach few peers. A candidate that none of them reaches counts as undominated, which costs time but no swap.
     */
    void searchBelow(ResidualGraph residual, int[] second) {
        open(residual);
        int[] direct = graph.direct;
        for (int peer = 0; peer < graph.peers; peer++) {
            reach[peer] = Math.min(direct[peer], second[peer]);
        }
        spread();
        for (int peer = 0; peer < graph.peers; peer++) {
            undominated[peer] = reach[peer] == second[peer] || reach[peer] == direct[peer];
        }
    }

    private void open(ResidualGraph residual) {
        graph = residual;
        if (reach.length < graph.peers) {
            reach = new int[graph.peers];
            undominated = new boolean[graph.peers];
        }
    }

    private void spread() {
        int peers = graph.peers;
        reach[graph.self] = -1;
        int tail = 0;
        int longest = 0;
        for (int peer = 0; peer < peers; peer++) {
            if (peer != graph.self && reach[peer] == graph.direct[peer] && reach[peer] != graph.far) {
                longest = Math.max(longest, reach[peer]);
                tail = follow(peer, tail);
            }
        }
        for (int head = 0; head < tail; head++) {
            longest = Math.max(longest, reach[queue[head]]);
            tail = follow(queue[head], tail);
        }
        overflowed = longest > graph.longest;
    }

    private int follow(int peer, int from) {
        if (from + graph.stride > queue.length) {
            queue = Arrays.copyOf(queue, 2 * (from + graph.stride) + graph.peers);
        }
        int[] targets = graph.targets;
        int[] costs = graph.costs;
        int[] lengths = reach;
        int[] waiting = queue;
        int flip = graph.flip;
        boolean additive = graph.additive;
        int here = lengths[peer];
        int tail = from;
        int link = peer * graph.stride;
        for (int end = link + graph.degrees[peer]; link < end; link++) {
            int target = targets[link];
            int before = lengths[target];
            int longer = additive ? here + costs[link] : Math.max(here, costs[link] ^ flip);
            lengths[target] = Math.min(before, longer);
            waiting[tail] = target;
            tail += (longer - before) >>> 31;
        }
        return tail;
    }
}
