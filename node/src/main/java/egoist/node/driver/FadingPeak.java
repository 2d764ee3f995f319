package egoist.node.driver;

/**
 * Tracks the maximum of recent values, where each value decays linearly to zero. One thread writes; any thread may
 * read.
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
