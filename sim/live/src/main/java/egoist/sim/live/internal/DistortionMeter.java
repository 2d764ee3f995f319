package egoist.sim.live.internal;

import egoist.sim.realtime.internal.Distortion;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;

/**
 * Measures how late timers fire, and by how much the round trips of pings exceed the delays that the scenario gave
 * them. Thread-safe.
 *
 * <p>Several pings between two peers may be in flight, each with its own jitter. The meter therefore compares the means
 * of each pair of peers instead of single pings.
 */
final class DistortionMeter {
    private static final int BUCKET_MICROS = 100;
    private static final int BUCKETS = 50_000;
    private static final double QUANTILE = 0.99;
    private static final double MICROS_PER_MILLI = 1000;

    private final int peers;
    private final BooleanSupplier measuring;
    private final AtomicLongArray timers = new AtomicLongArray(BUCKETS);
    private final AtomicLong worstTimerMicros = new AtomicLong();
    private final Means pings;
    private final Means pongs;
    private final Means roundTrips;

    /** A sum and a count for each pair of a pinging and a pinged peer. */
    private final class Means {
        private final AtomicLongArray sums = new AtomicLongArray(peers * peers);
        private final AtomicLongArray counts = new AtomicLongArray(peers * peers);

        void add(int pinging, int pinged, long micros) {
            if (pinging >= 0 && pinged >= 0 && measuring.getAsBoolean()) {
                sums.addAndGet(pinging * peers + pinged, micros);
                counts.incrementAndGet(pinging * peers + pinged);
            }
        }

        double mean(int pair) {
            return (double) sums.get(pair) / counts.get(pair);
        }
    }

    /** Creates a meter that ignores what happens while {@code measuring} is false. */
    DistortionMeter(int peers, BooleanSupplier measuring) {
        this.peers = peers;
        this.measuring = measuring;
        this.pings = new Means();
        this.pongs = new Means();
        this.roundTrips = new Means();
    }

    void timerFired(long lateMicros) {
        if (measuring.getAsBoolean()) {
            timers.incrementAndGet((int) Math.min(BUCKETS - 1, Math.max(0, lateMicros) / BUCKET_MICROS));
            if (lateMicros > worstTimerMicros.get()) {
                worstTimerMicros.accumulateAndGet(lateMicros, Math::max);
            }
        }
    }

    void pingSent(int from, int to, long delayMicros) {
        pings.add(from, to, delayMicros);
    }

    void pongSent(int from, int to, long delayMicros) {
        pongs.add(to, from, delayMicros);
    }

    void measured(int pinging, int pinged, long roundTripMicros) {
        roundTrips.add(pinging, pinged, roundTripMicros);
    }

    Distortion result() {
        double intended = 0;
        double measured = 0;
        long count = 0;
        for (int pair = 0; pair < peers * peers; pair++) {
            double roundTrip = pings.mean(pair) + pongs.mean(pair);
            if (!Double.isNaN(roundTrip)) {
                intended += roundTrip * roundTrips.counts.get(pair);
                measured += (double) roundTrips.sums.get(pair);
                count += roundTrips.counts.get(pair);
            }
        }
        double error = Math.abs(measured - intended);
        return new Distortion(
                timerQuantileMicros() / MICROS_PER_MILLI,
                worstTimerMicros.get() / MICROS_PER_MILLI,
                error / 2 / count / MICROS_PER_MILLI,
                error / intended);
    }

    /** Returns the upper end of the bucket that holds the quantile, or 0 if no timer has fired. */
    private double timerQuantileMicros() {
        long all = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            all += timers.get(bucket);
        }
        int buckets = 0;
        for (long below = 0; below < QUANTILE * all; buckets++) {
            below += timers.get(buckets);
        }
        return buckets * BUCKET_MICROS;
    }
}
