package egoist.node.transport.internal;

/** The node's time, as the parts of the transport read it. {@code WallClock} explains the steady clock. */
public interface TransportClock {
    /** Returns monotonic nanoseconds from an arbitrary origin. All timeouts of the transport are measured with it. */
    long nanos();

    /** Returns monotonic microseconds since 1970, later than all times used by earlier runs. */
    long micros();

    /** Returns the value of {@link #micros} at startup. */
    long startMicros();

    /**
     * Returns the later of this clock and the machine's clock. A received timestamp far beyond it must come from a
     * wrong clock.
     */
    long latestMicros();

    /** Returns the machine's clock, in milliseconds since 1970. */
    long wallMillis();

    /**
     * Returns the steady clock in milliseconds since 1970, which ignores corrections and suspensions since startup.
     */
    long steadyMillis();

    /**
     * Returns the milliseconds by which the machine's clock has jumped since startup, including suspensions; negative
     * if it was set back.
     */
    long setMillis();

    /**
     * Returns the time to report to other nodes, in milliseconds since 1970: the steady or the machine's clock,
     * whichever was closer to another node's at the last comparison.
     */
    long comparedMillis();

    /** Records whether the steady clock or the machine's clock is closer to another node's time. */
    void compare(long otherMillis);

    ClockEvidence evidence();
}
