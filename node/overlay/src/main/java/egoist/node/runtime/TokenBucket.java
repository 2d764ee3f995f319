package egoist.node.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.LongSupplier;

/**
 * Limits the rate of an activity, such as sending bytes, with the token bucket algorithm. Tokens accumulate at a fixed
 * rate up to a maximum, which allows short bursts. This class is thread-safe.
 */
public final class TokenBucket {
    private static final double NANOS = 1e9;

    private final double burst;

    @GuardedBy("this")
    private double perSecond;

    @GuardedBy("this")
    private double tokens;

    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private long lastNanos;

    public TokenBucket(double perSecond, double burst, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.lastNanos = nanoClock.getAsLong();
        this.perSecond = perSecond;
        this.burst = burst;
        this.tokens = burst;
    }

    /** Takes the tokens and returns true if that many are available; otherwise takes none. */
    public synchronized boolean tryTake(double amount) {
        refill();
        if (tokens < amount) {
            return false;
        }
        tokens -= amount;
        return true;
    }

    /** Returns whether that many tokens are available, without taking them. */
    public synchronized boolean has(double amount) {
        refill();
        return tokens >= amount;
    }

    /**
     * Takes the tokens, going into debt if necessary, and returns the milliseconds to wait until the debt is repaid.
     */
    public synchronized long takeMillis(double amount) {
        return (long) Math.ceil(borrow(amount) * 1000);
    }

    /** Like {@link #takeMillis}, in nanoseconds. */
    public synchronized long takeNanos(double amount) {
        return (long) Math.ceil(borrow(amount) * NANOS);
    }

    /** Changes the rate from now on. */
    public synchronized void setRate(double tokensPerSecond) {
        refill();
        perSecond = tokensPerSecond;
    }

    /** Takes the tokens, and returns the seconds until any debt is repaid. */
    @GuardedBy("this")
    private double borrow(double amount) {
        refill();
        tokens -= amount;
        return tokens >= 0 ? 0 : -tokens / perSecond;
    }

    @GuardedBy("this")
    private void refill() {
        long now = nanoClock.getAsLong();
        tokens = Math.min(burst, tokens + (now - lastNanos) / NANOS * perSecond);
        lastNanos = now;
    }
}
