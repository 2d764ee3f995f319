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
    private TargetLengths lengths = new TargetLengths();
    /**
     * Length to beat at each peer: that of the second-best path for a swap, that of the best path for an added link.
     */
    private int[] bar = {};
    /** Length of the walk's path to each peer, or the bar if the walk did not reach it. */
    private int[] arrival = {};
    /** Peers in the order in which they were reached. A peer may occur more than once. */
    private int[] reached = {};

    private final Detours detours = new Detours();
    /** Whether the detours are those of the present bar. */
    private boolean sorted;
    /** Links that the walk is to follow: its lead behind the link in the upper half, the number of the link in the lower. */
    private long[] ahead = new long[64];

    private int count;
    private boolean overflowed;
    private long lead;
    /** The gains of the last walk that was split or summed. */
    final SwapGains gains = new SwapGains();

    /** Begins a decision. */
    void open(ResidualGraph residual) {
        graph = residual;
        overflowed = false;
        if (arrival.length < graph.peers) {
            arrival = new int[graph.peers];
            reached = new int[graph.peers + 1];
        }
    }

    /** Begins the search for a swap of the present links. */
    void start(TargetLengths now, int slots) {
        lengths = now;
        gains.start(graph, now, slots);
        startFrom(now.second);
    }

    /** Begins the search for an added link, which takes an empty slot. */
    void startAdding(TargetLengths now, int slots) {
        lengths = now;
        gains.start(graph, now, slots);
        startFrom(now.nearest);
    }

    /** Begins the search for paths shorter than the given lengths. */
    void startFrom(int[] toBeat) {
        bar = toBeat;
        sorted = false;
        System.arraycopy(bar, 0, arrival, 0, graph.peers);
    }

    /**
     * Sorts the links by their detours, which pays if many walks are to come.
     *
     * @param least for each peer a length that no walk beats
     */
    void sortLinks(int[] least) {
        sorted = graph.additive;
        if (sorted) {
            detours.sort(graph, bar, least);
        }
    }

    /** Whether the length of a path did not fit an int. */
    boolean overflowed() {
        return overflowed;
    }

    /**
     * Walks from {@code start}, the end of a link of the given length. {@link #split} or {@link #forget} must follow.
     *
     * @return the lead over second-best paths, summed over all targets without their weights
     */
    long walk(int start, int length) {
        arrival[start] = length;
        lead = (long) bar[start] - length;
        count = 1;
        makeRoom();
        reached[0] = start;
        if (sorted) {
            walkSorted(start);
        } else if (graph.additive) {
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

    /** The same by {@link Detours}. Links wait in the queue instead of peers, so there is no inner loop whose end is hard to predict. */
    private void walkSorted(int start) {
        long[] firsts = detours.first;
        long[] links = detours.links;
        int[] arrivals = arrival;
        int[] bars = bar;
        int[] peers = reached;
        long[] queue = ahead;
        int startLead = (int) lead - (int) (firsts[start] >> 32);
        queue[0] = ((long) startLead << 32) | (int) firsts[start];
        int tail = startLead > 0 ? 1 : 0;
        int found = 1;
        int longest = arrivals[start];
        long sum = lead;
        for (int head = 0; head < tail; head++) {
            if (tail + 2 > queue.length) {
                queue = Arrays.copyOf(queue, 2 * tail + 2);
            }
            int number = (int) queue[head];
            int left = (int) (queue[head] >> 32);
            long link = links[number];
            int target = (int) link;
            long onward = firsts[target];
            int before = arrivals[target];
            int toBeat = bars[target];
            int after = Math.min(before, toBeat - left);
            arrivals[target] = after;
            peers[found] = target;
            found += (toBeat - before - 1) >>> 31;
            sum += before - after;
            longest = Math.max(longest, after);
            int beside = left - (int) (link >> 32);
            queue[tail] = ((long) beside << 32) | (number + 1);
            tail += -beside >>> 31;
            int behind = left - (int) (onward >> 32);
            queue[tail] = ((long) behind << 32) | (int) onward;
            tail += (-behind & (after - before)) >>> 31;
        }
        ahead = queue;
        overflowed |= longest > graph.longest;
        lead = sum;
        count = found;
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

    /** Undoes the walk. */
    void forget() {
        for (int i = 0; i < count; i++) {
            arrival[reached[i]] = bar[reached[i]];
        }
    }

    /** Copies the smaller of the walk's length and the bar for every peer, and undoes the walk. */
    void takeArrivals(int[] row) {
        System.arraycopy(arrival, 0, row, 0, graph.peers);
        System.arraycopy(bar, 0, arrival, 0, graph.peers);
    }

    /** Sums the gains of an added link, and undoes the walk. */
    void sumGains() {
        gains.clear();
        for (int i = 0; i < count; i++) {
            int target = reached[i];
            int near = bar[target];
            int length = arrival[target];
            arrival[target] = near;
            long weight = length == near ? 0 : graph.weights[target];
            gains.reach += near == graph.far ? weight : 0;
            gains.sum += weight * ((near == graph.far ? graph.farSum : near) - length);
        }
    }

    /** Splits the lead of the walk into gains and savings, and undoes the walk. */
    void split() {
        gains.clear();
        int[] second = lengths.second;
        int[] nearest = lengths.nearest;
        int[] slotOf = lengths.slotOf;
        int[] weights = graph.weights;
        long[] saved = gains.savedSum;
        long sum = 0;
        for (int i = 0; i < count; i++) {
            int target = reached[i];
            int next = second[target];
            int length = arrival[target];
            arrival[target] = next;
            if (next != graph.far) {
                long weight = weights[target];
                int gain = Math.max(0, nearest[target] - length) & (length - next) >> 31;
                sum += weight * gain;
                saved[slotOf[target]] += weight * (next - length - gain);
            } else if (length != next) {
                gains.addReached(target, length);
            }
        }
        gains.sum += sum;
    }
}
