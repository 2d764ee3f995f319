package egoist.node.transport;

import java.util.function.LongSupplier;

/**
 * The node's time: the machine's clock at the start, advanced by a monotonic clock, so that it neither jumps nor goes back. It
 * departs from the machine's clock when the machine sleeps or its clock is set. Only the clocks of others can show which of the
 * two is right.
 */
public final class WallClock {
    private static final long NANOS_PER_MICRO = 1000;
    private static final long MICROS_PER_MILLI = 1000;
    /** A greater correction means that the clock was wrong at the start, because no machine sleeps so long. */
    private static final long WRONG_START_MILLIS = 30L * 86_400_000;

    private final LongSupplier wallMillis;
    private final LongSupplier nanoClock;
    private final long readMicros;
    private final long startMicros;
    private final long startNanos;
    /** Whether other nodes agree with this clock rather than with the machine's. */
    private volatile boolean steadyIsRight;

    /**
     * @param wallMillis the machine's clock, milliseconds since 1970
     * @param earliestMicros earliest start, later than all times of former runs
     */
    public WallClock(LongSupplier wallMillis, long earliestMicros) {
        this(wallMillis, earliestMicros, System::nanoTime);
    }

    WallClock(LongSupplier wallMillis, long earliestMicros, LongSupplier nanoClock) {
        this.wallMillis = wallMillis;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.readMicros = Math.multiplyExact(wallMillis.getAsLong(), MICROS_PER_MILLI);
        this.startMicros = Math.max(readMicros, earliestMicros);
    }

    /** Returns monotonic nanoseconds from an arbitrary origin. All timeouts of the transport are measured with it. */
    public long nanos() {
        return nanoClock.getAsLong();
    }

    private long passedMicros() {
        return (nanos() - startNanos) / NANOS_PER_MICRO;
    }

    /** Microseconds since 1970, later than all times of former runs. */
    public long micros() {
        return startMicros + passedMicros();
    }

    /** The latest possible time. A much later date comes from a wrong clock. */
    long latestMicros() {
        return Math.max(micros(), wallMillis.getAsLong() * MICROS_PER_MILLI);
    }

    /** The machine's clock, milliseconds since 1970. */
    long wallMillis() {
        return wallMillis.getAsLong();
    }

    /** The machine's clock without corrections and sleep since the start. */
    long steadyMillis() {
        return (readMicros + passedMicros()) / MICROS_PER_MILLI;
    }

    /** The best estimate of the time in milliseconds, for comparison with others. */
    public long comparedMillis() {
        return steadyIsRight ? steadyMillis() : wallMillis();
    }

    /** Records the time of another node. */
    void compare(long otherMillis) {
        long steady = Math.abs(otherMillis - steadyMillis());
        long wall = Math.abs(otherMillis - wallMillis());
        steadyIsRight = steady < wall;
    }

    /** Milliseconds by which the machine's clock was set forward since the start, or back if negative. Sleep counts as well. */
    public long setMillis() {
        return wallMillis() - steadyMillis();
    }

    /** Microseconds by which a former run was ahead of the machine's clock at the start, or 0. */
    public long formerLifeAheadMicros() {
        return startMicros - readMicros;
    }

    /** Time of this clock's start, milliseconds since 1970. */
    public long bornMillis() {
        long set = setMillis();
        return readMicros / MICROS_PER_MILLI + (set > WRONG_START_MILLIS ? set : 0);
    }

    /** Start of this clock. */
    public long startMicros() {
        return startMicros;
    }
}
