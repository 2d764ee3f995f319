package egoist.node.driver;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The clock for the protocol's timeouts. It stands still while the whole process is paused, for example by garbage
 * collection, so that the node does not mistake its own pause for the failure of other nodes.
 *
 * <p>A dedicated thread reads the clock four times a second. A much longer gap between two readings therefore means a
 * pause, and is subtracted from the time. Every reading checks for such a gap, because any thread may be the first to
 * run after a pause. This class is thread-safe.
 */
final class PeerClock {
    private static final long TICK_MICROS = 250_000;
    private static final long MIN_STALL_MICROS = 1_000_000;

    private final LongSupplier realMicros;
    private final Runnable onStall;
    private long readMicros;
    private long stalledMicros;

    PeerClock(LongSupplier realMicros, Runnable onStall) {
        this.realMicros = realMicros;
        this.onStall = onStall;
    }

    /** Must precede the first reading. From then on, a thread must repeat {@link #tick}. */
    synchronized void start() {
        readMicros = realMicros.getAsLong();
    }

    void tick() throws InterruptedException {
        TimeUnit.MICROSECONDS.sleep(TICK_MICROS);
        read();
    }

    /** Returns the real time in microseconds, less all stalls. */
    synchronized long read() {
        long now = realMicros.getAsLong();
        long gap = now - readMicros;
        readMicros = now;
        if (gap > TICK_MICROS + MIN_STALL_MICROS) {
            stalledMicros += gap;
            onStall.run();
        }
        return now - stalledMicros;
    }

    synchronized long stalledMicros() {
        return stalledMicros;
    }
}
