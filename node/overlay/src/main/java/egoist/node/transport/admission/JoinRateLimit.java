package egoist.node.transport.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.runtime.TokenBucket;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits the rate at which this node serves other nodes' requests to join the overlay. If a request exceeds the limit,
 * its sender is told when to retry. These times are spaced out, so that the senders do not all return at once. Retrying
 * early brings no advantage.
 */
public final class JoinRateLimit {
    private static final double NANOS = 1e9;
    private static final double NANOS_IN_MILLI = 1e6;
    private static final long MAX_WAIT_NANOS = 300_000_000_000L;
    private static final int MAX_WAITING = 4096;

    private final LongSupplier nanoClock;
    private final TokenBucket tokens;
    private final long spacingNanos;
    /** The earliest time of each node's next request, by local id. */
    @GuardedBy("this")
    private final Map<Integer, Long> due = new HashMap<>();

    @GuardedBy("this")
    private long promisedNanos;

    /**
     * Creates a limiter.
     *
     * @param perSecond the join requests served per second; a burst may be six times as large
     */
    public JoinRateLimit(int perSecond, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.tokens = new TokenBucket(perSecond, 6.0 * perSecond, nanoClock);
        this.spacingNanos = (long) (NANOS / perSecond);
        this.promisedNanos = nanoClock.getAsLong();
    }

    /**
     * Returns 0 if the node's request may be served now, otherwise the milliseconds that the node must wait.
     * Thread-safe.
     */
    public synchronized int waitMillis(int node) {
        long now = nanoClock.getAsLong();
        Long retryAt = due.get(node);
        if (retryAt != null && retryAt - now > 0) {
            return millis(retryAt - now);
        }
        if (tokens.tryTake(1)) {
            remember(node, now + spacingNanos, now);
            return 0;
        }
        long earliest = promisedNanos - now > 0 ? promisedNanos : now;
        promisedNanos = earliest + spacingNanos;
        long wait = Math.min(MAX_WAIT_NANOS, promisedNanos - now);
        promisedNanos = now + wait;
        remember(node, now + wait, now);
        return millis(wait);
    }

    /** Returns whether the limit on the requests of all nodes is reached. */
    public boolean isExhausted() {
        return !tokens.has(1);
    }

    @GuardedBy("this")
    private void remember(int node, long at, long now) {
        if (due.size() >= MAX_WAITING) {
            due.values().removeIf(past -> past - now <= 0);
        }
        if (due.size() < MAX_WAITING) {
            due.put(node, at);
        }
    }

    private static int millis(long nanos) {
        return (int) Math.ceil(nanos / NANOS_IN_MILLI);
    }
}
