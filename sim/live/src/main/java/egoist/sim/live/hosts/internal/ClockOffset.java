package egoist.sim.live.hosts.internal;

import java.util.function.LongSupplier;

/**
 * How far another host's monotonic clock is ahead of this one's. No host reads the time of day.
 *
 * @param errorNanos the greatest possible error, which is half of the round trip
 */
record ClockOffset(long nanos, long errorNanos) {
    private static final int EXCHANGES = 8;

    /** Takes the quickest of several readings, and assumes that both directions took equally long (Cristian, 1989). */
    static ClockOffset measure(LongSupplier ownClock, LongSupplier otherClock) {
        ClockOffset best = new ClockOffset(0, Long.MAX_VALUE);
        for (int i = 0; i < EXCHANGES; i++) {
            long asked = ownClock.getAsLong();
            long theirs = otherClock.getAsLong();
            long half = (ownClock.getAsLong() - asked) / 2;
            if (half < best.errorNanos) {
                best = new ClockOffset(theirs - asked - half, half);
            }
        }
        return best;
    }

    /** Returns the greatest error of this offset until a later measurement, which shows how far the clocks have drifted. */
    long errorNanosUntil(ClockOffset later) {
        return Math.max(errorNanos, Math.abs(later.nanos - nanos) + later.errorNanos);
    }
}
