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

    Stays(int peers, List<ChurnEvent> churn) {
        this.atMicros = new long[churn.size()];
        this.following = new int[churn.size()];
        this.next = new int[peers];
        this.untilMicros = new long[peers];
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

    /** When the peer may come or go next. */
    long untilMicros(int peer) {
        return untilMicros[peer];
    }

    /** Whether the peer does neither come nor go up to that moment. */
    boolean certain(int peer, long upToMicros) {
        return upToMicros < untilMicros[peer];
    }
}
