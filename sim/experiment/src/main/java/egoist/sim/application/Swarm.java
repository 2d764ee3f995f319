package egoist.sim.application;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.BitSet;
import java.util.PriorityQueue;

/**
 * Simulates a BitTorrent-like exchange in which every peer distributes one file to all other peers (n-way broadcast,
 * INFOCOM 2008). The files are equally large and divided into chunks. A link carries one chunk at a time, at the link's
 * bandwidth. An idle link sends the rarest chunk that the receiver neither has nor is already receiving. Chunks in
 * transit count towards a chunk's number of copies, and a fixed random order breaks ties.
 *
 * <p>The model omits signalling, the start-up of transfers, and bottlenecks that several links share. A chunk in
 * transit is never requested over a second link, however slow the first link is.
 */
final class Swarm {
    private static final long SHUFFLE_SEED = 2008;

    private final Overlay links;
    private final BitSet silent;
    private final double chunkKbit;
    /** For each chunk, the peer whose file it belongs to. Chunks are numbered in random order. */
    private final int[] files;
    /** For each chunk, the number of peers that have it or are receiving it. */
    private final int[] copies;

    /** For each peer, the chunks that it offers to its neighbours. */
    private final BitSet[] held;

    private final BitSet[] needed;
    private final int[][] missing;
    private final double[][] finishedSeconds;
    private final BitSet busy = new BitSet();
    private final PriorityQueue<Arrival> arrivals = new PriorityQueue<>();

    /** The delivery of a chunk over a link. Simultaneous deliveries are ordered by link index. */
    private record Arrival(double seconds, int link, int chunk) implements Comparable<Arrival> {
        @Override
        public int compareTo(Arrival other) {
            int byTime = Double.compare(seconds, other.seconds);
            return byTime != 0 ? byTime : Integer.compare(link, other.link);
        }
    }

    private Swarm(Overlay links, int chunks, double fileKbit, BitSet silent) {
        int peers = links.peers();
        this.links = links.withStride();
        this.silent = silent;
        this.chunkKbit = fileKbit / chunks;
        this.files = shuffled(peers, chunks);
        this.copies = new int[files.length];
        this.held = new BitSet[peers];
        this.needed = new BitSet[peers];
        this.missing = new int[peers][peers];
        this.finishedSeconds = new double[peers][peers];
        Arrays.fill(copies, 1);
        for (int peer = 0; peer < peers; peer++) {
            held[peer] = new BitSet(files.length);
            for (int chunk = 0; chunk < files.length; chunk++) {
                held[peer].set(chunk, files[chunk] == peer);
            }
            needed[peer] = (BitSet) held[peer].clone();
            needed[peer].flip(0, files.length);
            Arrays.fill(missing[peer], chunks);
            Arrays.fill(finishedSeconds[peer], Double.POSITIVE_INFINITY);
            finishedSeconds[peer][peer] = 0;
        }
    }

    /**
     * Returns the time in seconds at which each peer (row) has each other peer's whole file (column); infinite if it
     * never does.
     *
     * @param links the overlay with bandwidths in kbit/s; a link with zero bandwidth carries nothing
     * @param chunks number of chunks per file, at least 1
     * @param silent the peers that send only the chunks of their own file
     */
    static double[][] finishedSeconds(Overlay links, int chunks, double fileKbit, BitSet silent) {
        Swarm swarm = new Swarm(links, chunks, fileKbit, silent);
        swarm.run();
        return swarm.finishedSeconds;
    }

    private static int[] shuffled(int peers, int chunks) {
        int[] files = new int[peers * chunks];
        for (int i = 0; i < files.length; i++) {
            files[i] = i / chunks;
        }
        SplitMix64 random = new SplitMix64(SHUFFLE_SEED);
        for (int i = files.length - 1; i > 0; i--) {
            int j = random.nextInt(i + 1);
            int drawn = files[j];
            files[j] = files[i];
            files[i] = drawn;
        }
        return files;
    }

    private void run() {
        for (int peer = 0; peer < links.peers(); peer++) {
            startIdleLinksOf(peer, 0);
        }
        for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
            int to = links.targets()[next.link];
            int file = files[next.chunk];
            held[to].set(next.chunk, !silent.get(to));
            if (--missing[to][file] == 0) {
                finishedSeconds[to][file] = next.seconds;
            }
            busy.clear(next.link);
            start(next.link, next.seconds);
            startIdleLinksOf(to, next.seconds);
        }
    }

    private void startIdleLinksOf(int peer, double seconds) {
        int first = peer * links.stride();
        for (int link = first; link < first + links.degree(peer); link++) {
            if (!busy.get(link)) {
                start(link, seconds);
            }
        }
    }

    /** Starts sending the rarest chunk that the receiver needs over a free link, if there is such a chunk. */
    private void start(int link, double seconds) {
        int kbps = links.costs()[link];
        int to = links.targets()[link];
        int rarest = kbps > 0 ? rarest(held[link / links.stride()], needed[to]) : -1;
        if (rarest >= 0) {
            copies[rarest]++;
            needed[to].clear(rarest);
            busy.set(link);
            arrivals.add(new Arrival(seconds + chunkKbit / kbps, link, rarest));
        }
    }

    private int rarest(BitSet offered, BitSet neededHere) {
        BitSet useful = (BitSet) offered.clone();
        useful.and(neededHere);
        int rarest = -1;
        for (int chunk = useful.nextSetBit(0); chunk >= 0; chunk = useful.nextSetBit(chunk + 1)) {
            if (rarest < 0 || copies[chunk] < copies[rarest]) {
                rarest = chunk;
            }
        }
        return rarest;
    }
}
