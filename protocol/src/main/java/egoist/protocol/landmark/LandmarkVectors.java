package egoist.protocol.landmark;

import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Computes every peer's shortest distances to a few reference peers, called <em>landmarks</em>, for the policy
 * {@code BoundedBestResponse}. The computation works like a distance-vector protocol: in each round, a peer updates its
 * distances from those neighbours whose distances have changed. A distance takes 16 bits, so 64 landmarks need 128
 * bytes per peer.
 *
 * <p>One peer is also elected as the <em>root</em>, and this class computes every peer's distance to it, called the
 * peer's <em>height</em>. When peers replace links, {@code BoundedSearch} lets no peer lose its last neighbour of
 * smaller height. Every peer thus keeps a path to the root, and the overlay stays connected.
 *
 * <p>Several threads may share the work, so one thread may read a distance while another thread updates it. The result
 * is still deterministic, because distances only decrease, and the rounds continue until all are the true shortest
 * distances.
 */
public final class LandmarkVectors {
    /** The number of epochs after which other peers become the landmarks. */
    public static final int PERIOD = 10;

    /** The greatest distance that a vector can hold, as a multiple of the mean length of a direct link. */
    private static final int RANGE = 24;

    /** A height holds the distance to a root in its low bits, and the rank of that root above them. */
    private static final int DISTANCE_BITS = 39;

    private static final int SCALE_BITS = 20;

    /** The number of peers that read their neighbours' vectors together. */
    private static final int GROUP = 32;

    private static final int BATCH = 4 * GROUP;

    private final int peers;
    private final int landmarks;
    private final int words;
    private final long[] vectors;
    private final long[] heights;
    /** Two marks for each peer: 1 if its vector changed in the current round, and the same for the previous round. */
    private final byte[] changed;

    /** The index in {@link #changed} of the current round's marks; 0 and the number of peers in turn. */
    private int now;

    private int rounds;
    private long scale;

    /** Creates vectors for the given number of landmarks, which must not exceed the number of peers. */
    public LandmarkVectors(int peers, int landmarks) {
        this.peers = peers;
        this.landmarks = landmarks;
        this.words = Lanes.words(landmarks);
        this.vectors = new long[peers * words];
        this.heights = new long[peers];
        this.changed = new byte[2 * peers];
    }

    /**
     * Returns the members with the least hashes of id and period. A member that joins or leaves thus replaces at most
     * one landmark.
     *
     * @param member maps the numbers from 0 to {@code members - 1} to ids
     */
    public static int[] elect(int count, int members, IntUnaryOperator member, long period) {
        long salt = SplitMix64.mix(period);
        long[] least = new long[count];
        Arrays.fill(least, Long.MAX_VALUE);
        for (int i = 0; i < members; i++) {
            int id = member.applyAsInt(i);
            long key = SplitMix64.mix(salt + id) >>> 33 << 32 | id;
            if (key < least[count - 1]) {
                int at = -Arrays.binarySearch(least, key) - 1;
                System.arraycopy(least, at, least, at + 1, count - 1 - at);
                least[at] = key;
            }
        }
        return Arrays.stream(least).mapToInt(key -> (int) key).toArray();
    }

    public int landmarks() {
        return landmarks;
    }

    /** Returns the number of {@code long} values in a vector. */
    public int words() {
        return words;
    }

    /**
     * Computes all distances from scratch.
     *
     * @param elected the ids of the landmarks
     * @param meanLength the mean length of a direct link between two peers, which sets the unit of the distances
     */
    public void spread(LinkTable links, int[] elected, double meanLength, Workers workers) {
        start(elected, meanLength, workers);
        boolean falling = true;
        while (falling) {
            falling = round(links, workers);
        }
    }

    /** Resets the vectors to the state before the first round, in which only the landmarks know a distance. */
    public void start(int[] elected, double meanLength, Workers workers) {
        scale = Math.round((1 << SCALE_BITS) * (double) Lanes.FAR / (RANGE * Math.max(1, meanLength)));
        long[] unknown = new long[words];
        Arrays.fill(unknown, Lanes.all(Lanes.FAR));
        for (int padding = landmarks; padding < words * Lanes.PER_WORD; padding++) {
            Lanes.clear(unknown, 0, padding);
        }
        workers.run(part -> {
            int end = bound(part + 1, workers) * words;
            for (int at = bound(part, workers) * words; at < end; at += words) {
                System.arraycopy(unknown, 0, vectors, at, words);
            }
        });
        Arrays.fill(changed, (byte) 0);
        for (int landmark = 0; landmark < landmarks; landmark++) {
            Lanes.clear(vectors, elected[landmark] * words, landmark);
            changed[elected[landmark]] = 1;
            changed[peers + elected[landmark]] = 1;
        }
        rounds = 0;
    }

    /**
     * Computes all heights from scratch. A peer's height is its distance to the root. In a part of the overlay without
     * a path to the root, the peer whose id follows the root's most closely takes its place. So every peer but one in
     * each connected part has a lower neighbour.
     */
    public void rank(LinkTable links, int root, Workers workers) {
        Arrays.setAll(heights, peer -> (long) (peer < root ? peer - root + peers : peer - root) << DISTANCE_BITS);
        boolean falling = true;
        while (falling) {
            falling = sweep(workers, (from, until) -> pullHeights(links, from, until));
        }
    }

    /** Plays a round after {@link #start}, always with the same workers; returns whether any vector changed. */
    public boolean round(LinkTable links, Workers workers) {
        now = peers - now;
        rounds++;
        return sweep(workers, (from, until) -> {
            if (rounds > 1) {
                Arrays.fill(changed, now + from, now + until, (byte) 0);
            }
            return pullVectors(links, from, until);
        });
    }

    /** Lowers the values of a range of peers, and returns whether any of them fell. */
    private interface Sweep {
        boolean lowers(int from, int until);
    }

    private boolean sweep(Workers workers, Sweep sweep) {
        boolean[] fell = new boolean[workers.count()];
        workers.run(part -> fell[part] = sweep.lowers(bound(part, workers), bound(part + 1, workers)));
        return IntStream.range(0, fell.length).anyMatch(part -> fell[part]);
    }

    private int bound(int part, Workers workers) {
        return (int) ((long) peers * part / workers.count());
    }

    private boolean pullHeights(LinkTable links, int from, int until) {
        boolean fell = false;
        for (int peer = from; peer < until; peer++) {
            int row = links.row(peer);
            long least = heights[peer];
            for (int link = 0; link < links.size(row); link++) {
                long over = heights[links.neighbour(row, link)] + links.length(row, link) + 1 - least;
                least += over & (over >> (Long.SIZE - 1));
            }
            if (least < heights[peer]) {
                heights[peer] = least;
                fell = true;
            }
        }
        return fell;
    }

    /**
     * Collects the links over which a changed vector arrives, and processes them in batches. No branch depends on a
     * value that may miss the caches, so the processor can wait for many such values at once.
     */
    private boolean pullVectors(LinkTable links, int from, int until) {
        int[] receivers = new int[BATCH];
        int[] senders = new int[BATCH];
        int[] lengths = new int[BATCH];
        int before = peers - now;
        boolean fell = false;
        for (int group = from; group < until; group += GROUP) {
            int count = 0;
            for (int peer = group; peer < Math.min(until, group + GROUP); peer++) {
                int row = links.row(peer);
                for (int link = 0; link < links.size(row); link++) {
                    int neighbour = links.neighbour(row, link);
                    receivers[count] = peer;
                    senders[count] = neighbour;
                    lengths[count] = links.length(row, link);
                    // A change is read once: in the same round if this sweep has passed the neighbour, else in the
                    // next.
                    int passed = ((neighbour - group) & ~(neighbour - from)) >> (Integer.SIZE - 1);
                    count += changed[before + (passed & (now - before)) + neighbour];
                    if (count == BATCH) {
                        fell |= lower(receivers, senders, lengths, count);
                        count = 0;
                    }
                }
            }
            fell |= lower(receivers, senders, lengths, count);
        }
        return fell;
    }

    private boolean lower(int[] receivers, int[] senders, int[] lengths, int count) {
        long read = 0;
        for (int i = 0; i < count; i++) {
            read += prefetch(senders[i]);
        }
        long any = 0;
        for (int i = 0; i < count; i++) {
            long length = Lanes.all(units(lengths[i]));
            long fallen = 0;
            for (int line = 0; line < words; line += Lanes.LINE) {
                fallen |= lowerLine(vectors, receivers[i] * words + line, senders[i] * words + line, length);
            }
            changed[now + receivers[i]] |= (byte) Long.signum(fallen);
            any |= fallen;
        }
        senders[0] = (int) read; // Storing the sum keeps the compiler from removing the reads.
        return any != 0;
    }

    private static long lowerLine(long[] vectors, int mine, int theirs, long link) {
        long fallen = 0;
        for (int word = 0; word < Lanes.LINE; word++) {
            long excess = Lanes.excess(vectors[mine + word], vectors[theirs + word] + link);
            vectors[mine + word] -= excess;
            fallen |= excess;
        }
        return fallen;
    }

    /** Converts the length of a link to the unit of the vectors; at least 1, so that distances grow along a path. */
    public int units(int length) {
        return (int) Math.max(1, Math.min(Lanes.FAR, (length * scale + (1 << (SCALE_BITS - 1))) >>> SCALE_BITS));
    }

    /** Returns a peer's distance to a landmark in {@link #units}, or -1 if the landmark is out of range. */
    public int distance(int peer, int landmark) {
        int distance = Lanes.get(vectors, peer * words, landmark);
        return distance == Lanes.FAR ? -1 : distance;
    }

    /** Returns a peer's distances in the unit of the links' lengths, with {@code far} for a landmark that is out of range. */
    public long[] lengths(int peer, long far) {
        long[] lengths = new long[landmarks];
        for (int landmark = 0; landmark < landmarks; landmark++) {
            long distance = distance(peer, landmark);
            lengths[landmark] = distance < 0 ? far : Math.min(far, (distance << SCALE_BITS) / scale);
        }
        return lengths;
    }

    /** Reads one word from each cache line of a peer's vector, if it has the default size. */
    public long prefetch(int peer) {
        int at = peer * words;
        return vectors[at] + vectors[at + words / 2] + vectors[at + words - 1];
    }

    public void copy(int peer, long[] into, int at) {
        System.arraycopy(vectors, peer * words, into, at, words);
    }

    public long height(int peer) {
        return heights[peer];
    }
}
