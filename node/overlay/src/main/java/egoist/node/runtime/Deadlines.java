package egoist.node.runtime;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Enforces timeouts on a node's blocking socket operations. A watchdog thread checks all deadlines four times a second,
 * and runs the action of each expired one, which typically closes the socket. This is needed because {@code SO_TIMEOUT}
 * limits neither the total time of a slow handshake nor a blocked write. Time during which the whole process is paused
 * does not count towards a deadline.
 */
public final class Deadlines implements AutoCloseable {
    private static final long CHECK_MILLIS = 250;
    /** The lateness of a watchdog check above which this process counts as stalled. */
    private static final long SLACK_NANOS = 100_000_000L;
    /** How long after a stall missing replies are attributed to this process rather than to other nodes. */
    private static final long AFTER_STALL_NANOS = 5_000_000_000L;

    private final LongSupplier nanoClock;
    private final Set<Guard> guards = ConcurrentHashMap.newKeySet();
    private final NodeThreads.Standing thread;
    private volatile long lateNanos;
    private long checkedNanos;

    public Deadlines(NodeThreads threads, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.lateNanos = nanoClock.getAsLong() - AFTER_STALL_NANOS;
        this.checkedNanos = nanoClock.getAsLong();
        this.thread = threads.standing("watchdog", this::watch);
        thread.start();
    }

    /** A reusable deadline. */
    public final class Guard {
        private final Runnable late;
        private volatile long deadlineNanos;
        private volatile boolean armed;

        private Guard(Runnable late) {
            this.late = late;
        }

        /** Arms the deadline to expire after the given time. */
        public synchronized void within(Duration time) {
            deadlineNanos = nanoClock.getAsLong() + time.toNanos();
            armed = true;
        }

        private synchronized void extend(long nanos) {
            if (nanos > 0) {
                deadlineNanos += nanos;
            }
        }

        /** Disarms the deadline because the awaited event has happened. */
        public void met() {
            armed = false;
        }

        /** Disarms the deadline and unregisters it from the watchdog. */
        public void end() {
            armed = false;
            guards.remove(this);
        }
    }

    /**
     * Registers a new, unarmed deadline.
     *
     * @param late runs once if the deadline expires; must not block
     */
    public Guard guard(Runnable late) {
        Guard guard = new Guard(late);
        guards.add(guard);
        return guard;
    }

    /**
     * Returns whether this process was stalled recently, in which case missing replies say little about other nodes.
     */
    public boolean selfLate() {
        return nanoClock.getAsLong() - lateNanos < AFTER_STALL_NANOS;
    }

    private void watch() throws InterruptedException {
        long now = nanoClock.getAsLong();
        long late = now - checkedNanos - TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS);
        long stalled = late > SLACK_NANOS ? late : 0;
        lateNanos = stalled > 0 ? now : lateNanos;
        checkedNanos = now;
        for (Guard guard : guards) {
            guard.extend(stalled);
            if (guard.armed && guard.deadlineNanos - now < 0) {
                guard.end();
                guard.late.run();
            }
        }
        Thread.sleep(CHECK_MILLIS);
    }

    @Override
    public void close() {
        thread.end();
    }
}
