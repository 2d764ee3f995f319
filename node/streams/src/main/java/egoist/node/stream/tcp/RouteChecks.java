package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether relays can carry forwarded TCP connections to a member to which this node cannot connect directly.
 * Members announce that they act as relays, but do not announce which clients they serve or which members they can
 * reach. Only a test connection gives a sure answer. This class opens one in advance to each member that is the
 * destination of a forwarded port, so that no client has to wait for the test. For all other members, it only predicts
 * the answer from the overlay's links and the list of relays.
 *
 * <p>The test is repeated every 15 minutes, or every 30 s while it fails.
 */
public final class RouteChecks {
    /** How long a success holds, unless the route fails. A handshake costs as many bytes as the pings of this time. */
    private static final long VALID_NANOS = TimeUnit.MINUTES.toNanos(15);

    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final int MAX_RELAYS = 4;

    private final Overlay overlay;
    private final RouteSelector selector;
    private final LinkRoutes paths;
    private final RouteFailures failures;
    private final Map<Subject, Check> checks = new HashMap<>();

    /**
     * A member to check.
     *
     * @param pinned whether only paths over the links count
     */
    public record Subject(GlobalId exit, boolean pinned) {}

    /**
     * The path that would work after the fewest changes to members' settings.
     *
     * @param missing those of its relays that do not relay for this node
     * @param excluded those of its relays that this node or the exit excludes
     */
    public record Repair(List<GlobalId> relays, List<GlobalId> missing, List<GlobalId> excluded) {}

    private static final class Check {
        /** The current round, or null before its first attempt. */
        private @Nullable RouteAttempts attempts;

        private @Nullable Route trying;
        private @Nullable Route working;

        /** Whether every route failed in the latest round. */
        private boolean hopeless;

        /** When the attempt began, the route worked or the round ended. */
        private long sinceNanos;
    }

    RouteChecks(Overlay overlay, RouteSelector selector, LinkRoutes paths, RouteFailures failures) {
        this.overlay = overlay;
        this.selector = selector;
        this.paths = paths;
        this.failures = failures;
    }

    private Stream<Check> checksOf(GlobalId exit, Route route) {
        return Stream.of(false, true)
                .flatMap(pinned -> Stream.ofNullable(checks.get(new Subject(exit, pinned)))
                        .filter(check -> !pinned
                                || route.equals(check.trying)
                                || paths.to(exit).contains(route)));
    }

    /** Records that a circuit of a check or a stream has reached the exit. */
    void worked(GlobalId exit, Route route) {
        checksOf(exit, route).forEach(check -> {
            check.working = route;
            check.trying = null;
            check.hopeless = false;
            check.sinceNanos = overlay.nanos();
            check.attempts = null;
        });
    }

    /** Records that a route has failed for a check or a stream. */
    void failed(GlobalId exit, Route route) {
        for (boolean pinned : List.of(false, true)) {
            Check check = checks.get(new Subject(exit, pinned));
            if (check != null) {
                check.working = route.equals(check.working) ? null : check.working;
                check.trying = route.equals(check.trying) ? null : check.trying;
            }
        }
    }

    /** Advances the checks of the members of port forwards, and forgets the others. */
    void maintain(Set<Subject> subjects, CircuitPool pool) {
        long now = overlay.nanos();

        checks.keySet().retainAll(subjects);
        for (Subject subject : subjects) {
            if (subject.pinned || overlay.cannotConnect(subject.exit)) {
                advance(subject, checks.computeIfAbsent(subject, key -> new Check()), pool, now);
            } else {
                checks.remove(subject);
            }
        }
    }

    private void advance(Subject subject, Check check, CircuitPool pool, long now) {
        long age = now - check.sinceNanos;
        if (check.working != null && age < VALID_NANOS && paths.isAllowed(subject.exit, check.working)) {
            return;
        }
        check.working = null;
        RouteAttempts attempts = check.attempts;
        if (attempts == null || (check.hopeless && age >= REPEAT_NANOS && !attempts.hasUntried())) {
            attempts = new RouteAttempts(List.of(), now);
            check.attempts = attempts;
        }
        if (check.trying != null && !attempts.isDue(now)) {
            return;
        }
        Stream.concat(paths.to(subject.exit).stream(), subject.pinned ? Stream.empty() : relays(subject.exit))
                .map(route -> new RouteAttempts.Try(route, ANSWER_NANOS))
                .forEach(attempts::add);
        check.trying = attempts.hasUntried() ? attempts.next(now, true) : null;
        if (check.trying != null) {
            check.sinceNanos = now;
            pool.measure(subject.exit, check.trying);
        } else if (!check.hopeless) {
            check.hopeless = true;
            check.sinceNanos = now;
        }
    }

    private Stream<Route> relays(GlobalId exit) {
        return selector.reachableRelays(exit).stream().limit(MAX_RELAYS);
    }

    /**
     * Returns whether streams can reach a member, by the latest check, or else as far as the links and the advertised
     * relays show.
     */
    public boolean hasRoute(Subject subject) {
        GlobalId exit = subject.exit;
        Check check = checks.get(subject);
        if (check != null && (check.hopeless || check.working != null)) {
            return !check.hopeless;
        }
        if (!subject.pinned) {
            boolean hidden = overlay.needsRelay(exit); // any reachable relay is assumed to reach the exit
            if (selector.reachableRelays(exit).stream()
                    .anyMatch(route -> !failures.isRefused(route)
                            && (hidden || overlay.links().mayBeLinked(exit, route.relay())))) {
                return true;
            }
        }
        return paths.to(exit).stream().anyMatch(route -> !failures.isRefused(route));
    }

    public Repair repair(GlobalId exit) {
        return paths.repair(exit);
    }
}
