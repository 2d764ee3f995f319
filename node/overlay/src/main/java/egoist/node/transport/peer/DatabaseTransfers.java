package egoist.node.transport.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits how many copies of its whole link-state database this node sends at the same time. At most four transfers run
 * at once, and further nodes that ask for a copy must retry later. A transfer counts until its last frame is written,
 * however slowly the receiver reads.
 */
public final class DatabaseTransfers {
    /** The maximum number of concurrent transfers. */
    static final int AT_ONCE = 4;

    /** The time after which a rejected node should retry. */
    static final int RETRY_MILLIS = 1000;

    /**
     * The age after which a request for the link-state database that is still unanswered is assumed lost, and no
     * longer counts towards the limit on transfers.
     */
    private static final long MAX_AGE_NANOS = 60_000_000_000L;

    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<Integer, Asked> asked = new HashMap<>();

    /** The unanswered requests of one node. Replies are sent in the order of the requests. */
    private static final class Asked {
        private int awaited;
        private boolean copy;
        private final long sinceNanos;

        private Asked(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    public DatabaseTransfers(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Registers a request. Returns false if the node must retry later. Thread-safe.
     *
     * @param copy whether the reply needs more than one frame
     */
    synchronized boolean mayAsk(int node, boolean copy) {
        long now = nanoClock.getAsLong();
        asked.values().removeIf(one -> now - one.sinceNanos > MAX_AGE_NANOS);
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

    /** Records that the last frame of a reply has been written. */
    synchronized void sent(int node) {
        asked.computeIfPresent(node, (id, one) -> --one.awaited > 0 ? one : null);
    }

    /** Forgets a node whose last connection ended. */
    public synchronized void forget(int node) {
        asked.remove(node);
    }

    /** Returns the number of transfers in progress. */
    synchronized int sending() {
        int sending = 0;
        for (Asked one : asked.values()) {
            sending += one.copy ? 1 : 0;
        }
        return sending;
    }
}
