package egoist.protocol.policy;

import java.util.Arrays;

/**
 * The walk of {@link CandidateSearch} by whole subtrees of a {@link PathForest}. A walk keeps its lead on the links of the forest, and
 * reaches nine peers in ten by them. So it enters subtrees, and reads their peers and links in a row. It enters them in bands of
 * leads, the greatest first, so that few are entered twice.
 */
final class ForestWalk {
    private static final int BAND_BITS = 6;

    private final PathForest forest = new PathForest();
    /** The greatest lead found for each place, which is no less than that of its parent; 0 between walks. */
    private int[] leads = {};
    /** Places to enter: the lead in the upper half, the place in the lower. */
    private long[] queue = new long[2];

    private int tail;
    /** For each band of leads its last entry of the queue, and for each entry the one before it in its band; 0 for none. */
    private final int[] lastOfBand = new int[1 << BAND_BITS];

    private int[] previous = new int[2];
    /** A lead shifted by so many bits is its band. */
    private int bandShift;
    /** The places with a lead. */
    private int[] reached = {};

    private int count;

    /** Prepares walks, with the arguments of {@link PathForest#read}. */
    void start(ResidualGraph graph, int[] bar, int[] least) {
        forest.read(graph, bar, least);
        if (leads.length <= graph.peers) {
            leads = new int[graph.peers + 1];
            reached = new int[graph.peers + 1];
        }
    }

    /** Finds the paths over a peer at which a walk has that lead. */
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

    /** Puts the queue from there on into bands, and returns a bit for each of these. */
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

    /** Gives a lead to the places of a subtree that have less, range by range. */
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

    /** Queues the far ends of those links that bring them a greater lead. */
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
