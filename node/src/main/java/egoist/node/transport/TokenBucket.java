package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.LongSupplier;

/** Limits a rate, with a burst. Any thread may call it. */
final class TokenBucket {
    private static final double NANOS = 1e9;

    private final double perSecond;
    private final double burst;

    @GuardedBy("this")
    private double tokens;

    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private long lastNanos;

    TokenBucket(double perSecond, double burst, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.lastNanos = nanoClock.getAsLong();
        this.perSecond = perSecond;
        this.burst = burst;
        this.tokens = burst;
    }

    /** Takes that many tokens if they are available. */
    synchronized boolean tryTake(double amount) {
        refill();
        if (tokens < amount) {
            return false;
        }
        tokens -= amount;
        return true;
    }

    /** Whether that many tokens are available. */
    synchronized boolean has(double amount) {
        refill();
        return tokens >= amount;
    }

    /** Takes that many tokens, and returns the time to wait for them. */
    synchronized long takeMillis(double amount) {
        refill();
        tokens -= amount;
        return tokens >= 0 ? 0 : (long) Math.ceil(-tokens / perSecond * 1000);
    }

    @GuardedBy("this")
    private void refill() {
        long now = nanoClock.getAsLong();
        tokens = Math.min(burst, tokens + (now - lastNanos) / NANOS * perSecond);
        lastNanos = now;
    }
}
