package egoist.protocol.forwarding;

import java.util.Arrays;
import java.util.PriorityQueue;

/**
 * Computes the tree for one source and message size.
 *
 * <p>A tree grows by earliest arrival, as in Dijkstra's algorithm, but a link costs more for each child that its peer
 * already has. No single surcharge suits all sizes: chunks flow down a path at the rate of its busiest peer, so a large
 * message needs few children everywhere, whereas a medium one needs short paths. The builder therefore grows several
 * trees and keeps the one with the earliest predicted arrivals.
 *
 * <p>All arithmetic is in integers and ties are broken by rank, so peers with the same links compute the same tree.
 */
final class TreeBuilder {
    /** The time that a peer is assumed to need to forward a chunk. */
    private static final int HOP_MICROS = 300;

    /** Each pair is a number of children without surcharge, and the surcharge for each further one in 1/4 copies. */
    private static final int[][] SURCHARGES = {{1, 4}, {1, 2}, {1, 1}, {2, 16}, {2, 4}, {3, 16}, {4, 4}, {1, 0}};

    private final Topology topology;
    private final int source;
    private final long copyMicros;
    private final long chunkMicros;
    private final int peers;
    /** The links of each peer as pairs of cost and target, in ascending order of cost and rank. */
    private final long[][] links;

    /** The best unused link of a peer that is in the tree. */
    private record Candidate(long micros, int rank, int parent) implements Comparable<Candidate> {
        @Override
        public int compareTo(Candidate other) {
            return micros != other.micros ? Long.compare(micros, other.micros) : Integer.compare(rank, other.rank);
        }
    }

    /**
     * @param copyMicros the time to send the whole message once; 0 for the shortest-path tree
     * @param chunkMicros the time to send one chunk
     */
    TreeBuilder(Topology topology, int source, long copyMicros, long chunkMicros) {
        this.topology = topology;
        this.source = source;
        this.copyMicros = copyMicros;
        this.chunkMicros = chunkMicros;
        this.peers = topology.peers();
        this.links = new long[peers][];
        int[] byRank = new int[peers];
        for (int peer = 0; peer < peers; peer++) {
            byRank[topology.rank(peer)] = peer;
        }
        for (int peer = 0; peer < peers; peer++) {
            int[] targets = topology.neighbours(peer);
            int[] costs = topology.costs(peer);
            long[] sorted = new long[targets.length];
            Arrays.setAll(sorted, i -> pair(costs[i], topology.rank(targets[i])));
            Arrays.sort(sorted);
            Arrays.setAll(sorted, i -> pair(sorted[i] >> Integer.SIZE, byRank[(int) sorted[i]]));
            links[peer] = sorted;
        }
    }

    private static long pair(long high, int low) {
        return high << Integer.SIZE | low;
    }

    SourceTree best() {
        if (source >= peers) {
            return new SourceTree(new int[0], new int[0]);
        }
        Growth best = new Growth(SURCHARGES[0][0], SURCHARGES[0][1] * copyMicros / 4);
        for (int i = 1; copyMicros > 0 && i < SURCHARGES.length; i++) {
            Growth other = new Growth(SURCHARGES[i][0], SURCHARGES[i][1] * copyMicros / 4);
            best = other.score < best.score ? other : best;
        }
        return new SourceTree(best.starts, best.children);
    }

    /** One tree, with the predicted quality of its arrival times. */
    private final class Growth {
        /** The peers of the tree, each after its parent. */
        private final int[] order = new int[peers];

        private final int[] parents = new int[peers];
        /** The cost of the link from each peer's parent. */
        private final int[] hops = new int[peers];

        private final int[] degrees = new int[peers];
        private final int[] starts = new int[peers + 1];
        private final int[] children;
        private final long score;
        private int size;

        Growth(int free, long surcharge) {
            grow(free, surcharge);
            children = new int[size - 1];
            sortChildren();
            score = copyMicros == 0 ? 0 : score();
        }

        private void grow(int free, long surcharge) {
            long[] ready = new long[peers];
            int[] cursors = new int[peers];
            Arrays.fill(parents, -1);
            parents[source] = source;
            order[size++] = source;
            PriorityQueue<Candidate> queue = new PriorityQueue<>();
            offer(queue, source, 0, cursors);
            while (!queue.isEmpty()) {
                Candidate candidate = queue.remove();
                int parent = candidate.parent();
                long link = links[parent][cursors[parent]];
                int child = (int) link;
                if (parents[child] < 0) {
                    parents[child] = parent;
                    hops[child] = (int) (link >> Integer.SIZE);
                    ready[child] = candidate.micros();
                    degrees[parent]++;
                    order[size++] = child;
                    offer(queue, child, ready[child], cursors);
                }
                offer(queue, parent, ready[parent] + Math.max(0, degrees[parent] + 1 - free) * surcharge, cursors);
            }
        }

        private void offer(PriorityQueue<Candidate> queue, int peer, long micros, int[] cursors) {
            long[] own = links[peer];
            while (cursors[peer] < own.length && parents[(int) own[cursors[peer]]] >= 0) {
                cursors[peer]++;
            }
            if (cursors[peer] < own.length) {
                long arrival = micros + HOP_MICROS + chunkMicros + (own[cursors[peer]] >> Integer.SIZE);
                queue.add(new Candidate(arrival, topology.rank(peer), peer));
            }
        }

        /** Lists each peer's children, the one with the slowest subtree first. */
        private void sortChildren() {
            for (int peer = 0; peer < peers; peer++) {
                starts[peer + 1] = starts[peer] + degrees[peer];
            }
            int[] listed = new int[peers];
            long[] depths = new long[peers];
            for (int i = size - 1; i > 0; i--) {
                int peer = order[i];
                for (int turn = 0; turn < degrees[peer]; turn++) {
                    depths[peer] =
                            Math.max(depths[peer], (turn + 1) * chunkMicros + depths[children[starts[peer] + turn]]);
                }
                depths[peer] += hops[peer];
                int first = starts[parents[peer]];
                int at = first + listed[parents[peer]]++;
                for (; at > first && depths[children[at - 1]] <= depths[peer]; at--) {
                    children[at] = children[at - 1];
                }
                children[at] = peer;
            }
        }

        /** Returns the sum of the mean and twice the 90th percentile of the times at which the last chunk arrives. */
        private long score() {
            long[] firsts = new long[peers];
            long[] lasts = new long[peers];
            long[] times = new long[size];
            long sum = 0;
            for (int i = 0; i < size; i++) {
                int peer = order[i];
                long lastRound = Math.max(lasts[peer], firsts[peer] + degrees[peer] * (copyMicros - chunkMicros));
                for (int turn = 0; turn < degrees[peer]; turn++) {
                    int child = children[starts[peer] + turn];
                    long hop = HOP_MICROS + (turn + 1) * chunkMicros + hops[child];
                    firsts[child] = firsts[peer] + hop;
                    lasts[child] = lastRound + hop;
                }
                times[i] = lasts[peer];
                sum += lasts[peer];
            }
            Arrays.sort(times);
            return sum / size + 2 * times[(9 * size - 1) / 10];
        }
    }
}
