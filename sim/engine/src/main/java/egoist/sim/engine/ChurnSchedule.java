package egoist.sim.engine;

import egoist.sim.churn.ChurnEvent;
import java.util.Arrays;
import java.util.List;

/**
 * Stores the time at which each simulated peer will next join or leave. The simulator's {@linkplain Simulator fast
 * path}, which saves time by not simulating messages whose effect is predictable, needs these times to know whether a
 * receiver will be online when a message arrives. The times are available because all churn is generated before the
 * simulation starts.
 */
final class ChurnSchedule {
    private static final int NONE = -1;

    /** For each churn event, its time and the index of the same peer's next event. */
    private final long[] atMicros;

    private final int[] following;
    /**
     * For each peer, its next churn event and the time until which it stays online or offline. The time is 0 while it
     * is unknown: before the peer's first join, and while a leaving peer finishes forwarding its traffic.
     */
    private final int[] next;

    private final long[] untilMicros;
    /** For each block of 64 peer ids, a cached time before which none of these peers joins or leaves. */
    private final long[] untilOfWord;

    /** The next start or end of a fault {@code crash}, at which any peer may leave or join. */
    private long crashMicros = Long.MAX_VALUE;

    ChurnSchedule(int peers, List<ChurnEvent> churn) {
        this.atMicros = new long[churn.size()];
        this.following = new int[churn.size()];
        this.next = new int[peers];
        this.untilMicros = new long[peers];
        this.untilOfWord = new long[(peers + Long.SIZE - 1) / Long.SIZE];
        Arrays.fill(next, NONE);
        for (int event = churn.size() - 1; event >= 0; event--) {
            int peer = churn.get(event).peer();
            if (peer < 0 || peer >= peers) {
                throw new IllegalArgumentException(churn.get(event) + " among " + peers + " peers");
            }
            atMicros[event] = churn.get(event).atMicros();
            following[event] = next[peer];
            next[peer] = event;
        }
    }

    /** Records that a peer has begun its next scheduled join or departure. */
    void passed(int event, int peer) {
        next[peer] = following[event];
        untilMicros[peer] = 0;
    }

    /** Records that the peer has joined or finished leaving, so that its state holds until its next churn event. */
    void settled(int peer) {
        untilMicros[peer] = next[peer] == NONE ? crashMicros : Math.min(crashMicros, atMicros[next[peer]]);
    }

    /** Sets the next start or end of a crash. It must be called before the first join, and then at each such time. */
    void expectCrash(long micros) {
        crashMicros = micros;
        for (int peer = 0; peer < untilMicros.length; peer++) {
            if (untilMicros[peer] != 0) {
                settled(peer);
            }
        }
    }

    /**
     * Returns, as a bit mask, those peers in {@code ids} that neither join nor leave up to the given time. Both masks
     * cover the 64 peer ids that start at {@code 64 * word}.
     */
    long stable(int word, long ids, long upToMicros) {
        if (upToMicros < untilOfWord[word]) {
            return ids;
        }
        long stableIds = ids;
        long least = Long.MAX_VALUE;
        for (int peer = word << 6; peer < Math.min(untilMicros.length, (word + 1) << 6); peer++) {
            least = Math.min(least, untilMicros[peer]);
            stableIds &= stable(peer, upToMicros) ? -1L : ~(1L << peer);
        }
        untilOfWord[word] = least;
        return stableIds;
    }

    /** Returns the earliest time at which the peer may join or leave. The answer stays valid until that time. */
    long untilMicros(int peer) {
        return untilMicros[peer];
    }

    /** Returns whether the peer neither joins nor leaves up to the given time. */
    boolean stable(int peer, long upToMicros) {
        return upToMicros < untilMicros[peer];
    }
}
