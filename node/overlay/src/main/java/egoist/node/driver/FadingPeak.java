package egoist.node.driver;

/**
 * Tracks the largest recent value of a measurement. The stored peak decays linearly to zero over a fixed time, and a
 * new value replaces it if that value is at least as large as the decayed peak. {@link PeerDriver} uses this class to
 * report how late its timers have recently fired.
 *
 * <p>Only one thread may add values, but any thread may read the peak.
 */
final class FadingPeak {
    private final long fadeMicros;
    private volatile Peak peak = new Peak(0, 0);

    private record Peak(long value, long atMicros) {}

    /**
     * Creates a tracker.
     *
     * @param fadeMicros the time that a value takes to decay to zero
     */
    FadingPeak(long fadeMicros) {
        this.fadeMicros = fadeMicros;
    }

    void note(long value, long nowMicros) {
        if (value > 0 && value >= at(nowMicros)) {
            peak = new Peak(value, nowMicros);
        }
    }

    /** Returns the decayed maximum at the given time; never negative. */
    long at(long nowMicros) {
        Peak last = peak;
        double left = 1 - (nowMicros - last.atMicros) / (double) fadeMicros;
        return left <= 0 ? 0 : (long) (last.value * Math.min(1, left));
    }
}
