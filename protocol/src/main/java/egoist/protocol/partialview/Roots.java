package egoist.protocol.partialview;

import egoist.protocol.random.SplitMix64;

/**
 * Detects that the overlay is partitioned, although no peer knows all links. Each peer keeps track of two peers, called
 * its <em>roots</em>, which it learns from its neighbours' keep-alives. Both are chosen by a hash of the peer id. The
 * first root has the smallest hash among the peers that can reach this peer. The second root has the smallest hash
 * among the peers that this peer can reach.
 *
 * <p>All peers have the same roots if and only if the overlay is strongly connected. Each peer periodically gossips
 * with a random other peer, and the two then compare their roots. Roots that have changed recently are not compared. If
 * the roots differ, the order of their hashes decides which of the two peers should open a link to the other.
 *
 * <p>Each root is sent together with the time since the root itself last confirmed that it is alive. A root that has
 * left or is cut off therefore expires at all peers at about the same time, even if their clocks differ.
 *
 * <p>With the default settings, a root expires two minutes after it was last known to be alive.
 */
final class Roots {
    private static final int AGE_BITS = 8;
    private static final int MAX_AGE = (1 << AGE_BITS) - 1;
    /** Ages are sent in this fraction of the period of keep-alives. */
    private static final int STEPS_PER_PERIOD = 8;
    /** A root advances one link in half a period on average, so this allows for paths of about 45 links. */
    private static final int EXPIRY_PERIODS = 24;

    private static final int STABLE_PERIODS = 12;
    /** The hash of a peer that cannot be a root, because no link can be opened to it. */
    private static final int NONE = (1 << (Integer.SIZE - AGE_BITS)) - 1;

    private final int own;
    private final long stepMicros;
    private int upstream;
    private int downstream;
    private long upstreamMicros;
    private long downstreamMicros;
    private long changedMicros;

    Roots(PartialPeerContext self) {
        this.own = self.listed ? hash(self.config.ring().place(self.id)) : NONE;
        this.stepMicros = Math.max(1, self.config.partnership().keepAliveMicros() / STEPS_PER_PERIOD);
        this.upstream = own;
        this.downstream = own;
        this.changedMicros = self.now();
    }

    /** Returns the leading 24 bits of a float, which keep the least hashes apart however many peers there are. */
    static int hash(long peer) {
        return Float.floatToIntBits((SplitMix64.mix(peer + 1L) >>> 1) + 1f) >>> (AGE_BITS - 1);
    }

    /** Forgets the roots that have not been confirmed for long, and returns the value for keep-alives. */
    long tick(long now) {
        if (upstream == own || age(upstreamMicros, now) > EXPIRY_PERIODS * STEPS_PER_PERIOD) {
            setUpstream(own, now, now);
        }
        if (downstream == own || age(downstreamMicros, now) > EXPIRY_PERIODS * STEPS_PER_PERIOD) {
            setDownstream(own, now, now);
        }
        return pack(upstream, age(upstreamMicros, now), downstream, age(downstreamMicros, now));
    }

    /** Rounds up, so that a root that circles among peers ages at least as fast as time passes. */
    private long age(long confirmedMicros, long now) {
        return (now - confirmedMicros) / stepMicros + 1;
    }

    private static long pack(int upstream, long upstreamAge, int downstream, long downstreamAge) {
        return ((long) upstream << AGE_BITS | upstreamAge) << Integer.SIZE
                | (long) downstream << AGE_BITS
                | downstreamAge;
    }

    private static int upstream(long packed) {
        return (int) (packed >>> (Integer.SIZE + AGE_BITS));
    }

    private static int downstream(long packed) {
        return (int) packed >>> AGE_BITS;
    }

    /**
     * Takes the roots of a neighbour's keep-alive.
     *
     * @param receives whether traffic flows from the neighbour to this peer
     * @param sends whether traffic flows from this peer to the neighbour
     */
    void heard(long packed, boolean receives, boolean sends, long now) {
        long confirmed = now - ((packed >>> Integer.SIZE) & MAX_AGE) * stepMicros;
        if (receives && replaces(upstream(packed), confirmed, upstream, upstreamMicros)) {
            setUpstream(upstream(packed), confirmed, now);
        }
        confirmed = now - (packed & MAX_AGE) * stepMicros;
        if (sends && replaces(downstream(packed), confirmed, downstream, downstreamMicros)) {
            setDownstream(downstream(packed), confirmed, now);
        }
    }

    private static boolean replaces(int root, long confirmedMicros, int held, long heldMicros) {
        return root < held || (root == held && confirmedMicros > heldMicros);
    }

    private void setUpstream(int root, long confirmedMicros, long now) {
        changedMicros = root == upstream ? changedMicros : now;
        upstream = root;
        upstreamMicros = confirmedMicros;
    }

    private void setDownstream(int root, long confirmedMicros, long now) {
        changedMicros = root == downstream ? changedMicros : now;
        downstream = root;
        downstreamMicros = confirmedMicros;
    }

    /** Returns the value for shuffles: the roots if they have not changed for a while, and otherwise 0. */
    long stable(long now) {
        return now - changedMicros < STABLE_PERIODS * STEPS_PER_PERIOD * stepMicros
                ? 0
                : pack(upstream, 0, downstream, 0);
    }

    /** The value for shuffles of a peer that no link leads to. It need not wait to be sure that it is cut off. */
    static long orphan() {
        return pack(NONE, 0, NONE, 0);
    }

    /**
     * Returns whether a link from this peer to another would connect two parts of the overlay. If links are used both
     * ways, it is true at only one of the two peers.
     *
     * @param theirs the value in the other peer's shuffle
     */
    boolean needsLinkTo(long theirs, boolean bothWays, long now) {
        if (theirs == orphan()) {
            return true;
        }
        if (theirs == 0 || stable(now) == 0) {
            return false;
        }
        boolean theyLink = bothWays && downstream < downstream(theirs);
        return downstream(theirs) < downstream || (upstream < upstream(theirs) && !theyLink);
    }

    /** See {@link PartialPeer#prefetch}. */
    long prefetch() {
        return own + changedMicros;
    }
}
