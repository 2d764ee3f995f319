package egoist.protocol.policy;

import java.util.Arrays;

/**
 * The two best links of self for every target, with their path lengths (step 1 of {@link SwapEngine}). It is a label-correcting
 * search in which every peer keeps its best path and the best one that begins with another link.
 *
 * <p>A label is {@code length << bits | slot}: the length of a path and the slot of the link it begins with. Extending a path
 * keeps the slot, and comparing labels compares lengths. Labels spread in bands of length, the shortest first, so that
 * few spread that a better one replaces later. The two best are selected by minima and masks
 * without branches, because processors could not predict them.
 */
final class LinkLabels {
    private static final int NO_LABEL = Integer.MAX_VALUE;
    private static final int BANDS = Long.SIZE;
    /** So many peers' links tell how wide a band is. */
    private static final int SAMPLE = 16;

    private ResidualGraph graph = new ResidualGraph();
    private int bits;
    private int noSlot;
    /** Number of bits for a length. */
    private int room;

    private boolean overflowed;
    private int[] best = {};
    private int[] other = {};
    /** Labels to spread: label in the upper half, peer in the lower. */
    private long[] queue = {};

    private int tail;
    /** For each band its last label in the queue, and for each label the one before it in its band; -1 for none. */
    private final int[] lastOfBand = new int[BANDS];

    private int[] previous = {};
    /** A label shifted by so many bits is its band. */
    private int bandShift;
    /** The labels of one band that are still among the two best. */
    private long[] due = {};

    private int[] bereft = {};
    /** Links into peers that lost a label: source in the upper half, number of the link in the lower. */
    private long[] bereftLinks = {};

    /**
     * Starts without links.
     *
     * @param slots number of slots for links
     */
    void start(ResidualGraph residual, int slots) {
        graph = residual;
        int peers = graph.peers;
        bits = Math.max(2, 32 - Integer.numberOfLeadingZeros(slots));
        noSlot = (1 << bits) - 1;
        if (best.length < peers) {
            best = new int[peers];
            other = new int[peers];
            bereft = new int[peers];
        }
        Arrays.fill(best, 0, peers, NO_LABEL);
        Arrays.fill(other, 0, peers, NO_LABEL);
        best[graph.self] = -1;
        other[graph.self] = -1;
        room = (graph.additive ? 30 : 31) - bits;
        overflowed = room < 1;
        bandShift = Math.min(Integer.SIZE - 1, bits + bandBits());
    }

    /** A band is an eighth to a quarter as wide as a link is long. */
    private int bandBits() {
        long sum = 0;
        int count = 0;
        for (int peer = 0; peer < Math.min(SAMPLE, graph.peers); peer++) {
            for (int i = 0; i < graph.degrees[peer]; i++, count++) {
                sum += graph.length(graph.costs[peer * graph.stride + i]);
            }
        }
        return Long.SIZE - Long.numberOfLeadingZeros(sum / Math.max(1, count) / 8);
    }

    /** Whether a length did not fit the labels for this number of slots. Then all results are invalid. */
    boolean overflowed() {
        return overflowed;
    }

    /** Length of the best path to {@code peer}, or far. */
    int nearest(int peer) {
        return best[peer] == NO_LABEL ? graph.far : best[peer] >> bits;
    }

    /** Length of the best path to {@code peer} that begins with another link than the nearest, or far. */
    int second(int peer) {
        return other[peer] == NO_LABEL ? graph.far : other[peer] >> bits;
    }

    /** Slot of the first link of the best path to {@code peer}; undefined if there is no path. */
    int slot(int peer) {
        return best[peer] & noSlot;
    }

    /** Puts links into all the given slots at once. */
    void addAll(int[] peerOfSlot, int slots) {
        tail = 0;
        for (int slot = 0; slot < slots; slot++) {
            if (peerOfSlot[slot] >= 0) {
                relaxDirect(peerOfSlot[slot], slot);
            }
        }
        spread();
    }

    /** Puts a link into an empty slot. */
    void add(int slot, int peer) {
        tail = 0;
        relaxDirect(peer, slot);
        spread();
    }

    /**
     * Replaces the link in a slot by another, or by none.
     *
     * @param peerOfSlot the links after the change; negative for an empty slot
     */
    void replace(int slot, int[] peerOfSlot, int slots) {
        tail = 0;
        bereave(slot);
        for (int link = 0; link < slots; link++) {
            if (peerOfSlot[link] >= 0) {
                relaxDirect(peerOfSlot[link], link);
            }
        }
        relaxBereft();
        spread();
    }

    private void relaxDirect(int peer, int slot) {
        int length = graph.direct[peer];
        if (overflowed || length >>> room != 0) {
            overflowed = true;
        } else {
            relax(peer, (length << bits) | slot);
        }
    }

    /** Removes all labels of a slot, and records the peers that lost one. */
    private void bereave(int slot) {
        for (int peer = 0; peer < graph.peers; peer++) {
            int first = best[peer];
            int second = other[peer];
            boolean lostFirst = (first & noSlot) == slot;
            boolean lost = lostFirst || (second & noSlot) == slot;
            best[peer] = lostFirst ? second : first;
            other[peer] = lost ? NO_LABEL : second;
            bereft[peer] = lost ? 1 : 0;
        }
    }

    /** Offers each peer that lost a label those of all peers that link to it. */
    private void relaxBereft() {
        int[] targets = graph.targets;
        int count = 0;
        if (bereftLinks.length < graph.peers * graph.stride) {
            bereftLinks = new long[graph.peers * graph.stride];
        }
        long[] links = bereftLinks;
        for (int peer = 0; peer < graph.peers; peer++) {
            int link = peer * graph.stride;
            for (int end = link + graph.degrees[peer]; link < end; link++) {
                links[count] = ((long) peer << 32) | link;
                count += bereft[targets[link]];
            }
        }
        for (int i = 0; i < count; i++) {
            int peer = (int) (links[i] >>> 32);
            int link = (int) links[i];
            int length = graph.costs[link] ^ graph.flip;
            if (peer != graph.self && best[peer] != NO_LABEL) {
                relax(targets[link], extend(best[peer], length));
                if (other[peer] != NO_LABEL) {
                    relax(targets[link], extend(other[peer], length));
                }
            }
        }
    }

    private int extend(int label, int length) {
        return graph.additive ? label + (length << bits) : Math.max(label, (length << bits) | (label & noSlot));
    }

    private void relax(int peer, int label) {
        makeRoom(1);
        int first = best[peer];
        int second = other[peer];
        int newFirst = Math.min(first, label);
        int newSecond = Math.min(second, loser(first, label, noSlot));
        best[peer] = newFirst;
        other[peer] = newSecond;
        queue[tail] = ((long) label << 32) | peer;
        tail += ((newFirst - first) | (newSecond - second)) >>> 31;
    }

    /** The worse of two labels, or none if both have the same slot. */
    private static int loser(int first, int label, int slotMask) {
        int sameSlot = (((first ^ label) & slotMask) - 1) >> 31;
        return Math.max(first, label) | (sameSlot & NO_LABEL);
    }

    private void makeRoom(int more) {
        if (tail + more > queue.length) {
            queue = Arrays.copyOf(queue, 2 * (tail + more) + graph.peers);
            previous = Arrays.copyOf(previous, queue.length);
            due = Arrays.copyOf(due, queue.length);
        }
    }

    private void spread() {
        Arrays.fill(lastOfBand, -1);
        long bands = band(0);
        while (bands != 0 && !overflowed) {
            int banded = tail;
            follow(take(Long.numberOfTrailingZeros(bands)));
            bands = (bands & (bands - 1)) | band(banded);
        }
    }

    /** Puts the labels from that place of the queue on into their bands, and returns a bit for each of these. */
    private long band(int from) {
        long bands = 0;
        for (int at = from; at < tail; at++) {
            int band = Math.min(BANDS - 1, (int) (queue[at] >>> 32 >>> bandShift));
            previous[at] = lastOfBand[band];
            lastOfBand[band] = at;
            bands |= 1L << band;
        }
        return bands;
    }

    /** Empties a band into {@link #due}, and returns the number of labels there. */
    private int take(int band) {
        int count = 0;
        for (int at = lastOfBand[band]; at >= 0; at = previous[at]) {
            long entry = queue[at];
            due[count] = entry;
            int label = (int) (entry >>> 32);
            count += (((best[(int) entry] ^ label) - 1) | ((other[(int) entry] ^ label) - 1)) >>> 31;
        }
        lastOfBand[band] = -1;
        return count;
    }

    private void follow(int count) {
        int[] targets = graph.targets;
        int[] costs = graph.costs;
        int[] firsts = best;
        int[] seconds = other;
        int stride = graph.stride;
        int flip = graph.flip;
        int shift = bits;
        int mask = noSlot;
        boolean additive = graph.additive;
        int end = tail;
        for (int head = count - 1; head >= 0; head--) {
            int peer = (int) due[head];
            int label = (int) (due[head] >>> 32);
            if (end + stride > queue.length) {
                tail = end;
                makeRoom(stride);
            }
            long[] waiting = queue;
            int met = label >>> shift;
            int link = peer * stride;
            for (int stop = link + graph.degrees[peer]; link < stop; link++) {
                int target = targets[link];
                int length = costs[link] ^ flip;
                met |= length;
                int longer = additive ? label + (length << shift) : Math.max(label, (length << shift) | (label & mask));
                int first = firsts[target];
                int second = seconds[target];
                int newFirst = Math.min(first, longer);
                int newSecond = Math.min(second, loser(first, longer, mask));
                firsts[target] = newFirst;
                seconds[target] = newSecond;
                waiting[end] = ((long) longer << 32) | target;
                end += ((newFirst - first) | (newSecond - second)) >>> 31;
            }
            if (met >>> room != 0) {
                overflowed = true;
                return;
            }
        }
        tail = end;
    }
}
