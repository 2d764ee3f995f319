package egoist.node.stream.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.path.internal.StreamRoute;
import egoist.node.stream.way.RelayPauses;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One stream's search for a circuit, an encrypted connection to the service's node. It requests circuits from the
 * {@link CircuitPool} in the order and at the times that {@link RouteAttempts} sets.
 */
final class RouteSearch implements CircuitPool.Waiter {
    /** Time after which the list of routes is renewed, which also bounds the pauses between attempts. */
    private static final long RENEW_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The time after which the list of routes is renewed if all routes have been rejected. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_IMMEDIATE_RETRIES = 4;

    /** A relay may be slow to notice that a circuit has closed, and then refuses again. */
    private static final int MAX_DISPLACED = 4;

    private final EntryStream stream;
    private final CircuitPool pool;
    private final Supplier<List<RouteAttempts.Try>> routes;
    private final Set<StreamRoute> requested = new HashSet<>();
    /**
     * The time at which each route failed or did not answer. Idle circuits on that route that have been silent since
     * then are probably dead too.
     */
    private final Map<StreamRoute, Long> suspectNanos = new HashMap<>();

    private final Set<StreamRoute> unanswered = new HashSet<>();
    private final Set<StreamRoute> failed = new HashSet<>();
    private RouteAttempts attempts;

    private @Nullable StreamRoute first;
    private long renewedNanos;
    private int immediateRetries;
    private @Nullable FullRelay full;
    private int displaced;
    private boolean cancelled;

    /** A relay that has refused a circuit on that route because of its limit. */
    private record FullRelay(StreamRoute route, GlobalId relay) {}

    /**
     * Starts a search for a circuit.
     *
     * @param lost a route that has just been lost, or null
     */
    RouteSearch(
            EntryStream stream,
            CircuitPool pool,
            Supplier<List<RouteAttempts.Try>> routes,
            @Nullable StreamRoute lost,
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
        StreamRoute route = cancelled ? null : attempts.next(now, isIdle());
        if (route == null || isRuledOut(route) || !requested.add(route)) {
            return;
        }
        first = first == null ? route : first;
        Long suspect = suspectNanos.put(route, now);
        if (suspect != null) {
            unanswered.add(route);
        }
        pool.request(stream.peer, route, this, suspect);
    }

    /** Drops a route if a rule has changed since it was listed or dialled. */
    private boolean isRuledOut(StreamRoute route) {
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
    public void failed(StreamRoute route, Overlay.DialFailure failure) {
        requested.remove(route);
        failed.add(route);
        if (failure.relayPause() == RelayPauses.Cause.BUSY && failure.cause() != null) {
            full = new FullRelay(route, failure.cause());
        }
        boolean mayReturn = stream.hasOpened() && !route.isDirect() && failure.relayPause() == RelayPauses.Cause.NO_WAY;
        if (failure.kind() != Overlay.DialFailure.Kind.TRANSIENT && !mayReturn) {
            attempts.exclude(route);
        }
        if (!cancelled) {
            stream.dialFailed(route, failure);
        }
    }

    /** Makes room at a full relay by ending a half-closed stream to another service. Returns false if there is none. */
    boolean displaceOther(EntryStreams table) {
        FullRelay at = full;
        full = null;
        if (at == null || displaced == MAX_DISPLACED || requested.contains(at.route)) {
            return false;
        }
        Attachment victim = table.displaceable(at.relay, stream.request());
        if (victim == null) {
            return false;
        }
        displaced++;
        failed.remove(at.route);
        requested.add(at.route);
        pool.requestInPlaceOf(victim.circuit, stream.peer, at.route, this);
        victim.stream.cut(Outcome.DISPLACED);
        return true;
    }

    /**
     * Handles a circuit that closed before the other node answered on it. The circuit may only have been stale, so its
     * route is retried at once.
     */
    void circuitBroke(StreamRoute route) {
        if (immediateRetries++ < MAX_IMMEDIATE_RETRIES) {
            attempts.atOnce(route);
        }
    }

    /**
     * Records that the search succeeded, and makes later streams avoid the route and the idle circuits that failed to
     * answer during it.
     */
    void succeeded(StreamRoute winner, RouteSelector selector) {
        if (first != null && !first.equals(winner)) {
            selector.wasSlow(stream.peer, first);
            unanswered.add(first);
        }
        for (StreamRoute route : unanswered) {
            pool.closeSilent(stream.peer, route, suspectNanos.getOrDefault(route, renewedNanos));
        }
    }

    void cancel() {
        cancelled = true;
        requested.forEach(route -> pool.cancel(stream.peer, route, this));
        requested.clear();
    }
}
