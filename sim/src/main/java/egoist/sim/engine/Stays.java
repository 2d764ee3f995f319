package egoist.sim.engine;

import egoist.sim.churn.ChurnEvent;
import java.util.Arrays;
import java.util.List;

/** Until when it is certain that a peer stays there, or stays away: churn is known beforehand. */
final class Stays {
    private static final int NONE = -1;

    /** When each churn event happens, and which is the next of the same peer. */
    private final long[] atMicros;

    private final int[] following;
    /** Of each peer the next churn event, and until when nothing changes; 0 if it may come or go at any moment. */
    private final int[] next;

    private final long[] untilMicros;
    /** For each 64 ids the least of these times, or an earlier one. */
    private final long[] untilOfWord;

    Stays(int peers, List<ChurnEvent> churn) {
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

    /** A churn event of that peer begins. */
    void passed(int event, int peer) {
        next[peer] = following[event];
        untilMicros[peer] = 0;
    }

    /** The peer has come or is gone: it stays so until its next churn event. */
    void settled(int peer) {
        untilMicros[peer] = next[peer] == NONE ? Long.MAX_VALUE : atMicros[next[peer]];
    }

    /** Those of these 64 ids, from 64 times {@code word} on, that do neither come nor go up to that moment. */
    long certain(int word, long ids, long upToMicros) {
        if (upToMicros < untilOfWord[word]) {
            return ids;
        }
        long certain = ids;
        long least = Long.MAX_VALUE;
        for (int peer = word << 6; peer < Math.min(untilMicros.length, (word + 1) << 6); peer++) {
            least = Math.min(least, untilMicros[peer]);
            certain &= certain(peer, upToMicros) ? -1L : ~(1L << peer);
        }
        untilOfWord[word] = least;
        return certain;
    }

    /** When the peer may come or go next. That stays true until then. */
    long untilMicros(int peer) {
        return untilMicros[peer];
    }

    /** Whether the peer does neither come nor go up to that moment. */
    boolean certain(int peer, long upToMicros) {
        return upToMicros < untilMicros[peer];
    }
}
