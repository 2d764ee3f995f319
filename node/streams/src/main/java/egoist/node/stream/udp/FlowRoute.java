package egoist.node.stream.udp;

import egoist.node.stream.route.Route;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one possible route for the UDP datagrams that this node forwards to another member. It records the round-trip
 * times of pings and the loss of datagrams. From the answered and missed pings, it decides whether the route works and
 * when the next ping is due.
 *
 * <p>If a ping on the route in use goes unanswered, several pings are sent at once, so that random loss does not make
 * the route count as failed. If those go unanswered too, the cause may be that this node's own traffic congests the
 * route. This node then discards the datagrams that it would forward on the route, and pings ten times a second, until
 * a reply arrives or the route counts as failed.
 */
final class FlowRoute {
    /** The number of consecutive unanswered pings after which a route is dead, and of round trips that are compared. */
    private static final int PROOFS = 3;

    /**
     * The number of unanswered pings after which a route is dead although data still arrive on it. The data may leave
     * no room for pongs.
     */
    private static final int MISSES_BESIDE_DATA = 7;

    private static final long MIN_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FIRST_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** How often the pause after a failure doubles for a relay, so that other relays get their turn. */
    private static final int MAX_DOUBLINGS = 3;

    /** The next node and its address, or null for the carrier. */
    final Association.@Nullable Hop hop;

    /** The number by which the exit knows this route. */
    long token;

    final LossMeter loss = new LossMeter();
    /** Whether the latest ping had the full size. */
    boolean padded;

    final LossBackoff backoff;

    private final long[] roundTrips = new long[PROOFS];
    private final long[] measuredNanos = new long[PROOFS];
    private int answers;
    private int misses;
    private int failures;
    private boolean waiting;
    private boolean pinged;
    private boolean dataSincePing;
    private long pingedNanos;
    private long latestPingNanos;
    private long answeredNanos;
    private long pausedUntilNanos;

    FlowRoute(Association.@Nullable Hop hop, long now) {
        this.hop = hop;
        this.pausedUntilNanos = now;
        this.latestPingNanos = now - 1;
        this.backoff = new LossBackoff(now);
    }

    /** Must not be called for the carrier. */
    Route route() {
        return Objects.requireNonNull(hop).route();
    }

    boolean leadsTo(InetSocketAddress address) {
        return hop != null && hop.address().equals(address);
    }

    /** Returns whether the route has answered, and has not failed since. */
    boolean isAlive() {
        return answers > 0;
    }

    /** Returns whether the route has failed, and has not answered since. */
    boolean isDead() {
        return failures > 0;
    }

    boolean hasMisses() {
        return misses > 0;
    }

    /**
     * Returns how many pings to send at once on the route in use. Repetitions are multiplied, because a route that
     * loses a tenth of its datagrams would miss three single pings in a row every few minutes.
     */
    int copies() {
        return misses == 0 ? 1 : misses == 1 ? 2 : 10;
    }

    /** Returns whether the route is about to count as dead, although it may only be too full for pings. */
    boolean isDoubtful() {
        return isAlive() && misses >= PROOFS - 1;
    }

    /** Records that data have arrived on this route. */
    void carried() {
        dataSincePing = true;
    }

    boolean isPaused(long now) {
        return now - pausedUntilNanos < 0;
    }

    /** Returns whether the latest round trips are enough, and too recent to predate a delay that all routes share. */
    boolean isProven(long now) {
        return answers >= PROOFS
                && now - measuredNanos[PROOFS - 1] < PROOFS * (FlowRoutes.IN_USE_NANOS + roundTripNanos());
    }

    long answeredNanos() {
        return answeredNanos;
    }

    /** Returns the shortest of the latest round trips, because load can only lengthen them; -1 if there is none. */
    long roundTripNanos() {
        return Arrays.stream(roundTrips, 0, Math.min(answers, PROOFS)).min().orElse(-1);
    }

    /** Counts the latest ping as missed if its time is up. */
    void checkTimeout(long now) {
        long least = isAlive() ? MIN_TIMEOUT_NANOS : FIRST_TIMEOUT_NANOS;
        if (!waiting || now - pingedNanos < Math.max(least, 2 * roundTripNanos())) {
            return;
        }
        waiting = false;
        if (++misses >= (dataSincePing ? MISSES_BESIDE_DATA : PROOFS)) {
            boolean relayed = hop != null && !hop.route().isDirect();
            pausedUntilNanos = pingedNanos + (FIRST_PAUSE_NANOS << (relayed ? Math.min(failures, MAX_DOUBLINGS) : 0));
            failures++;
            answers = 0;
            loss.interrupt();
        }
    }

    /** Returns whether to ping the route now. A missed ping is repeated at once. */
    boolean isDue(long now, long intervalNanos) {
        return !waiting && !isPaused(now) && (!pinged || misses > 0 || now - pingedNanos >= intervalNanos);
    }

    /** Makes the next ping due at once. */
    void hurry(long now) {
        pinged = false;
        pausedUntilNanos = now;
    }

    /** Records a ping, and returns whether it is the first one at this time. */
    boolean pinged(long now) {
        boolean first = now != latestPingNanos;
        latestPingNanos = now;
        if (!waiting) {
            pingedNanos = now;
            dataSincePing = false;
        }
        waiting = true;
        pinged = true;
        return first;
    }

    /** Records a pong, with its round trip or -1. */
    void answered(long roundTripNanos, long now) {
        if (roundTripNanos >= 0) {
            System.arraycopy(roundTrips, 0, roundTrips, 1, PROOFS - 1);
            System.arraycopy(measuredNanos, 0, measuredNanos, 1, PROOFS - 1);
            roundTrips[0] = roundTripNanos;
            measuredNanos[0] = now;
            answers = Math.min(PROOFS, answers + 1);
        }
        answeredNanos = now;
        failures = 0;
        pausedUntilNanos = now;
        heard();
    }

    /** Records that something arrived by this route, so that a ping behind it in a queue is not counted as missed. */
    void heard() {
        waiting = false;
        misses = 0;
    }
}
