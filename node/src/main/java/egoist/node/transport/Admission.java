package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits the rate of served newcomers. A newcomer beyond the limit receives a time for its next attempt. These times differ, so
 * that the newcomers do not return all at once. Frequent requests bring no advantage.
 */
final class Admission {
    private static final double NANOS = 1e9;
    private static final double NANOS_IN_MILLI = 1e6;
    private static final long LONGEST_NANOS = 300_000_000_000L;
    private static final int MAX_WAITING = 4096;

    private final LongSupplier nanoClock;
    private final TokenBucket tokens;
    private final long spacingNanos;
    /** For each node, the time of its next permitted request. */
    @GuardedBy("this")
    private final Map<Integer, Long> due = new HashMap<>();

    @GuardedBy("this")
    private long promisedNanos;

    /** @param perSecond newcomers served in a second; six times as many may come at once */
    Admission(int perSecond, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.tokens = new TokenBucket(perSecond, 6.0 * perSecond, nanoClock);
        this.spacingNanos = (long) (NANOS / perSecond);
        this.promisedNanos = nanoClock.getAsLong();
    }

    /** Returns 0 if that node is served, otherwise the milliseconds that it must wait. Any thread may call it. */
    synchronized int waitMillis(int node) {
        long now = nanoClock.getAsLong();
        Long told = due.get(node);
        if (told != null && told - now > 0) {
            return millis(told - now);
        }
        if (tokens.tryTake(1)) {
            remember(node, now + spacingNanos, now);
            return 0;
        }
        long earliest = promisedNanos - now > 0 ? promisedNanos : now;
        promisedNanos = earliest + spacingNanos;
        long wait = Math.min(LONGEST_NANOS, promisedNanos - now);
        promisedNanos = now + wait;
        remember(node, now + wait, now);
        return millis(wait);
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
