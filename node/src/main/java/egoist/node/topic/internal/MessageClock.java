package egoist.node.topic.internal;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time by which messages age. It starts near the machine's clock, so that stored times keep their meaning after a
 * restart, and never goes back. Nodes exchange only differences of it.
 */
final class MessageClock {
    private final long startMillis;
    private final long startNanos;
    private final LongSupplier nanoClock;
    private final LongSupplier sleptNanos;

    MessageClock(long startMillis, LongSupplier nanoClock, LongSupplier sleptNanos) {
        this.startMillis = startMillis;
        this.startNanos = nanoClock.getAsLong();
        this.nanoClock = nanoClock;
        this.sleptNanos = sleptNanos;
    }

    /** Returns the time on the scale of {@link System#nanoTime} plus the time asleep. */
    long nanos() {
        return nanoClock.getAsLong() + sleptNanos.getAsLong();
    }

    long steadyNanos() {
        return nanoClock.getAsLong();
    }

    long millis() {
        return toMillis(nanos());
    }

    /** Returns the time without sleep. Setting the clock forward looks like sleep, and must not discard a backlog. */
    long steadyMillis() {
        return toMillis(nanoClock.getAsLong());
    }

    /** Returns the number at which counters start, so that they are above those of all earlier runs. */
    long firstNumber() {
        return TimeUnit.MILLISECONDS.toMicros(startMillis);
    }

    long toMillis(long nanos) {
        return startMillis + Math.floorDiv(nanos - startNanos, 1_000_000);
    }

    long toNanos(long millis) {
        return startNanos + TimeUnit.MILLISECONDS.toNanos(millis - startMillis);
    }
}
