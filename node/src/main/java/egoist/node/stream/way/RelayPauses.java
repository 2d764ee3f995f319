package egoist.node.stream.way;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import egoist.protocol.annotation.Internal;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the relays that new streams avoid for a while after a failure.
 *
 * @hidden
 */
@Internal
public final class RelayPauses {
    private static final long BROKEN_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long AT_ONCE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    @GuardedBy("this")
    private final Map<GlobalId, Long> until = new HashMap<>();

    @GuardedBy("this")
    private final Map<GlobalId, Long> broke = new HashMap<>();

    /**
     * Why a relay is avoided.
     *
     * @hidden
     */
    @Internal
    public enum Cause {
        /** The relay has reached its limit of relayed connections. */
        BUSY(30),
        /** The relay is unreachable, or cannot reach the destination. */
        NO_WAY(30),
        /** The member does not relay for this node. */
        NOT_RELAYING(600),
        /**
         * The measured round trip through the relay is longer than was predicted from the round-trip times that
         * members reported.
         */
        LONGER_THAN_PROMISED(600);

        private final long seconds;

        Cause(long seconds) {
            this.seconds = seconds;
        }
    }

    public synchronized void pause(GlobalId relay, Cause cause, long nowNanos) {
        pause(relay, TimeUnit.SECONDS.toNanos(cause.seconds), nowNanos);
    }

    private synchronized void pause(GlobalId relay, long nanos, long nowNanos) {
        until.merge(relay, nowNanos + nanos, (a, b) -> a - b > 0 ? a : b);
    }

    /**
     * Records a circuit that broke while it carried a stream. A second failure within ten minutes pauses the relay for an hour.
     * Failures within a few seconds count as one, because all circuits of a relay break together.
     */
    public synchronized void broke(GlobalId relay, long nowNanos) {
        Long before = broke.get(relay);
        if (before != null && nowNanos - before < AT_ONCE_NANOS) {
            return;
        }
        broke.put(relay, nowNanos);
        boolean again = before != null && nowNanos - before < BROKEN_AGAIN_NANOS;
        pause(relay, again ? HOUR_NANOS : TimeUnit.SECONDS.toNanos(Cause.NO_WAY.seconds), nowNanos);
    }

    public synchronized boolean isPaused(GlobalId relay, long nowNanos) {
        Long end = until.get(relay);
        if (end != null && nowNanos - end >= 0) {
            until.remove(relay);
            return false;
        }
        return end != null;
    }
}
