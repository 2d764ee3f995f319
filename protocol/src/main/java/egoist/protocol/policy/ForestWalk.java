package egoist.protocol.policy;

import java.util.Arrays;

/**
 * A faster form of the walk in {@link CandidateSearch} that processes whole subtrees of a {@link PathForest}. Along a
 * forest link, the walk's lead over the path to beat does not change, and about nine in ten peers are reached along
 * such links. The walk can therefore assign one lead to a whole subtree in a sequential scan. It takes subtrees from a
 * bucket queue, largest lead first, so that few are scanned twice.
 */
final class ForestWalk {
    private static final int BAND_BITS = 6;

    private final PathForest forest = new PathForest();
    /**
     * The largest lead found at each preorder position, which is at least that of its parent. All zero between walks.
     */
    private int[] leads = {};
    /** The subtrees to scan: the lead in the upper 32 bits, the root's position in the lower. */
    private long[] queue = new long[2];

    private int tail;
    /**
     * The buckets as linked lists: the last queue entry of each bucket, and each entry's predecessor; 0 ends a list.
     */
    private final int[] lastOfBand = new int[1 << BAND_BITS];

    private int[] previous = new int[2];
    /** A lead shifted right by this many bits is its bucket. */
    private int bandShift;
    /** The positions that have a positive lead. */
    private int[] reached = {};

    private int count;

    /** Builds the forest. The arguments are those of {@link PathForest#read}. */
    void start(ResidualGraph graph, int[] bar, int[] least) {
        forest.read(graph, bar, least);
        if (leads.length <= graph.peers) {
            leads = new int[graph.peers + 1];
            reached = new int[graph.peers + 1];
        }
    }

    /** Stores in {@code found} the improving paths through {@code start}, where the lead is {@code startLead}. */
    void walk(int start, int startLead, FoundPaths found) {
        bandShift = Math.max(0, Integer.SIZE - BAND_BITS - Integer.numberOfLeadingZeros(startLead));
        count = 0;
        queue[1] = ((long) startLead << 32) | forest.placeOf[start];
        tail = 2;
        long bands = band(1);
        while (bands != 0) {
            int band = Long.SIZE - 1 - Long.numberOfLeadingZeros(bands);
            int banded = tail;
            for (int at = lastOfBand[band]; at > 0; at = previous[at]) {
                if ((int) (queue[at] >> 32) > leads[(int) queue[at]]) {
                    enter((int) queue[at], (int) (queue[at] >> 32));
                }
            }
            lastOfBand[band] = 0;
            bands = (bands ^ (1L << band)) | band(banded);
        }
        list(found);
    }

    /** Links the queue entries from index {@code from} into their buckets, and returns a bit mask of those buckets. */
    private long band(int from) {
        long bands = 0;
        for (int at = from; at < tail; at++) {
            int band = (int) (queue[at] >> 32) >> bandShift;
            previous[at] = lastOfBand[band];
            lastOfBand[band] = at;
            bands |= 1L << band;
        }
        return bands;
    }

    /** Raises the leads in a subtree to at least {@code lead}, skipping nested subtrees that already have as much. */
    private void enter(int root, int lead) {
        int[] known = leads;
        int[] places = reached;
        int found = count;
        int end = forest.end[root];
        int place = root;
        while (place < end) {
            int from = place;
            for (int before = known[place]; ((place - end) & (before - lead)) < 0; before = known[++place]) {
                known[place] = lead;
                places[found] = place;
                found += (before - 1) >>> 31;
            }
            follow(forest.firstLink[from], forest.firstLink[place], lead);
            place = place < end ? forest.end[place] : end;
        }
        count = found;
    }

    /**
     * Queues the targets of those non-forest links, from index {@code from} to {@code to}, that improve their target's
     * lead.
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
            int place = reached[i];
            long lead = leads[place];
            leads[place] = 0;
            found.paths[i] = forest.paths[place] - (lead << 32);
            sum += lead;
        }
        found.count = count;
        found.lead = sum;
    }
}
