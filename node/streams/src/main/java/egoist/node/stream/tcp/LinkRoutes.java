package egoist.node.stream.tcp;

import static egoist.node.stream.route.LinkGraph.FORBIDDEN;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.LinkGraph;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.RouteFailures.Kind;
import egoist.node.transport.HopRefused;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds paths along the overlay's links, over which this node can forward TCP connections to another member. A path
 * passes only through members that offer to relay. The search avoids links that have failed recently, and members that
 * have refused to relay for this node. Those links and members are still used if there is no other path, as in a chain
 * of members whose only relay has just restarted.
 */
final class LinkRoutes {
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

    // Each penalty outweighs a whole path of the one before it.
    private static final long SHARED = 100;
    private static final long SUSPECT = 100 * SHARED;
    private static final long REFUSES = 100 * SUSPECT;

    private final Overlay overlay;
    private final RouteFailures failures;
    private final Map<GlobalId, List<Route>> found = new HashMap<>();
    private long foundNanos;

    private record Step(GlobalId from, GlobalId to) {}

    LinkRoutes(Overlay overlay, RouteFailures failures) {
        this.overlay = overlay;
        this.failures = failures;
        this.foundNanos = overlay.nanos();
    }

    /** Returns the best path, and then the one that shares the fewest links with it, in case the best is silent. */
    List<Route> to(GlobalId exit) {
        long now = overlay.nanos();
        if (now - foundNanos >= CACHE_NANOS) {
            foundNanos = now;
            found.clear();
        }
        return found.computeIfAbsent(
                exit,
                key -> search(exit, List.of(), FORBIDDEN)
                        .map(best -> Stream.concat(Stream.of(best), search(exit, steps(best, exit), FORBIDDEN).stream())
                                .distinct()
                                .map(Route::through)
                                .toList())
                        .orElse(List.of()));
    }

    /**
     * Returns the relays of the best path.
     *
     * @param shared links to avoid if possible
     * @param notRelaying the penalty of a member that does not relay
     */
    private Optional<List<GlobalId>> search(GlobalId exit, List<Step> shared, long notRelaying) {
        Map<GlobalId, Long> members = new HashMap<>(); // each look at a member decodes its signed record
        return overlay.links().relaysTo(exit, (from, to, relays) -> {
            long relay = relays == 0 ? 0 : members.computeIfAbsent(from, key -> penalty(exit, from, notRelaying));

            return relay == FORBIDDEN
                    ? FORBIDDEN
                    : relay
                            + (failures.has(Kind.LINK, from, to) ? SUSPECT : 0)
                            + (shared.contains(new Step(from, to)) ? SHARED : 0);
        });
    }

    private long penalty(GlobalId exit, GlobalId relay, long notRelaying) {
        if (isBarred(exit, relay)) {
            return FORBIDDEN;
        }
        if (!overlay.relaysOnPaths(relay)) {
            return notRelaying;
        }
        return failures.has(Kind.REFUSED, relay) ? REFUSES : 0;
    }

    private boolean isBarred(GlobalId exit, GlobalId relay) {
        return overlay.denies(relay) || overlay.excludes(relay) || failures.has(Kind.EXCLUDED, relay, exit);
    }

    private List<Step> steps(List<GlobalId> relays, GlobalId exit) {
        List<Step> steps = new ArrayList<>();
        GlobalId from = overlay.links().self();
        for (GlobalId relay : relays) {
            steps.add(new Step(from, relay));
            from = relay;
        }
        steps.add(new Step(from, exit));
        return steps;
    }

    /** Returns whether the operators of this node, the relays and the exit all allow that route. */
    boolean isAllowed(GlobalId exit, Route route) {
        return route.relays().stream().allMatch(relay -> !isBarred(exit, relay) && overlay.relaysOnPaths(relay));
    }

    /**
     * Returns the path that would work after the fewest changes to members' settings. It has no relays if no change
     * would help.
     */
    RouteChecks.Repair repair(GlobalId exit) {
        List<GlobalId> path = search(exit, List.of(), REFUSES)
                .or(() -> overlay.links()
                        .relaysTo(exit, (from, to, relays) -> relays > 0 && isBarred(exit, from) ? REFUSES : 0))
                .filter(relays -> relays.stream().noneMatch(overlay::denies))
                .orElse(List.of());
        return new RouteChecks.Repair(
                path,
                path.stream().filter(relay -> penalty(exit, relay, REFUSES) > 0).toList(),
                path.stream().filter(relay -> isBarred(exit, relay)).toList());
    }

    /** Records that a circuit was established. */
    void worked(GlobalId exit, Route route) {
        boolean changed = false;
        for (Step step : steps(route.relays(), exit)) {
            changed |= failures.remove(Kind.LINK, step.from, step.to);
        }
        for (GlobalId relay : route.relays()) {
            changed |= failures.remove(Kind.REFUSED, relay);
        }
        if (changed) {
            found.clear();
        }
    }

    /** Records that no circuit could be established. */
    void failed(GlobalId exit, Route route, Overlay.DialFailure failure) {
        GlobalId cause = failure.cause();
        if (cause != null && failure.reason() == HopRefused.Reason.NOT_RELAYING) {
            failures.add(Kind.REFUSED, cause);
        } else if (cause != null && failure.reason() == HopRefused.Reason.EXCLUDED) {
            failures.add(Kind.EXCLUDED, cause, exit);
        } else if (cause == null) {
            suspect(exit, route);
        } else {
            suspect(steps(route.relays(), exit).stream()
                    .filter(step -> step.to.equals(cause))
                    .toList());
        }
        found.clear();
    }

    /** Records that a route broke or was silent, at a place that is not known. */
    void suspect(GlobalId exit, Route route) {
        suspect(steps(route.relays(), exit));
    }

    private void suspect(List<Step> steps) {
        LinkGraph links = overlay.links();
        // A route that leaves the links may have failed where it does so.
        if (steps.stream().allMatch(step -> links.neighbours(step.from).contains(step.to))) {
            steps.forEach(step -> failures.add(Kind.LINK, step.from, step.to));
            found.clear();
        }
    }
}
