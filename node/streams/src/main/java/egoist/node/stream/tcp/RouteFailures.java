package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Remembers which routes, relays and overlay links have recently failed to carry forwarded TCP connections, so that new
 * connections try others first. Each kind of failure is forgotten after its own period, which is between 15 seconds and
 * an hour.
 *
 * <p>When a relay refuses a connection or cannot reach the next node, the error reply names the node at fault. The
 * failure is then recorded for that node or for the link to it.
 */
final class RouteFailures {
    /** Breaks within this time count as one, because all circuits of a relay break together. */
    private static final long AT_ONCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier clock;

    /** The time of each latest failure. */
    private final Map<Key, Long> failures = new HashMap<>();

    private record Key(Kind kind, List<GlobalId> members) {}

    /** A kind of failure. Each comment names the members that identify it. */
    enum Kind {
        /** The relays and the exit of a route that did not answer. Its relays may still serve other exits. */
        ROUTE(30),
        /** The two ends of a link. If it is really gone, the announcements show that soon. */
        LINK(15),
        /** A relay that is unreachable or at its limit, or whose circuit broke. */
        RELAY(30),
        /** A relay that has answered that it does not relay for this node. */
        REFUSED(120),
        /** A relay whose circuit broke while it carried a stream. */
        BROKE(600),
        /** A relay whose circuits broke twice. */
        UNRELIABLE(3600),
        /** A relay, and an exit that has excluded it. */
        EXCLUDED(60),
        /** A relay, and an exit to which it is slower than the reported round trips predict. */
        LONGER(600);

        private final long nanos;

        Kind(long seconds) {
            this.nanos = TimeUnit.SECONDS.toNanos(seconds);
        }
    }

    RouteFailures(LongSupplier clock) {
        this.clock = clock;
    }

    void add(Kind kind, GlobalId... members) {
        failures.put(new Key(kind, List.of(members)), clock.getAsLong());
    }

    /** Removes a failure, and returns whether there was one. */
    boolean remove(Kind kind, GlobalId... members) {
        return failures.remove(new Key(kind, List.of(members))) != null;
    }

    boolean has(Kind kind, GlobalId... members) {
        return age(kind, members) < kind.nanos;
    }

    /** Returns the nanoseconds since a failure, or the largest number if there was none. */
    private long age(Kind kind, GlobalId... members) {
        Long failed = failures.get(new Key(kind, List.of(members)));
        return failed == null ? Long.MAX_VALUE : clock.getAsLong() - failed;
    }

    private static GlobalId[] members(GlobalId exit, Route route) {
        return Stream.concat(route.relays().stream(), Stream.of(exit)).toArray(GlobalId[]::new);
    }

    void addRoute(GlobalId exit, Route route) {
        add(Kind.ROUTE, members(exit, route));
    }

    /** Returns the nanoseconds since a route has failed, or the largest number if that is long ago. */
    long age(GlobalId exit, Route route) {
        return age(Kind.ROUTE, members(exit, route));
    }

    /** Records that a relay's circuit broke while it carried a stream. */
    void broke(GlobalId relay) {
        if (age(Kind.BROKE, relay) >= AT_ONCE_NANOS) {
            add(has(Kind.BROKE, relay) ? Kind.UNRELIABLE : Kind.RELAY, relay);
            add(Kind.BROKE, relay);
        }
    }

    /** Returns whether new streams should try other routes first. That is never so for the direct route. */
    boolean isPaused(GlobalId exit, Route route) {
        return (!route.isDirect() && has(Kind.ROUTE, members(exit, route)))
                || isRefused(route)
                || route.relays().stream().anyMatch(relay -> has(Kind.RELAY, relay) || has(Kind.UNRELIABLE, relay));
    }

    boolean isRefused(Route route) {
        return route.relays().stream().anyMatch(relay -> has(Kind.REFUSED, relay));
    }

    void forgetOld() {
        long now = clock.getAsLong();
        failures.entrySet().removeIf(entry -> now - entry.getValue() >= entry.getKey().kind.nanos);
    }
}
