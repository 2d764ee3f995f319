package egoist.sim.engine;

import egoist.protocol.message.Announcement;
import java.util.Arrays;

/** An announcement under way, and what is known of its arrival at each peer. */
final class Flood {
    /** Arrivals are kept in 16 bits, in steps of 64 us, so that more floods fit the processor's cache. Copies of one step are all queued. */
    static final int STEP_BITS = 6;

    private static final char UNKNOWN = Character.MAX_VALUE;
    /** Arrivals so long after the start are not kept. */
    static final int MOST_MICROS = UNKNOWN << STEP_BITS;

    private static final int[] NOBODY = {};

    final Announcement announcement;
    final int origin;
    final long bornMicros;
    /** When the last copy arrives, queued or not. */
    long lastMicros;
    /** Whether its slot is freed. Its arrays may then belong to another flood. */
    boolean ended;

    /** A bit for each peer that has seen it in its present life. */
    private final long[] seen;

    // The rest is the quick engine's.

    /** The step in which the first copy arrives at each peer, counted from the start. */
    final char[] firstStep;
    /** A bit for each peer that has to see it at once. */
    final long[] alerted;
    /** Whether there are peers that need not see it at once. */
    boolean notedLater;
    /** Whether that also holds for peers that have the announcement before it, beside those that have none. */
    boolean renews;
    /** Whom its origin gave up its link to, ascending. */
    int[] cut = NOBODY;

    Flood(Announcement announcement, long bornMicros, int peers, boolean quick) {
        this(announcement, bornMicros, bits(peers), bits(quick ? peers : 0), new char[quick ? peers : 0]);
    }

    /** A flood that takes over the arrays of an ended one. */
    Flood(Announcement announcement, long bornMicros, Flood ended) {
        this(announcement, bornMicros, ended.seen, ended.alerted, ended.firstStep);
    }

    private Flood(Announcement announcement, long bornMicros, long[] seen, long[] alerted, char[] firstStep) {
        this.announcement = announcement;
        this.origin = announcement.origin();
        this.bornMicros = bornMicros;
        this.lastMicros = bornMicros;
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

    /** Notes an arrival so long after the start, {@link #MOST_MICROS} at most, or returns false if an earlier one is known. */
    boolean offer(int peer, int ageMicros) {
        int step = ageMicros >> STEP_BITS;
        if (step > firstStep[peer]) {
            return false;
        }
        firstStep[peer] = (char) step;
        return true;
    }

    /** The peer is gone, or begins a new life. */
    void forget(int peer) {
        seen[peer >> 6] &= ~(1L << peer);
        if (firstStep.length > 0) {
            firstStep[peer] = UNKNOWN;
        }
    }

    /** Bytes of the arrays. */
    long bytes() {
        return 8L * (seen.length + alerted.length) + 2L * firstStep.length;
    }
}
