package egoist.node;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A clock that excludes stalls of this process, as a node's deadlines do. The load average does not reveal garbage
 * collection pauses or CPU time taken by a hypervisor.
 */
public final class RunningClock implements AutoCloseable {
    private static final long LOOK_MILLIS = 10;
    /** The longest interval between two polls that counts in full; any excess is a stall. */
    private static final long MOST_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * LOOK_MILLIS);

    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor();
    private long lookedNanos = System.nanoTime();
    private long ranNanos;

    public RunningClock() {
        var unused = looks.scheduleWithFixedDelay(this::millis, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the milliseconds for which the process has run since this clock was created. */
    public synchronized long millis() {
        long now = System.nanoTime();
        ranNanos += Math.min(now - lookedNanos, MOST_NANOS);
        lookedNanos = now;
        return TimeUnit.NANOSECONDS.toMillis(ranNanos);
    }

    @Override
    public void close() {
        looks.shutdownNow();
    }
}
