package egoist.node.topic.internal.message;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time by which messages age. It starts near the machine's clock, so that stored times keep their meaning after a
 * restart, and never goes back. Nodes exchange only differences of it.
 */
public final class MessageClock {
    private final long startMillis;
    private final long startNanos;
    private final LongSupplier nanoClock;
    private final LongSupplier sleptNanos;

    public MessageClock(long startMillis, LongSupplier nanoClock, LongSupplier sleptNanos) {
        this.startMillis = startMillis;
        this.startNanos = nanoClock.getAsLong();
        this.nanoClock = nanoClock;
        this.sleptNanos = sleptNanos;
    }

    /** Returns the time on the scale of {@link System#nanoTime} plus the time asleep. */
    public long nanos() {
        return nanoClock.getAsLong() + sleptNanos.getAsLong();
    }

    public long steadyNanos() {
        return nanoClock.getAsLong();
    }

    public long millis() {
        return toMillis(nanos());
    }

    /** Returns the time without sleep. Setting the clock forward looks like sleep, and must not discard a backlog. */
    public long steadyMillis() {
        return toMillis(nanoClock.getAsLong());
    }

    public long startMillis() {
        return startMillis;
    }

    /** Returns how long the machine has slept in this run, or how far its clock was set forward. */
    public long sleptMillis() {
        return TimeUnit.NANOSECONDS.toMillis(sleptNanos.getAsLong());
    }

    /** Returns the number at which counters start, so that they are above those of all earlier runs. */
    public long firstNumber() {
        return TimeUnit.MILLISECONDS.toMicros(startMillis);
    }

    /**
     * Returns a time that an earlier run has stored. If it is later than this run's start, that run's clock had jumped ahead, and
     * the result is the time of a number that was counted from its {@link #firstNumber}.
     */
    public long earlierMillis(long storedMillis, long number) {
        return storedMillis < startMillis
                ? storedMillis
                : Math.min(startMillis - 1, TimeUnit.MICROSECONDS.toMillis(number));
    }

    public long toMillis(long nanos) {
        return startMillis + Math.floorDiv(nanos - startNanos, 1_000_000);
    }

    public long toNanos(long millis) {
        return startNanos + TimeUnit.MILLISECONDS.toNanos(millis - startMillis);
    }
}
