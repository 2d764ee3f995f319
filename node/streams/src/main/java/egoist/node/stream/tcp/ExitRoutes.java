package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteChoice;
import egoist.node.stream.route.RouteRanking;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Holds what this node knows about its routes to one member to which it forwards TCP connections. This includes the
 * chosen route, the predicted round-trip times through relays, and when each route was last pinged.
 * {@link RouteSelector} keeps one instance for each such member.
 */
final class ExitRoutes {
    final InteractiveRoute interactive;
    final RouteChoice choice;
    final Map<Route, Long> pingedNanos = new HashMap<>();
    final Detour detour = new Detour();

    /** The routes over the links that have carried a stream since the latest tick. */
    final Set<Route> carrying = new LinkedHashSet<>();

    final RelaySums sums;
    final ExitRoundTrips roundTrips;
    long usedNanos;
    /** When a stream that may use any route was last opened or active. */
    long activeNanos;

    boolean reachedDirectly;
    boolean refusedDirectly;
    /** Whether bulk streams have looked for other routes since the latest tick. */
    boolean searching;

    ExitRoutes(Overlay overlay, RouteRanking ranking, RouteFailures failures, GlobalId id) {
        usedNanos = overlay.nanos();
        activeNanos = usedNanos - RouteProbing.ACTIVE_NANOS;
        interactive = new InteractiveRoute(overlay, ranking, failures, id);
        choice = interactive.routeChoice();
        sums = new RelaySums(overlay, id);
        roundTrips = new ExitRoundTrips(overlay, id, usedNanos);
    }

    /**
     * Records that the node has answered on a route. If a direct connection was refused before and a relayed one works,
     * the refusal came from a firewall.
     */
    void answered(Route route) {
        refusedDirectly &= !route.isDirect();
        reachedDirectly = route.isDirect() || (reachedDirectly && !refusedDirectly);
    }
}
