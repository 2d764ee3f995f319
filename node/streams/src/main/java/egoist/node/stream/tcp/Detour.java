package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the fallback route to a member that this node could reach neither directly nor through a single relay.
 * Forwarded TCP connections to that member then take a <em>detour</em>, a path along the overlay's links. Meanwhile,
 * the direct route and the routes through one relay are retried in the background. The first of these routes that works
 * is called the <em>shortcut</em>, and the connections move to it.
 */
final class Detour {
    /** The first pause between attempts through relays. It doubles after each round, because each costs its relay a dial. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private @Nullable Route path;
    private @Nullable Route shortcut;
    private RouteAttempts attempts = new RouteAttempts(List.of(), 0);

    /** Returns the path that new streams take, or null if they need none. */
    @Nullable
    Route path() {
        return path;
    }

    /** Returns the latest other route that worked and has not failed since, or null. */
    @Nullable
    Route shortcut() {
        return shortcut;
    }

    /** Records that a stream has taken a path. Returns whether it differs from the previous path. */
    boolean take(Route taken, long now) {
        if (path == null) {
            attempts = new RouteAttempts(List.of(), now + FIRST_PAUSE_NANOS);
        }
        boolean changed = !taken.equals(path);
        path = taken;
        shortcut = null;
        return changed;
    }

    /** Records that the direct route or a route through one relay works. Returns whether that ends the detour. */
    boolean worked(Route route) {
        boolean ends = path != null;
        path = null;
        shortcut = route;
        return ends;
    }

    void failed(Route route) {
        shortcut = route.equals(shortcut) ? null : shortcut;
    }

    /** Tries the next of the relays if that is due. */
    void tryRelay(GlobalId exit, Supplier<List<Route>> relays, CircuitPool pool, long now) {
        if (!attempts.isDue(now)) {
            return;
        }
        List<Route> all = relays.get();
        if (!attempts.routes().equals(Set.copyOf(all))) {
            attempts = new RouteAttempts(
                    all.stream()
                            .map(route -> new RouteAttempts.Try(route, FIRST_PAUSE_NANOS))
                            .toList(),
                    now);
        }
        Route next = attempts.next(now, false);
        if (next != null) {
            pool.measure(exit, next);
        }
    }
}
