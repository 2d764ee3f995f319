package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits the copies of the database that are sent at once to four, so that a crowd of newcomers is served in turn. A copy
 * counts until its last frame was written, however slowly the node reads.
 */
final class Snapshots {
    /** Greatest number of copies sent at once. */
    static final int AT_ONCE = 4;

    /** Time after which a rejected node should ask again. */
    static final int RETRY_MILLIS = 1000;

    /** Age after which a request is considered dropped, or its connection broken. */
    private static final long LONGEST_NANOS = 60_000_000_000L;

    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<Integer, Asked> asked = new HashMap<>();

    /** The unanswered requests of one node. Answers have the order of the requests. */
    private static final class Asked {
        private int awaited;
        private boolean copy;
        private final long sinceNanos;

        private Asked(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    Snapshots(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Records a request. False if the node must ask again later. Any thread may call it.
     *
     * @param copy whether the answer needs more than one frame
     */
    synchronized boolean mayAsk(int node, boolean copy) {
        long now = nanoClock.getAsLong();
        asked.values().removeIf(one -> now - one.sinceNanos > LONGEST_NANOS);
        Asked before = asked.get(node);
        boolean another = copy && (before == null || !before.copy);
        if (another && sending() >= AT_ONCE) {
            return false;
        }
        Asked all = before == null ? new Asked(now) : before;
        all.awaited++;
        all.copy |= copy;
        asked.put(node, all);
        return true;
    }

    /** Records that the last frame of an answer was written. */
    synchronized void sent(int node) {
        asked.computeIfPresent(node, (id, one) -> --one.awaited > 0 ? one : null);
    }

    /** Forgets a node whose last connection ended. */
    synchronized void forget(int node) {
        asked.remove(node);
    }

    /** Number of nodes that are receiving a copy. */
    synchronized int sending() {
        int sending = 0;
        for (Asked one : asked.values()) {
            sending += one.copy ? 1 : 0;
        }
        return sending;
    }
}
