package egoist.node;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Time without the standstills of this process, as a node's deadlines count it. The load of a machine does not tell of a
 * collector's pause, or of a host that takes the processors away.
 */
public final class RunningClock implements AutoCloseable {
    private static final long LOOK_MILLIS = 10;
    /** The rest of a longer time between two looks is a standstill. */
    private static final long MOST_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * LOOK_MILLIS);

    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor();
    private long lookedNanos = System.nanoTime();
    private long ranNanos;

    public RunningClock() {
        var unused = looks.scheduleWithFixedDelay(this::millis, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** How long the process has run since this clock was made. */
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
