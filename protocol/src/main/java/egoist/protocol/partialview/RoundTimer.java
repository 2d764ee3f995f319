package egoist.protocol.partialview;

import egoist.protocol.Timer;

/** Limits how long a peer waits for the replies to one round of surveys. */
final class RoundTimer {
    /** The least time for which a round waits. Slower replies lengthen it, up to the timeout of pings. */
    private static final long ROUND_MICROS = 1_000_000;

    private final PartialPeerContext self;
    private long deadlineMicros;
    private boolean pending;

    /** The slowest recent round trip. */
    private long slowestMicros;

    RoundTimer(PartialPeerContext self) {
        this.self = self;
    }

    /** Returns the time for which an ordinary round waits. */
    long roundMicros() {
        return Math.min(self.config.probing().timeoutMicros(), Math.max(ROUND_MICROS, slowestMicros * 3 / 2));
    }

    /** Sets the deadline. A timer cannot be cancelled, so one that is pending for an earlier round serves this one. */
    void await(long micros) {
        deadlineMicros = self.now() + micros;
        if (!pending) {
            pending = true;
            self.environment.wake(Timer.PROBE, micros);
        }
    }

    void fired() {
        pending = false;
    }

    boolean isOver() {
        return self.now() >= deadlineMicros;
    }

    /** Waits for the rest of the time, after the timer has fired too early for this round. */
    void waitOn() {
        await(deadlineMicros - self.now());
    }

    /** Notes a reply to a survey that was sent at the given time. */
    void replied(long sentMicros) {
        slowestMicros = Math.max(slowestMicros, self.now() - sentMicros);
    }

    /** Forgets slow replies little by little. */
    void nextEpoch() {
        slowestMicros -= slowestMicros / 4;
    }

    /** See {@link PartialPeer#prefetch}. */
    long prefetch() {
        return slowestMicros;
    }
}
