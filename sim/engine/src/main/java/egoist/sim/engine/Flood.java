package egoist.sim.engine;

import egoist.protocol.message.Announcement;
import java.util.Arrays;

/**
 * Tracks one link-state announcement ({@link Announcement}) while it is being flooded through the simulated overlay. It
 * records which peers have received the announcement, so that the simulator can drop duplicates without running the
 * code of those peers.
 *
 * <p>As an optimisation, the simulator can also store and forward a new announcement on a peer's behalf
 * ({@link FastPathFlooding}). For that purpose, this class records the earliest time at which a copy will reach each
 * peer. It also marks the peers that may react to the announcement, because their code must run as soon as their copy
 * arrives.
 */
final class Flood {
    /**
     * Arrival times are stored in 16 bits, in steps of 64 microseconds, so that more floods fit the CPU cache. Copies
     * that arrive within the same step cannot be ordered, so all of them are queued.
     */
    static final int STEP_BITS = 6;

    private static final char UNKNOWN = Character.MAX_VALUE;
    /**
     * The limit on recorded arrival times: a copy that arrives this long or longer after the flood started is not
     * recorded.
     */
    static final int MAX_MICROS = UNKNOWN << STEP_BITS;

    private static final int[] NO_PEERS = {};

    final Announcement announcement;
    final int origin;
    final long startMicros;
    /**
     * The time at which the last copy of the announcement arrives, including copies that were only counted instead of
     * queued.
     */
    long lastMicros;
    /**
     * Whether the flood has ended and its slot in {@link InFlight} has been freed. Another flood may then be reusing
     * this flood's arrays.
     */
    boolean ended;

    /** One bit per peer, set if the peer has received the announcement since it last joined. */
    private final long[] seen;

    // Only the fast path uses the remaining fields.

    /**
     * For each peer, the earliest known arrival time of the announcement, in steps of 64 microseconds since the flood
     * started.
     */
    final char[] firstStep;
    /** One bit per peer, set if the peer may react to the announcement and so must receive it without deferral. */
    final long[] alerted;
    /**
     * Whether the simulator may postpone delivering the announcement to peers that will not react to it, which are
     * those not in {@link #alerted}.
     */
    boolean deferrable;
    /**
     * Whether delivery may also be deferred for peers that hold the previous announcement of the same origin. If
     * false, delivery is deferred only for peers that hold no announcement of that origin.
     */
    boolean deferrableUpdate;
    /** The targets of the links that the announcing peer had before and no longer announces, in ascending order. */
    int[] withdrawnTargets = NO_PEERS;

    Flood(Announcement announcement, long startMicros, int peers, boolean quick) {
        this(announcement, startMicros, bits(peers), bits(quick ? peers : 0), new char[quick ? peers : 0]);
    }

    /**
     * Creates the record of a new flood. It reuses the arrays of a flood that has ended, to avoid allocating new ones.
     */
    Flood(Announcement announcement, long startMicros, Flood ended) {
        this(announcement, startMicros, ended.seen, ended.alerted, ended.firstStep);
    }

    private Flood(Announcement announcement, long startMicros, long[] seen, long[] alerted, char[] firstStep) {
        this.announcement = announcement;
        this.origin = announcement.origin();
        this.startMicros = startMicros;
        this.lastMicros = startMicros;
        this.seen = seen;
        this.alerted = alerted;
        this.firstStep = firstStep;
        Arrays.fill(seen, 0);
        Arrays.fill(alerted, 0);
        Arrays.fill(firstStep, UNKNOWN);
    }

    private static long[] bits(int peers) {
        return new long[(peers + Long.SIZE - 1) / Long.SIZE];
    }

    boolean seen(int peer) {
        return (seen[peer >> 6] & 1L << peer) != 0;
    }

    void markSeen(int peer) {
        seen[peer >> 6] |= 1L << peer;
    }

    boolean alerted(int peer) {
        return (alerted[peer >> 6] & 1L << peer) != 0;
    }

    void alert(int peer) {
        alerted[peer >> 6] |= 1L << peer;
    }

    /**
     * Records an arrival {@code ageMicros} after the start of the flood, at most {@link #MAX_MICROS}. Returns false,
     * and records nothing, if another copy is known to reach the peer earlier.
     */
    boolean offer(int peer, int ageMicros) {
        int step = ageMicros >> STEP_BITS;
        if (step > firstStep[peer]) {
            return false;
        }
        firstStep[peer] = (char) step;
        return true;
    }

    /** Clears what is recorded for a peer that left or rejoined. */
    void forget(int peer) {
        seen[peer >> 6] &= ~(1L << peer);
        if (firstStep.length > 0) {
            firstStep[peer] = UNKNOWN;
        }
    }
}
