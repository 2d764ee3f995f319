package egoist.node.runtime;

import java.util.function.LongSupplier;

/**
 * Supplies a node's timestamps, and the time for its timeouts. It provides a <em>steady clock</em>, which starts at the
 * machine's time and then advances with a monotonic clock, so it never jumps or goes back. The steady clock and the
 * machine's clock drift apart when the machine is suspended or its clock is set. This class then compares both with the
 * clocks of other nodes, to find out which one is right.
 */
public final class WallClock {
    private static final long NANOS_PER_MICRO = 1000;
    private static final long MICROS_PER_MILLI = 1000;
    /**
     * If the machine's clock is set forward by more than this, it must have been wrong at startup, since no machine is
     * suspended for so long.
     */
    private static final long WRONG_START_MILLIS = 30L * 86_400_000;

    /** Smaller differences between two readings of the clocks are noise. */
    private static final long MIN_JUMP_MILLIS = 500;

    private final LongSupplier wallMillis;
    private final LongSupplier nanoClock;
    private final long readMicros;
    private final long startMicros;
    private final long startNanos;
    private final boolean remembersEarlierRun;
    private final ClockEvidence evidence = new ClockEvidence();
    /**
     * Whether, at the last comparison, another node's time was closer to this node's steady clock than to the
     * machine's clock.
     */
    private volatile boolean steadyIsRight;

    /** The value of {@link #setMillis} after the latest jump, and the sum of the forward jumps. Guarded by this. */
    private long jumpedMillis;

    private long forwardMillis;

    /**
     * Creates and starts a clock.
     *
     * @param wallMillis the machine's clock, in milliseconds since 1970
     * @param earliestMicros the earliest allowed start time, later than all times used by earlier runs
     * @param remembersEarlierRun whether {@code earliestMicros} is known to be later than all times of earlier runs
     */
    public WallClock(
            LongSupplier wallMillis, long earliestMicros, LongSupplier nanoClock, boolean remembersEarlierRun) {
        this.wallMillis = wallMillis;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.readMicros = Math.multiplyExact(wallMillis.getAsLong(), MICROS_PER_MILLI);
        this.startMicros = Math.max(readMicros, earliestMicros);
        this.remembersEarlierRun = remembersEarlierRun;
    }

    public ClockEvidence evidence() {
        return evidence;
    }

    /** Returns whether the clock was started above the times of an earlier run. */
    public boolean remembersEarlierRun() {
        return remembersEarlierRun;
    }

    /** Returns monotonic nanoseconds from an arbitrary origin. All timeouts of the transport are measured with it. */
    public long nanos() {
        return nanoClock.getAsLong();
    }

    private long passedMicros() {
        return (nanos() - startNanos) / NANOS_PER_MICRO;
    }

    /** Returns monotonic microseconds since 1970, later than all times used by earlier runs. */
    public long micros() {
        return startMicros + passedMicros();
    }

    /**
     * Returns the later of this clock and the machine's clock. A received timestamp far beyond it must come from a
     * wrong clock.
     */
    public long latestMicros() {
        return Math.max(micros(), wallMillis.getAsLong() * MICROS_PER_MILLI);
    }

    /** Returns the machine's clock, in milliseconds since 1970. */
    public long wallMillis() {
        return wallMillis.getAsLong();
    }

    /**
     * Returns the steady clock in milliseconds since 1970, which ignores corrections and suspensions since startup.
     */
    public long steadyMillis() {
        return (readMicros + passedMicros()) / MICROS_PER_MILLI;
    }

    /**
     * Returns the time to report to other nodes, in milliseconds since 1970: the steady or the machine's clock,
     * whichever was closer to another node's at the last comparison.
     */
    public long comparedMillis() {
        return steadyIsRight ? steadyMillis() : wallMillis();
    }

    /** Records whether the steady clock or the machine's clock is closer to another node's time. */
    public void compare(long otherMillis) {
        long steady = Math.abs(otherMillis - steadyMillis());
        long wall = Math.abs(otherMillis - wallMillis());
        steadyIsRight = steady < wall;
    }

    /**
     * Returns the milliseconds by which the machine's clock has jumped since startup, including suspensions; negative
     * if it was set back.
     */
    public synchronized long setMillis() {
        long set = wallMillis() - steadyMillis();
        if (Math.abs(set - jumpedMillis) >= MIN_JUMP_MILLIS) {
            forwardMillis += Math.max(0, set - jumpedMillis);
            jumpedMillis = set;
        }
        return set;
    }

    /**
     * Returns an upper bound on the time for which the machine has slept since startup. A clock that was set forward
     * looks the same, and one that was set back does not cancel a sleep.
     */
    public synchronized long sleptMicros() {
        setMillis();
        return forwardMillis * MICROS_PER_MILLI;
    }

    /**
     * Returns the startup time in milliseconds since 1970, corrected if the machine's clock later proved far behind.
     */
    public long bornMillis() {
        long set = setMillis();
        return readMicros / MICROS_PER_MILLI + (set > WRONG_START_MILLIS ? set : 0);
    }

    /** Returns the value of {@link #micros} at startup. */
    public long startMicros() {
        return startMicros;
    }
}
