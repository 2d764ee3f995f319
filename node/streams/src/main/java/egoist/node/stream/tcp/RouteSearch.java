package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.transport.HopRefused;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a working route through the overlay for one TCP connection that this node forwards to a service on
 * another node. A search starts when the connection is new or needs another route. To try a route, the search asks the
 * {@link CircuitPool} for an encrypted connection over that route. {@link RouteAttempts} sets the order and the timing
 * of the attempts.
 */
final class RouteSearch implements CircuitPool.Waiter {
    /** Time after which the list of routes is renewed, which also bounds the pauses between attempts. */
    private static final long RENEW_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The time after which the list of routes is renewed if all routes have been rejected. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_IMMEDIATE_RETRIES = 4;

    private final EntryStream stream;
    private final CircuitPool pool;
    private final Supplier<List<RouteAttempts.Try>> routes;
    private final Set<Route> requested = new HashSet<>();
    /**
     * The time at which each route failed or did not answer. Idle circuits on that route that have been silent since
     * then are probably dead too.
     */
    private final Map<Route, Long> suspectNanos = new HashMap<>();

    private final Set<Route> unanswered = new HashSet<>();
    private final Set<Route> failed = new HashSet<>();
    private RouteAttempts attempts;

    private @Nullable Route first;
    private long renewedNanos;
    private int immediateRetries;
    private boolean cancelled;

    /**
     * Starts a search for a circuit.
     *
     * @param lost a route that has just been lost, or null
     */
    RouteSearch(
            EntryStream stream,
            CircuitPool pool,
            Supplier<List<RouteAttempts.Try>> routes,
            @Nullable Route lost,
            long now) {
        this.stream = stream;
        this.pool = pool;
        this.routes = routes;
        this.attempts = new RouteAttempts(routes.get(), now);
        this.renewedNanos = now;
        if (lost != null) {
            suspectNanos.put(lost, now);
        }
    }

    /** Starts the attempts that are due. */
    void advance(long now) {
        if (now - renewedNanos >= (attempts.isEmpty() && stream.hasOpened() ? RETRY_NANOS : RENEW_NANOS)) {
            attempts = new RouteAttempts(routes.get(), now);
            renewedNanos = now;
        }
        // A failure or a change of links may have led to other paths.
        stream.paths().forEach(attempts::add);
        Route route = cancelled ? null : attempts.next(now, isIdle());
        if (route == null || isRuledOut(route) || requested.contains(route) || !isAdmitted(route)) {
            return;
        }
        requested.add(route);
        first = first == null ? route : first;
        Long suspect = suspectNanos.put(route, now);
        if (suspect != null) {
            unanswered.add(route);
        }
        pool.request(stream.peer, route, this, suspect);
    }

    /** Returns whether the service's share leaves a place at each relay. */
    private boolean isAdmitted(Route route) {
        for (GlobalId relay : route.relays()) {
            if (!stream.mayPass(relay)) {
                failed(route, stream.overlay.refusedForShare(stream.request(), relay));
                return false;
            }
        }
        return true;
    }

    /** Drops a route if a rule has changed since it was listed or dialled. */
    private boolean isRuledOut(Route route) {
        boolean ruledOut = route.relays().stream().anyMatch(stream.overlay::excludes);
        if (ruledOut) {
            attempts.exclude(route);
        }
        return ruledOut;
    }

    private boolean isIdle() {
        return requested.isEmpty() && stream.candidates().isEmpty();
    }

    /** Returns whether all routes to the service's node have refused the connection, so that none is left to try. */
    boolean isExhausted() {
        return attempts.isEmpty() && requested.isEmpty();
    }

    /** Returns whether each route has failed at least once, except the direct one if that is known not to work. */
    boolean hasAllFailed() {
        return attempts.routes().stream()
                .allMatch(route ->
                        failed.contains(route) || (route.isDirect() && stream.overlay.cannotConnect(stream.peer)));
    }

    @Override
    public void granted(CircuitEnd circuit) {
        requested.remove(circuit.route());
        if (isRuledOut(circuit.route())) {
            circuit.close();
            return;
        }
        attempts.restartTimeout(stream.overlay.nanos());
        stream.ask(circuit);
    }

    @Override
    public void failed(Route route, Overlay.DialFailure failure) {
        requested.remove(route);
        failed.add(route);
        boolean mayReturn = stream.hasOpened()
                && !route.isDirect()
                && (failure.reason() == HopRefused.Reason.NO_WAY || failure.reason() == HopRefused.Reason.EXCLUDED);
        if (failure.kind() != Overlay.DialFailure.Kind.TRANSIENT && !mayReturn) {
            attempts.exclude(route);
        }
        if (!cancelled) {
            stream.dialFailed(route, failure);
        }
    }

    /** Returns whether a circuit over that relay has been requested. */
    boolean passes(GlobalId relay) {
        return requested.stream().anyMatch(route -> route.relays().contains(relay));
    }

    /**
     * Handles a circuit that closed before the other node answered on it. The circuit may only have been stale, so its
     * route is retried at once.
     */
    void circuitBroke(Route route) {
        if (immediateRetries++ < MAX_IMMEDIATE_RETRIES) {
            attempts.atOnce(route);
        }
    }

    /**
     * Records that the search succeeded, and makes later streams avoid the route and the idle circuits that failed to
     * answer during it.
     */
    void succeeded(Route winner, RouteSelector selector) {
        if (first != null && !first.equals(winner)) {
            selector.wasSlow(stream.peer, first);
            unanswered.add(first);
        }
        for (Route route : unanswered) {
            pool.closeSilent(stream.peer, route, suspectNanos.getOrDefault(route, renewedNanos));
        }
    }

    void cancel() {
        cancelled = true;
        requested.forEach(route -> pool.cancel(stream.peer, route, this));
        requested.clear();
    }
}
