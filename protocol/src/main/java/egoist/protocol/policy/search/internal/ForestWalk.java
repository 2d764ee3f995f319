package egoist.protocol.policy.search.internal;

import java.util.Arrays;

/**
 * A faster form of the walk (the path search from one candidate) in {@link CandidateSearch}. It processes whole
 * subtrees of a {@link PathForest}. Along a forest link, the walk's <em>lead</em>, the amount by which its path is
 * shorter than the path to beat, does not change, and about nine in ten peers are reached along such links. The walk
 * can therefore assign one lead to a whole subtree in a sequential scan. It takes subtrees from a bucket queue,
 * largest lead first, so that few are scanned twice.
 */
final class ForestWalk {
    private static final int BUCKET_BITS = 6;

    private final PathForest forest = new PathForest();
    /**
     * For each preorder position in the forest, the largest lead found, that is, the amount by which the candidate's
     * path beats the current one. A position's lead is at least that of its parent. All entries are zero between
     * searches.
     */
    private int[] leads = {};
    /**
     * The queue of subtrees to scan. Each entry has the lead (the candidate's advantage over the current path) in the
     * upper 32 bits and the position of the subtree's root in the lower.
     */
    private long[] queue = new long[2];

    private int tail;
    /**
     * The buckets as linked lists: the last queue entry of each bucket, and each entry's predecessor; 0 ends a list.
     */
    private final int[] lastInBucket = new int[1 << BUCKET_BITS];

    private int[] previous = new int[2];
    /**
     * Number of bits by which a lead (the candidate's advantage over the current path) is shifted right to give the
     * index of its queue bucket.
     */
    private int bucketShift;
    /** The forest positions of the peers for which the candidate's path beats the current one. */
    private int[] reached = {};

    private int count;

    /**
     * Arranges the deciding peer's current paths as the forest that later searches from candidates use. The arguments
     * are those of {@link PathForest#read}.
     */
    void start(ResidualGraph graph, int[] cutoff, int[] least) {
        forest.read(graph, cutoff, least);
        if (leads.length <= graph.peers) {
            leads = new int[graph.peers + 1];
            reached = new int[graph.peers + 1];
        }
    }

    /**
     * Stores in {@code found} the improving paths through the candidate {@code start}. The direct link to
     * {@code start} beats the current path to it by {@code startLead}.
     */
    void walk(int start, int startLead, FoundPaths found) {
        bucketShift = Math.max(0, Integer.SIZE - BUCKET_BITS - Integer.numberOfLeadingZeros(startLead));
        count = 0;
        queue[1] = ((long) startLead << 32) | forest.positionOf[start];
        tail = 2;
        long buckets = bucket(1);
        while (buckets != 0) {
            int bucket = Long.SIZE - 1 - Long.numberOfLeadingZeros(buckets);
            int bucketed = tail;
            for (int at = lastInBucket[bucket]; at > 0; at = previous[at]) {
                if ((int) (queue[at] >> 32) > leads[(int) queue[at]]) {
                    scanSubtree((int) queue[at], (int) (queue[at] >> 32));
                }
            }
            lastInBucket[bucket] = 0;
            buckets = (buckets ^ (1L << bucket)) | bucket(bucketed);
        }
        list(found);
    }

    /**
     * Inserts the queue entries from index {@code from} onwards into the linked lists of their priority buckets.
     * Returns a bit mask of the buckets that received an entry.
     */
    private long bucket(int from) {
        long buckets = 0;
        for (int at = from; at < tail; at++) {
            int bucket = (int) (queue[at] >> 32) >> bucketShift;
            previous[at] = lastInBucket[bucket];
            lastInBucket[bucket] = at;
            buckets |= 1L << bucket;
        }
        return buckets;
    }

    /**
     * Raises the lead (the candidate's advantage over the current path) of every peer in a subtree to at least
     * {@code lead}. Skips nested subtrees whose lead is already that large.
     */
    private void scanSubtree(int root, int lead) {
        int[] known = leads;
        int[] positions = reached;
        int found = count;
        int end = forest.end[root];
        int position = root;
        while (position < end) {
            int from = position;
            for (int before = known[position]; ((position - end) & (before - lead)) < 0; before = known[++position]) {
                known[position] = lead;
                positions[found] = position;
                found += (before - 1) >>> 31;
            }
            follow(forest.firstLink[from], forest.firstLink[position], lead);
            position = position < end ? forest.end[position] : end;
        }
        count = found;
    }

    /**
     * Follows the links outside the forest, from index {@code from} to {@code to}, and queues each target for which
     * the link increases the candidate's advantage over the current path.
     */
    private void follow(int from, int to, int lead) {
        if (tail + to - from > queue.length) {
            queue = Arrays.copyOf(queue, 2 * (tail + to - from));
            previous = Arrays.copyOf(previous, queue.length);
        }
        long[] links = forest.links;
        long[] waiting = queue;
        int[] known = leads;
        int end = tail;
        for (int link = from; link < to; link++) {
            int there = (int) links[link];
            int left = lead - (int) (links[link] >> 32);
            waiting[end] = ((long) left << 32) | there;
            end += (known[there] - left) >>> 31;
        }
        tail = end;
    }

    private void list(FoundPaths found) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            int position = reached[i];
            long lead = leads[position];
            leads[position] = 0;
            found.paths[i] = forest.paths[position] - (lead << 32);
            sum += lead;
        }
        found.count = count;
        found.lead = sum;
    }
}
