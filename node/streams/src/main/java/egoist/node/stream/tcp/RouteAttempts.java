package egoist.node.stream.tcp;

import egoist.node.stream.route.Route;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the attempts to connect to a member over several routes, best route first. If a route does not answer in
 * time, the next route is tried in parallel. When all routes have been tried, each is retried with growing pauses,
 * because a first handshake may fail on a busy machine.
 */
final class RouteAttempts {
    /** Shortest time before a route is tried again. */
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The number of routes that may be added to the first ones. */
    private static final int MAX_ADDED = 10;

    private final Set<Route> listed = new HashSet<>();
    private final Deque<Try> fresh;
    private final Deque<Try> tried = new ArrayDeque<>();
    private long nextNanos;
    private long timeoutNanos;
    private int added;

    /**
     * A route to try.
     *
     * @param timeoutNanos time after which the next route is tried as well
     */
    record Try(Route route, long timeoutNanos) {}

    /**
     * Creates the schedule of attempts.
     *
     * @param routes the routes to try, best first
     */
    RouteAttempts(List<Try> routes, long nowNanos) {
        this.fresh = new ArrayDeque<>(routes);
        this.nextNanos = nowNanos;
        routes.forEach(one -> listed.add(one.route));
    }

    /**
     * Returns the route to try now, or null.
     *
     * @param idle whether all earlier attempts have failed, so that a new attempt need not wait
     */
    @Nullable
    Route next(long nowNanos, boolean idle) {
        boolean due = isDue(nowNanos);
        Try next = due || idle ? fresh.poll() : null;
        next = next == null && due ? tried.poll() : next;
        if (next == null) {
            return null;
        }
        long timeout = next.timeoutNanos;
        timeoutNanos = fresh.isEmpty() ? Math.max(timeout, AGAIN_NANOS) : timeout;
        restartTimeout(nowNanos);
        exclude(next.route);
        tried.addLast(new Try(next.route, Math.min(MAX_PAUSE_NANOS, Math.max(2 * timeout, AGAIN_NANOS))));
        return next.route;
    }

    /** Returns whether the latest attempt has timed out. */
    boolean isDue(long nowNanos) {
        return nowNanos - nextNanos >= 0;
    }

    boolean hasUntried() {
        return !fresh.isEmpty();
    }

    /** Returns all routes that were listed or added. */
    Set<Route> routes() {
        return listed;
    }

    /** Restarts the timeout of the latest attempt, because its connection has only now been established. */
    void restartTimeout(long nowNanos) {
        nextNanos = nowNanos + timeoutNanos;
    }

    /**
     * Makes a route the next one to try. Used when a single connection on the route broke, which does not show that
     * the route is down.
     */
    void atOnce(Route route) {
        exclude(route);
        fresh.addFirst(new Try(route, AGAIN_NANOS));
    }

    /** Adds a route after those that have not been tried yet, unless it is known. */
    void add(Try attempt) {
        if (added < MAX_ADDED && listed.add(attempt.route)) {
            added++;
            fresh.addLast(attempt);
        }
    }

    /** Removes a route that would fail again. */
    void exclude(Route route) {
        fresh.removeIf(one -> one.route.equals(route));
        tried.removeIf(one -> one.route.equals(route));
    }

    boolean isEmpty() {
        return fresh.isEmpty() && tried.isEmpty();
    }
}
