package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.route.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Decides which routes this node pings, and how often, for each overlay member to which it forwards TCP connections. A
 * route is either direct or leads through other members, called relays. This class pings:
 *
 * <ul>
 *   <li>the direct route, if the member can be reached directly;
 *   <li>the route that interactive connections currently use (without a direct route, this class starts them on the
 *       relayed route with the shortest predicted round-trip time);
 *   <li>the route that bulk transfers currently use;
 *   <li>the route through the most promising unused relay.
 * </ul>
 */
final class RouteProbing {
    /** How long after their last traffic streams are worth the search for a route with less loss. */
    static final long ACTIVE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(20);
    /** The interval between pings through a relay while it is being tested as a better route. */
    private static final long TRIAL_PING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Overlay overlay;
    private final RouteRanking ranking;
    private final RouteSelector selector;
    private final BiConsumer<GlobalId, Route> adopted;

    RouteProbing(Overlay overlay, RouteRanking ranking, RouteSelector selector, BiConsumer<GlobalId, Route> adopted) {
        this.overlay = overlay;
        this.ranking = ranking;
        this.selector = selector;
        this.adopted = adopted;
    }

    /** Sends the pings and requests for round trips that are due for an exit. */
    void measure(CircuitPool pool, GlobalId id, ExitRoutes exit, long now) {
        exit.carrying.forEach(route -> ping(pool, id, exit, route, PING_NANOS, now));
        exit.carrying.clear();
        exit.pingedNanos.values().removeIf(pinged -> now - pinged > PING_NANOS);
        if (exit.detour.path() != null) {
            ping(pool, id, exit, exit.detour.path(), PING_NANOS, now);
            ping(pool, id, exit, Route.DIRECT, PING_NANOS, now);
            exit.detour.tryRelay(id, () -> selector.reachableRelays(id), pool, now);
            return;
        }
        boolean needsRelay = overlay.needsRelay(id);
        if (needsRelay) {
            chooseRelay(id, exit, now);
        } else {
            predictRoundTrips(id, exit, now);
        }
        exit.searching = false;
        GlobalId candidate = exit.interactive.candidate(relay -> selector.isPreferable(id, Route.via(relay)));
        Route loaded = exit.interactive
                .loadedRoute(now)
                .filter(route -> selector.isAllowed(id, route))
                .orElse(Route.DIRECT);
        Route tried = candidate == null ? Route.DIRECT : Route.via(candidate);
        List<Route> compared = List.of(Route.DIRECT, exit.choice.current(), tried);
        for (Route route : List.of(Route.DIRECT, exit.choice.current(), tried, loaded)) {
            long interval = exit.choice.isProving() && compared.contains(route) ? TRIAL_PING_NANOS : PING_NANOS;
            if (!(needsRelay && route.isDirect())) {
                ping(pool, id, exit, route, interval, now);
            }
        }
    }

    private void ping(CircuitPool pool, GlobalId id, ExitRoutes exit, Route route, long intervalNanos, long now) {
        Long before = exit.pingedNanos.get(route);
        if ((before == null || now - before >= intervalNanos) && selector.isAllowed(id, route)) {
            exit.pingedNanos.put(route, now);
            pool.measure(id, route);
        }
    }

    /**
     * Updates the sums of round trips to an exit that only relays can reach, and chooses the best relay if none is
     * chosen yet.
     */
    private void chooseRelay(GlobalId id, ExitRoutes exit, long now) {
        exit.sums.ask(
                selector.relaysByDistance(id).stream()
                        .filter(relay -> selector.isPreferable(id, Route.via(relay)))
                        .toList(),
                now);
        Map<GlobalId, Long> sums = exit.sums.nanos();
        exit.interactive.promise(sums);
        if (!exit.choice.current().isDirect() || exit.sums.isWaiting(now)) {
            return;
        }
        selector.relayedRoutes(id).stream()
                .filter(route -> selector.isPreferable(id, route))
                .findFirst()
                .ifPresent(best -> {
                    exit.interactive.adopt(best, sums.getOrDefault(best.relay(), -1L), now);
                    adopted.accept(id, best);
                });
    }

    /** Relays that cannot shorten the route are measured only while the route in use loses packets. */
    private void predictRoundTrips(GlobalId id, ExitRoutes exit, long now) {
        boolean lossy =
                now - exit.activeNanos < ACTIVE_NANOS && ranking.isLossy(id, exit.choice.current(), Transport.TCP);
        exit.roundTrips.ask(() -> selector.relaysByDistance(id), lossy || exit.searching, now);
        Map<GlobalId, Long> sums = new HashMap<>(exit.roundTrips.nanos());
        sums.keySet().removeIf(relay -> !lossy && !exit.roundTrips.isNearer(relay));
        exit.interactive.promise(sums);
    }
}
