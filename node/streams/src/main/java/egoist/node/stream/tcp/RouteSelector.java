package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteChoice;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.route.ThroughputTrials;
import egoist.node.stream.route.TrafficClass;
import egoist.node.stream.route.Transport;
import egoist.node.transport.HopRefused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which order a forwarded TCP connection tries the routes to its destination node. A route is either direct,
 * or leads through other members that act as relays. The connection first tries the best few routes that have at most
 * one relay. If none of them works, the connection tries a route that follows the overlay's links from neighbour to
 * neighbour.
 *
 * <p>For each destination in use, this class tracks which routes are allowed and which work. It learns which routes
 * work from earlier connections, and from the pings of {@link RouteProbing}. The code calls a destination node an
 * <em>exit</em>.
 */
final class RouteSelector implements CircuitPool.Listener {
    private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long HEAD_START_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long UNKNOWN_ROUND_TRIPS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /**
     * The number of round trips until a stream on a new connection is answered, for the TCP handshake, the TLS
     * handshake and the request for the service.
     */
    private static final int SETUP_ROUND_TRIPS = 4;

    private static final long ASSUMED_ROUND_TRIP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Bulk streams try no relay whose round trip exceeds twice that of the route in use by more than this. */
    private static final double DETOUR_SECONDS = 0.1;

    private static final int MAX_MEASURED_RELAYS = 3;
    /** The number of unmeasured relays that are tried when the other routes fail. */
    private static final int FALLBACK_RELAYS = 2;

    /** The number of routes that are tried before a path. Among many relays, most may be unable to reach the exit. */
    private static final int ROUTES_BEFORE_PATHS = 3;

    private final Overlay overlay;
    private final RouteRanking ranking;
    private final RouteFailures failures;
    private final LinkRoutes paths;
    private final RouteChecks checks;
    private final RouteProbing probing;
    private final Map<GlobalId, ExitRoutes> exits = new TreeMap<>();

    /**
     * Creates a selector.
     *
     * @param adopted receives each exit that only relays can reach, with the relay that was just chosen for it
     */
    RouteSelector(Overlay overlay, RouteRanking ranking, BiConsumer<GlobalId, Route> adopted) {
        this.ranking = ranking;
        this.overlay = overlay;
        this.failures = new RouteFailures(overlay::nanos);
        this.paths = new LinkRoutes(overlay, failures);
        this.checks = new RouteChecks(overlay, this, paths, failures);
        this.probing = new RouteProbing(overlay, ranking, this, adopted);
    }

    RouteChecks checks() {
        return checks;
    }

    private ExitRoutes exit(GlobalId id) {
        return exits.computeIfAbsent(id, key -> new ExitRoutes(overlay, ranking, failures, id));
    }

    void markActive(GlobalId exit, long now) {
        exit(exit).activeNanos = now;
    }

    void markInUse(GlobalId exit, long now) {
        exit(exit).usedNanos = now;
    }

    /** Returns the routes to try, and before them the given one unless it is null or has failed recently. */
    List<RouteAttempts.Try> routes(GlobalId id, @Nullable Route first) {
        List<RouteAttempts.Try> usual = routes(id);
        if (first == null || !isPreferable(id, first) || (first.isDirect() && overlay.cannotConnect(id))) {
            return usual;
        }
        return Stream.concat(
                        Stream.of(attempt(id, first)),
                        usual.stream().filter(one -> !one.route().equals(first)))
                .toList();
    }

    /**
     * Returns the routes to try, best first. The direct route is always among them. Relays that failed recently come
     * last, and are tried only because the stream would otherwise fail. Their order rotates, so that a live relay is
     * eventually found among many dead ones.
     */
    List<RouteAttempts.Try> routes(GlobalId id) {
        long now = overlay.nanos();
        markInUse(id, now);
        markActive(id, now);
        List<Route> routes = paths(id);
        long before = exit(id).detour.path() != null
                ? 0
                : routes.stream()
                        .takeWhile(route -> !failures.isPaused(id, route))
                        .limit(ROUTES_BEFORE_PATHS)
                        .count();
        List<Route> overLinks = paths.to(id);
        List<Route> known = Stream.ofNullable(exit(id).detour.shortcut())
                .filter(route -> !overLinks.isEmpty() && isAllowed(id, route))
                .toList();
        return Stream.of(routes.subList(0, (int) before), known, overLinks, routes)
                .<Route>flatMap(List::stream)
                .distinct()
                .map(route -> attempt(id, route))
                .toList();
    }

    private List<Route> paths(GlobalId id) {
        if (overlay.cannotConnect(id)) {
            // The direct route comes last, because it will probably fail again.
            return Stream.concat(relayedRoutes(id).stream(), Stream.of(Route.DIRECT))
                    .toList();
        }
        Set<Route> order = new LinkedHashSet<>();
        int relays = 0;
        for (Route route : exit(id).choice.inOrder()) {
            if (route.isDirect() || (isPreferable(id, route) && relays++ < MAX_MEASURED_RELAYS)) {
                order.add(route);
            }
        }
        List<Route> others = relaysByDistance(id).stream()
                .map(Route::via)
                .filter(route -> !order.contains(route))
                .toList();
        others.stream()
                .filter(route -> isPreferable(id, route))
                .limit(FALLBACK_RELAYS)
                .forEach(order::add);
        others.stream()
                .filter(route -> failures.isPaused(id, route) && isAllowed(id, route))
                .sorted(Comparator.comparingLong(route -> -failures.age(id, route)))
                .limit(FALLBACK_RELAYS)
                .forEach(order::add);
        return List.copyOf(order);
    }

    List<RouteAttempts.Try> pathAttempts(GlobalId id) {
        return paths.to(id).stream().map(route -> attempt(id, route)).toList();
    }

    /** Returns the allowed routes through single relays to which this node can connect, the nearest first. */
    List<Route> reachableRelays(GlobalId id) {
        return relaysByDistance(id).stream()
                .filter(relay -> !overlay.cannotConnect(relay))
                .map(Route::via)
                .filter(route -> isAllowed(id, route))
                .toList();
    }

    /** Returns the route to which a stream that follows the links should move, or null if there is none. */
    @Nullable
    Route successor(GlobalId id, boolean pinned) {
        Route shortcut = exit(id).detour.shortcut();
        return !pinned && shortcut != null && isAllowed(id, shortcut)
                ? shortcut
                : paths.to(id).stream().findFirst().orElse(null);
    }

    /**
     * Returns all allowed routes through relays: the current one, then the others by their sums of round trips, or else
     * by their distance. Relays that failed recently come last, the one that failed longest ago first.
     */
    List<Route> relayedRoutes(GlobalId id) {
        ExitRoutes exit = exit(id);
        Map<GlobalId, Long> sums = exit.sums.nanos();
        Route current = exit.choice.current();
        return relaysByDistance(id).stream()
                .sorted(Comparator.comparingLong(relay -> sums.getOrDefault(relay, Long.MAX_VALUE)))
                .map(Route::via)
                .filter(route -> isAllowed(id, route))
                .sorted(Comparator.comparingLong((Route route) ->
                                failures.isPaused(id, route) ? -failures.age(id, route) : Long.MIN_VALUE)
                        .thenComparing(route -> !route.equals(current)))
                .toList();
    }

    /** Returns a route with its timeout, after which the next route is tried in parallel. */
    RouteAttempts.Try attempt(GlobalId id, Route route) {
        long relays = Math.max(1, route.relays().size());
        long nanos = ranking.roundTripNanos(id, route, Transport.TCP);
        if (nanos < 0) {
            long micros = route.isDirect() ? overlay.roundTripMicros(id) : -1;
            nanos = micros < 0
                    ? relays * UNKNOWN_ROUND_TRIPS_NANOS
                    : TimeUnit.MICROSECONDS.toNanos(SETUP_ROUND_TRIPS * micros);
        } else if (relays > 1) {
            nanos *= SETUP_ROUND_TRIPS; // each relay dials the next in turn
        }
        return new RouteAttempts.Try(route, relays * HEAD_START_NANOS + nanos);
    }

    /** Returns whether the operators of this node, the relays and the destination all allow that route. */
    boolean isAllowed(GlobalId id, Route route) {
        return paths.isAllowed(id, route);
    }

    boolean isPreferable(GlobalId id, Route route) {
        return !failures.isPaused(id, route)
                && isAllowed(id, route)
                && offered(route).isPresent();
    }

    /**
     * Returns a route if it competes by delay and throughput, as the direct route and those through one reachable relay
     * do. Any other is a detour, which streams leave as soon as one of these works.
     */
    Optional<Route> offered(Route route) {
        boolean hidden = route.relays().stream()
                .anyMatch(relay -> overlay.relayRate(relay) == 0 && overlay.relaysOnPaths(relay));
        return route.hasAtMostOneRelay() && !hidden ? Optional.of(route) : Optional.empty();
    }

    /** Returns the members that relay, the nearest first and those at an unknown distance last. */
    List<GlobalId> relaysByDistance(GlobalId exit) {
        Map<GlobalId, Long> distances = new TreeMap<>();
        for (GlobalId relay : overlay.relays()) {
            long micros = overlay.roundTripMicros(relay);
            distances.put(relay, micros < 0 ? Long.MAX_VALUE : micros);
        }
        distances.remove(exit);
        List<GlobalId> relays = new ArrayList<>(distances.keySet());
        relays.sort(Comparator.comparing(distances::get));
        return relays;
    }

    /** Returns the route of interactive streams to a node. */
    InteractiveRoute interactive(GlobalId id) {
        return exit(id).interactive;
    }

    /** Returns the routes that bulk streams may try: the direct one, and then those of the best relays. */
    List<ThroughputTrials.Candidate> alternatives(GlobalId id, Route inUse) {
        ExitRoutes exit = exit(id);
        exit.searching = true;
        Map<GlobalId, Long> sums = predictions(id, exit);
        double longest = 2 * describe(id, inUse, sums).roundTripSeconds() + DETOUR_SECONDS;
        Stream<ThroughputTrials.Candidate> relayed = relaysByDistance(id).stream()
                .map(Route::via)
                .filter(route -> !route.equals(inUse) && isPreferable(id, route))
                .map(route -> describe(id, route, sums))
                .filter(candidate -> candidate.roundTripSeconds() <= longest)
                .sorted(Comparator.comparingDouble(ThroughputTrials.Candidate::roundTripSeconds))
                .limit(MAX_MEASURED_RELAYS);
        return inUse.isDirect() || overlay.needsRelay(id)
                ? relayed.toList()
                : Stream.concat(Stream.of(describe(id, Route.DIRECT, sums)), relayed)
                        .toList();
    }

    ThroughputTrials.Candidate describe(GlobalId id, Route route) {
        return describe(id, route, predictions(id, exit(id)));
    }

    private Map<GlobalId, Long> predictions(GlobalId id, ExitRoutes exit) {
        return overlay.needsRelay(id) ? exit.sums.nanos() : exit.roundTrips.nanos();
    }

    private ThroughputTrials.Candidate describe(GlobalId id, Route route, Map<GlobalId, Long> sums) {
        GlobalId relay = route.relay();
        long direct = TimeUnit.MICROSECONDS.toNanos(overlay.roundTripMicros(id));
        long toRelay = relay == null ? 0 : TimeUnit.MICROSECONDS.toNanos(overlay.roundTripMicros(relay));
        // A stretch whose round trip is unknown is taken to be as long as the direct route.
        long stretch = direct < 0 ? ASSUMED_ROUND_TRIP_NANOS : direct;
        long guess = stretch + (toRelay < 0 ? stretch : toRelay);
        long predicted = relay == null ? guess : sums.getOrDefault(relay, guess);
        long measured = ranking.roundTripNanos(id, route, Transport.TCP);
        long nanos = measured < 0 ? predicted : Math.min(measured, predicted); // a transfer's queue lengthens pings
        long limit = relay == null ? 0 : overlay.relayRate(relay);
        return new ThroughputTrials.Candidate(route, nanos / 1e9, limit == 0 ? Double.POSITIVE_INFINITY : limit);
    }

    /**
     * Returns whether a direct connection to that node has worked before, and no relay has reached it since one was
     * refused. If so, a refused connection means that the node has stopped.
     */
    boolean wasReachedDirectly(GlobalId id) {
        return exit(id).reachedDirectly;
    }

    // The methods below receive reports of successes and failures from streams and their connections.

    /** Records the route on which a stream was answered. */
    void answered(GlobalId id, Route route, boolean pinned) {
        checks.worked(id, route);
        if (!pinned) {
            took(id, route);
        }
    }

    private void took(GlobalId id, Route route) {
        Detour detour = exit(id).detour;
        if (offered(route).map(detour::worked).orElseGet(() -> detour.take(route, overlay.nanos()))) {
            overlay.detourChanged(id, route, detour.path() != null);
        }
    }

    /** Records that a stream follows the links on that route. */
    void markCarrying(GlobalId id, Route route, boolean pinned, long now) {
        ExitRoutes exit = exit(id);
        exit.carrying.add(route);
        if (!pinned && exit.detour.shortcut() == null && exit.detour.path() == null) {
            exit.detour.take(route, now); // the shortcut failed before the stream had moved
        }
    }

    /** Lowers a route's rank for new streams because another route, which was tried later, answered first. */
    void wasSlow(GlobalId id, Route route) {
        paths.suspect(id, route);
        demote(id, route);
    }

    /** Lowers a route's rank for new streams because a connection on the route broke while carrying a stream. */
    void broke(GlobalId id, Route route) {
        if (route.relays().size() == 1) { // of several relays, none is known to be at fault
            failures.broke(route.relays().get(0));
        }
        paths.suspect(id, route);
        demote(id, route);
    }

    @Override
    public void connected(GlobalId id, Route route) {
        if (exits.containsKey(id)) {
            exit(id).answered(route);
        }
        paths.worked(id, route);
    }

    @Override
    public void dialFailed(GlobalId id, Route route, Overlay.DialFailure failure) {
        if (route.isDirect() && failure.kind() == Overlay.DialFailure.Kind.NOT_LISTENING && exits.containsKey(id)) {
            exit(id).refusedDirectly = true;
        }
        GlobalId cause = failure.cause();
        if (cause != null
                && failure.reason() != HopRefused.Reason.EXCLUDED
                && route.relays().indexOf(cause) == 0) {
            failures.add(RouteFailures.Kind.RELAY, cause);
        }
        paths.failed(id, route, failure);
        demote(id, route);
    }

    private void demote(GlobalId id, Route route) {
        checks.failed(id, route);
        failures.addRoute(id, route);
        ranking.recordFailure(id, route, Transport.TCP);
        ExitRoutes exit = exits.get(id);
        if (exit != null) {
            exit.detour.failed(route);
            exit.interactive.failed(route, overlay.nanos());
        }
    }

    @Override
    public void measured(GlobalId id, Route route, long roundTripNanos) {
        if (!isAllowed(id, route)) {
            return;
        }
        checks.worked(id, route); // only an answer shows that the exit has admitted this node
        ExitRoutes exit = exits.get(id);
        if (exit == null) {
            return;
        }
        exit.answered(route);
        Optional<Route> path = offered(route);
        if (path.isPresent()) {
            exit.interactive.measured(path.get(), roundTripNanos, overlay.nanos());
            took(id, route);
        } else {
            ranking.recordRoundTrip(id, route, Transport.TCP, roundTripNanos, overlay.nanos());
        }
    }

    // Periodic work.

    /** Forgets destinations that streams no longer go to, and measures the routes to the others. */
    void maintain(CircuitPool pool, long now) {
        failures.forgetOld();
        new TreeMap<>(exits).forEach((id, exit) -> {
            if (now - exit.usedNanos > IN_USE_NANOS) {
                exits.remove(id);
                ranking.recordChoice(id, TrafficClass.INTERACTIVE, null);
                pool.closeIdle(id);
                return;
            }
            if (!isAllowed(id, exit.choice.current())
                    || offered(exit.choice.current()).isEmpty()) {
                demote(id, exit.choice.current());
            }
            probing.measure(pool, id, exit, now);
        });
    }

    Map<GlobalId, Route> detours() {
        Map<GlobalId, Route> all = new TreeMap<>();
        exits.forEach((id, exit) -> all.compute(id, (key, none) -> exit.detour.path()));
        return all;
    }

    Map<GlobalId, RouteChoice> choices() {
        Map<GlobalId, RouteChoice> all = new TreeMap<>();
        exits.forEach((id, exit) -> all.put(id, exit.choice));
        return all;
    }
}
