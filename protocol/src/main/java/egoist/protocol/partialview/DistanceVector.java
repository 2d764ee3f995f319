package egoist.protocol.partialview;

import egoist.protocol.Timer;
import egoist.protocol.message.Message;
import egoist.protocol.message.ViewMessage.Distances;
import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Runs a distance-vector protocol that elects a few reference peers, called <em>landmarks</em>, and finds this peer's
 * distances to them. The policy {@code bounded-best-response} rates links by these distances. The landmarks are the
 * peers whose ids have the smallest hashes. A peer's <em>vector</em> is a sorted array of longs, each with a landmark's
 * hash in the upper bits and the distance in the lower bits.
 *
 * <p>The peers periodically compute their vectors from scratch, and then freeze them for use. Each such computation is
 * a <em>generation</em>. Within a generation, distances only decrease, so there is no counting to infinity. A landmark
 * that has left is simply missing from the next generation.
 *
 * <p>All peers must start a generation at about the same time. Each peer therefore keeps a clock just for scheduling
 * generations, and sets it forward whenever a neighbour reports a later time. On a real node, that clock starts at
 * 0 and every new neighbour reports its own, so a new overlay gets its first vectors as early as a simulated one.
 *
 * <p>With the default settings, a generation is built in these steps:
 *
 * <ul>
 *   <li>A peer proposes itself as a landmark if its hash is at most 1.5 times the largest hash among the previous
 *       landmarks.
 *   <li>Every peer keeps the 64 smallest hashes that it hears of, with its distance to each. It sends its neighbours
 *       the changed entries, at most every 750 ms, in four bytes each. It does not report that a distance has fallen
 *       by less than 15 %, except for its distance to the landmark with the smallest hash.
 *   <li>After 30 s, the peer freezes the vector and uses it for five minutes.
 * </ul>
 *
 * <p>Between generations, a peer corrects its vector from those of the peers that it probes as possible neighbours. A
 * peer that has just joined derives its vector in the same way.
 */
final class DistanceVector {
    static final int DISTANCE_BITS = 27;
    static final long MAX_DISTANCE = (1L << DISTANCE_BITS) - 1;

    private static final int HASH_BITS = 34;
    private static final long MAX_BUILD_MICROS = 30_000_000;
    /** The least length of a period, in periods of keep-alives. */
    private static final int MIN_KEEP_ALIVES = 12;

    /** Changes are collected for this share of the building time, so a generation spreads over at least as many links. */
    private static final int BATCHES = 40;
    /** A peer stands for election only if its hash is at most this multiple of the last winner's. */
    private static final double NOMINATION = 1.5;
    /** A generation is built in one of so many periods. Searches correct the vector in between. */
    private static final int PERIODS_PER_GENERATION = 5;
    /** The hashes, and so the landmarks, change after so many generations. Each change makes some peers swap links. */
    private static final int GENERATIONS_PER_ELECTION = 4;

    /** A peer does not report that a distance has fallen by less than this share. */
    private static final double MINOR_FALL = 0.15;

    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final int landmarks;
    private final long periodMicros;
    private final long buildMicros;
    private long offsetMicros;

    private long[] frozen = PartialPeerContext.NO_ENTRIES;
    private int frozenGeneration;
    /** The vector in use as brief replies carry it; null until one is needed. */
    private @Nullable PackedVector packed;
    /** The greatest entry with which this peer stands for election. */
    private long threshold = Long.MAX_VALUE;

    /** The entries being built. The lowest bit of each marks it as unsent. Empty between generations. */
    private long[] building = PartialPeerContext.NO_ENTRIES;

    private int size;
    private int generation;
    /** The time of the next start or freeze, on the clock for generations. */
    private long nextMicros;

    private boolean timerPending;

    DistanceVector(PartialPeerContext self, NeighbourLinks table, int landmarks) {
        this.self = self;
        this.table = table;
        this.landmarks = landmarks;
        // A short epoch alone does not shorten the building time, but a run whose periods are all shortened does.
        long least = Math.min(
                2 * MAX_BUILD_MICROS,
                MIN_KEEP_ALIVES * self.config.partnership().keepAliveMicros());
        this.periodMicros = Math.max(self.config.rewiring().epochMicros(), least);
        this.buildMicros = Math.min(periodMicros / 2, MAX_BUILD_MICROS);
        if (!self.environment.facts().countsFromStart()) {
            this.offsetMicros = -self.now();
            // The first generation would be empty, and would displace the vector that a newcomer has derived.
            this.nextMicros = periodMicros;
        }
    }

    static long hash(long entry) {
        return entry >>> DISTANCE_BITS;
    }

    static long height(long[] vector) {
        return vector.length == 0 ? NeighbourLinks.NO_HEIGHT : vector[0];
    }

    static boolean isRoot(long[] vector) {
        return vector.length > 0 && (vector[0] & MAX_DISTANCE) == 0;
    }

    int landmarks() {
        return landmarks;
    }

    /** Returns the vector in use for a peer whose landmarks have the given digest. */
    PackedVector packedFor(int digest) {
        if (packed == null) {
            packed = PackedVectors.pack(frozen, frozenGeneration);
        }
        return PackedVectors.addressed(packed, digest);
    }

    /** Returns the vector in use, which is never modified. */
    long[] frozen() {
        return frozen;
    }

    int frozenGeneration() {
        return frozenGeneration;
    }

    private long clock() {
        return self.now() + offsetMicros;
    }

    /** Starts or freezes a generation if that is due. It is called before every use, so neither needs a timer. */
    void advance() {
        long clock = clock();
        if (clock < nextMicros) {
            return;
        }
        if (building.length > 0) {
            freeze();
        }
        int current = (int) (clock / periodMicros) + 1;
        long end = (current - 1) * periodMicros + buildMicros;
        if (clock < end && buildsIn(current)) {
            start(current);
        }
        nextMicros = clock < end ? end : current * periodMicros;
    }

    /** The first generation of a run begins before there are links, so the rare ones are counted from the second. */
    private static boolean buildsIn(int current) {
        return current == 1 || current % PERIODS_PER_GENERATION == 2;
    }

    private void start(int current) {
        generation = current;
        building = new long[landmarks];
        size = 0;
        long salt = SplitMix64.mix(current / (GENERATIONS_PER_ELECTION * PERIODS_PER_GENERATION));
        long hash = SplitMix64.mix(salt + self.config.ring().place(self.id) + 1) >>> (Long.SIZE - HASH_BITS);
        long own = PackedVectors.rounded(hash << DISTANCE_BITS);
        // A peer without links has yet to learn the threshold. It would flood a hopeless entry.
        if (own <= threshold && table.size() > 0) {
            building[size++] = own << 1 | 1;
            scheduleFlush();
        }
    }

    private void freeze() {
        long[] vector = new long[size];
        for (int i = 0; i < size; i++) {
            vector[i] = building[i] >>> 1;
        }
        building = PartialPeerContext.NO_ENTRIES;
        size = 0;
        table.freezeHeights();
        use(vector, generation);
    }

    /** Puts a vector into use until the next generation is frozen. */
    void use(long[] vector, int ofGeneration) {
        frozen = vector;
        packed = null;
        frozenGeneration = ofGeneration;
        threshold = vector.length < landmarks ? Long.MAX_VALUE : (long) (NOMINATION * vector[landmarks - 1]);
    }

    /** Takes newer distances to the same landmarks. The height stays, because the neighbours rely on it. */
    void correct(long[] vector) {
        if (vector.length > 0 && vector.length == frozen.length && hash(vector[0]) == hash(frozen[0])) {
            vector[0] = frozen[0];
            use(vector, frozenGeneration);
        }
    }

    /** Returns whether a decision can start. If a freeze fell into it, it would mix two generations. */
    boolean isSteady() {
        long sinceFreeze = clock() % periodMicros - buildMicros;
        long margin = buildMicros / 30;
        return sinceFreeze < -5 * margin || sinceFreeze >= margin;
    }

    void onDistances(int from, long sent, long[] entries) {
        int row = table.find(from);
        if (!table.has(row, NeighbourLinks.CARRYING) || table.cost(row) < 0) {
            return;
        }
        offsetMicros += Math.max(0, sent - clock());
        advance();
        if (building.length > 0 && sent >= nextMicros - buildMicros) {
            table.lowerNextHeight(row, height(entries));
            merge(entries, Math.max(1, table.cost(row)));
        }
    }

    private void merge(long[] entries, int length) {
        long[] mine = building;
        boolean changed = false;
        int at = 0;
        for (long theirs : entries) {
            long distance = Math.min(MAX_DISTANCE, (theirs & MAX_DISTANCE) + length);
            long entry = (theirs & ~MAX_DISTANCE) | PackedVectors.rounded(distance);
            long first = (entry & ~MAX_DISTANCE) << 1;
            while (at < size && mine[at] < first) {
                at++;
            }
            if (at == mine.length) {
                break;
            }
            if (at == size || hash(mine[at] >>> 1) != hash(entry)) {
                size = Math.min(size + 1, mine.length);
                System.arraycopy(mine, at, mine, at + 1, size - 1 - at);
            } else if (mine[at] >>> 1 <= entry) {
                continue;
            } else if (isMinor(at, entry)) {
                mine[at] = entry << 1 | (mine[at] & 1);
                continue;
            }
            mine[at] = entry << 1 | 1;
            changed = true;
        }
        if (changed) {
            scheduleFlush();
        }
    }

    /** Returns whether a distance falls too little to be reported. That to the root is a height, and must be exact. */
    private boolean isMinor(int at, long entry) {
        return at > 0 && (building[at] >>> 1) - entry < MINOR_FALL * (entry & MAX_DISTANCE);
    }

    private void scheduleFlush() {
        if (!timerPending) {
            timerPending = true;
            self.environment.wake(Timer.FLOOD, buildMicros / BATCHES);
        }
    }

    /** Sends the entries that have changed to all neighbours. Called by the FLOOD timer. */
    void flush() {
        advance();
        timerPending = false;
        int count = 0;
        for (int i = 0; i < size; i++) {
            count += (int) (building[i] & 1);
        }
        if (count == 0) {
            return;
        }
        long[] changes = new long[count];
        for (int i = 0, at = 0; at < count; i++) {
            changes[at] = building[i] >>> 1;
            at += (int) (building[i] & 1);
            building[i] &= ~1L;
        }
        Message message = new Distances(clock(), changes);
        for (int peer : table.carrying()) {
            self.send(peer, message);
        }
    }

    /** Sends a new neighbour what has been built so far. */
    void greet(int peer) {
        advance();
        if (size > 0 || !self.environment.facts().countsFromStart()) {
            long[] entries = new long[size];
            Arrays.setAll(entries, i -> building[i] >>> 1);
            self.send(peer, new Distances(clock(), entries));
        }
    }

    /** Returns whether this peer has lost its path down to the root. The lowest peer of a part that is cut off has. */
    boolean isStranded() {
        return frozen.length > 0 && !isRoot(frozen) && !descendsWithout(self.id);
    }

    /** Returns whether this peer has a link to a lower peer other than {@code excluded}. */
    boolean descendsWithout(int excluded) {
        for (int row = 0; row < table.size(); row++) {
            boolean lower = frozen.length == 0 || table.height(row) < frozen[0];
            if (lower && table.peer(row) != excluded && table.has(row, NeighbourLinks.CARRYING)) {
                return true;
            }
        }
        return false;
    }

    /** See {@link PartialPeer#prefetch}. */
    long prefetch(int depth) {
        return depth == 0 ? landmarks + nextMicros : depth == 1 ? Prefetch.of(building) : 0;
    }

    /** Prefetches the memory that the reply to a brief survey will need. */
    long prefetchPacked(int depth) {
        return depth == 0 || packed == null ? nextMicros : depth == 1 ? packed.digest() : packed.steps().length;
    }
}
