package egoist.node.stream.udp;

import java.util.concurrent.TimeUnit;

/**
 * Remembers that a route has lost forwarded UDP datagrams, and sets how long the node must wait before it tries that
 * route again. The wait grows each time. Otherwise traffic that overloads a route would keep returning to it, because
 * the route shows no loss once the traffic has left.
 */
final class LossBackoff {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long FORGET_NANOS = TimeUnit.HOURS.toNanos(1);
    /**
     * How much more the route in use must lose than this one did, for this one to be probed before its wait is over.
     */
    private static final double WORSE = 1.5;

    private double loss;
    private int departures;
    private int failedEscapes;
    private int failedReturns;
    private long leftNanos;
    private long escapeNanos;
    private long returnNanos;

    LossBackoff(long now) {
        leftNanos = now;
        escapeNanos = now;
        returnNanos = now;
    }

    /** Returns the loss that the route had when it was last left or probed. */
    double loss() {
        return loss;
    }

    /** Returns whether the route may be probed as an escape from a route that loses at least that share. */
    boolean allowsEscape(double lossInUse, long now) {
        return now - escapeNanos >= 0 || lossInUse > WORSE * loss;
    }

    /** Returns whether the route may be chosen for its round trip. */
    boolean allowsReturn(long now) {
        return now - returnNanos >= 0;
    }

    /** Records that the flows have left the route because of its loss. */
    void left(double share, long now) {
        departures = now - leftNanos > FORGET_NANOS ? 0 : departures;
        loss = share;
        leftNanos = now;
        failedEscapes = 0;
        failedReturns = 0;
        escapeNanos = now + pause(10, 2 * departures, 600);
        returnNanos = now + pause(30, 2 * departures, 1800);
        departures++;
    }

    /** Records that probes have not shown less loss than the route in use had. */
    void failedEscape(double share, long now) {
        loss = share;
        escapeNanos = now + pause(15, failedEscapes++, 120);
        delayReturn(now + pause(30, 0, 30));
    }

    /** Records that probes have not shown that the route has recovered. */
    void failedReturn(double share, long now) {
        loss = Math.max(share, loss / 2);
        delayReturn(now + pause(30, failedReturns++, 300));
    }

    private void delayReturn(long until) {
        returnNanos = until - returnNanos > 0 ? until : returnNanos;
    }

    private static long pause(long firstSeconds, int doublings, long maxSeconds) {
        return Math.min(maxSeconds, firstSeconds << Math.min(doublings, Integer.SIZE)) * SECOND;
    }
}
