package egoist.node.transport;

import egoist.node.NodeThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The watchdog: a thread that checks all deadlines four times a second and closes what is late. {@code SO_TIMEOUT} limits
 * neither a slow handshake nor a blocked write, but closing the socket from another thread ends both. Time in which this
 * process stands still or waits for a processor does not count.
 */
final class Deadlines implements AutoCloseable {
    private static final long LOOK_MILLIS = 250;
    /** Delay of a check above which this process counts as late. */
    private static final long SLACK_NANOS = 100_000_000L;
    /** Time after a late check in which the silence of others may be this process's fault. */
    private static final long DOUBT_NANOS = 5_000_000_000L;

    private final LongSupplier nanoClock;
    private final Set<Guard> guards = ConcurrentHashMap.newKeySet();
    private final NodeThreads.Standing thread;
    private volatile long lateNanos;
    private long lookedNanos;

    Deadlines(NodeThreads threads, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.lateNanos = nanoClock.getAsLong() - DOUBT_NANOS;
        this.lookedNanos = nanoClock.getAsLong();
        this.thread = threads.standing("watchdog", this::watch);
        thread.start();
    }

    /** A repeated event with a deadline. */
    final class Guard {
        private final Runnable late;
        private volatile long deadlineNanos;
        private volatile boolean armed;

        private Guard(Runnable late) {
            this.late = late;
        }

        /** Sets a deadline for the next event. */
        synchronized void within(Duration time) {
            deadlineNanos = nanoClock.getAsLong() + time.toNanos();
            armed = true;
        }

        private synchronized void putOff(long nanos) {
            if (nanos > 0) {
                deadlineNanos += nanos;
            }
        }

        /** The event happened. */
        void met() {
            armed = false;
        }

        /** Removes the deadline. */
        void end() {
            armed = false;
            guards.remove(this);
        }
    }

    /** @param late runs once when a deadline passes; must not block */
    Guard guard(Runnable late) {
        Guard guard = new Guard(late);
        guards.add(guard);
        return guard;
    }

    /** Whether this process was recently so slow that missing answers prove little. */
    boolean selfLate() {
        return nanoClock.getAsLong() - lateNanos < DOUBT_NANOS;
    }

    private void watch() throws InterruptedException {
        long now = nanoClock.getAsLong();
        long late = now - lookedNanos - TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS);
        long stood = late > SLACK_NANOS ? late : 0;
        lateNanos = stood > 0 ? now : lateNanos;
        lookedNanos = now;
        for (Guard guard : guards) {
            guard.putOff(stood);
            if (guard.armed && guard.deadlineNanos - now < 0) {
                guard.end();
                guard.late.run();
            }
        }
        Thread.sleep(LOOK_MILLIS);
    }

    @Override
    public void close() {
        thread.end();
    }
}
