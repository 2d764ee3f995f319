package egoist.node.stream.route;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses by round-trip time whether forwarded TCP connections to one destination node go directly or through a relay.
 * The round-trip times that members report give a prediction for each relay. If a relay is predicted to save at least
 * 10 % and 5 ms, the route through it is measured. The relay is chosen when three consecutive measurements confirm the
 * saving. The direct route always remains a candidate.
 */
public final class RouteChoice {
    /**
     * The largest ratio of a new route's round-trip time to the current route's that justifies a change. The new route
     * must also save at least 5 ms.
     */
    private static final double SHARE = 0.9;

    private static final long MIN_GAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int PROOFS = 3;
    private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** The processing time that a relay is assumed to add to a round trip, in microseconds. */
    public static final long RELAY_MICROS = 500;

    private static final long RELAY_NANOS = TimeUnit.MICROSECONDS.toNanos(RELAY_MICROS);

    @GuardedBy("this")
    private final Map<Route, Long> measured = new HashMap<>();
    /**
     * Recent round-trip times of the current route. Their minimum is used, because load on this machine can only
     * lengthen them.
     */
    @GuardedBy("this")
    private final Deque<Long> inUse = new ArrayDeque<>();

    @GuardedBy("this")
    private Map<GlobalId, Long> promised = Map.of();

    @GuardedBy("this")
    private Route current = Route.DIRECT;

    @GuardedBy("this")
    private long changedNanos;

    @GuardedBy("this")
    private boolean changed;

    @GuardedBy("this")
    private @Nullable GlobalId tried;

    @GuardedBy("this")
    private int proofs;

    @GuardedBy("this")
    private int misses;

    @GuardedBy("this")
    private long minOfTried = Long.MAX_VALUE;

    @GuardedBy("this")
    private int idle;

    /** Returns whether the first round-trip time is enough shorter than the second to justify a route change. */
    public static boolean isWorthIt(long nanos, long thanNanos) {
        return nanos <= SHARE * thanNanos && thanNanos - nanos >= MIN_GAIN_NANOS;
    }

    /**
     * Sets the predicted round-trip time through each relay: from this node to the relay, plus from the relay to the
     * destination.
     */
    public synchronized void promise(Map<GlobalId, Long> roundTripNanos) {
        promised = Map.copyOf(roundTripNanos);
    }

    /**
     * Returns the relay to measure in addition to the current route, or null: the permitted relay with the best
     * predicted round-trip time. The previous candidate is kept unless another is clearly better, because measuring
     * another relay needs a new connection.
     */
    public synchronized @Nullable GlobalId candidate(Predicate<GlobalId> permitted) {
        Map<GlobalId, Long> offered = new HashMap<>(promised);
        offered.remove(current.relay());
        offered.keySet().removeIf(relay -> !permitted.test(relay));
        Map.Entry<GlobalId, Long> best = offered.entrySet().stream()
                .min(Map.Entry.<GlobalId, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .orElse(null);
        Long before = tried == null ? null : offered.get(tried);
        if (best == null) {
            tryOut(null);
        } else if (!best.getKey().equals(tried) && (before == null || isBetter(best.getValue(), before))) {
            tryOut(best.getKey());
        }
        return tried;
    }

    private synchronized boolean isBetter(long promise, long before) {
        return isWorthIt(promise, before) || (beatsRecentPings(promise) && !beatsRecentPings(before));
    }

    private synchronized void tryOut(@Nullable GlobalId relay) {
        tried = relay;
        proofs = 0;
        misses = 0;
        minOfTried = Long.MAX_VALUE;
    }

    /**
     * Returns whether the candidate relay may prove better than the current route, and should therefore be measured
     * often.
     */
    public synchronized boolean isProving() {
        Long promise = tried == null ? null : promised.get(tried);
        return promise != null && misses < PROOFS && isPromising(promise);
    }

    /**
     * Compares a prediction with the fastest recent ping on the current route. One late ping justifies further pings,
     * but neither a new connection nor a penalty for the relay.
     */
    private synchronized boolean beatsRecentPings(long promise) {
        return inUse.isEmpty() || isWorthIt(promise + RELAY_NANOS, Collections.min(inUse));
    }

    private synchronized boolean isPromising(long promise) {
        Long now = measured.get(current);
        return now == null || isWorthIt(promise + RELAY_NANOS, now);
    }

    /**
     * The effect that a new round-trip measurement has on the choice of route.
     */
    public enum Outcome {
        NOTHING,
        /** New streams take another route from now on. */
        CHANGED,
        /**
         * The measured round trip through the relay is longer than was predicted from the reported round-trip times.
         */
        BROKEN_PROMISE
    }

    /** Records a round trip measured through a circuit on that route. */
    public synchronized Outcome measured(Route route, long roundTripNanos, long nowNanos) {
        measured.put(route, roundTripNanos);
        if (route.equals(current)) {
            inUse.add(roundTripNanos);
            if (inUse.size() > PROOFS) {
                inUse.remove();
            }
        }
        if (tried != null && tried.equals(route.relay()) && !inUse.isEmpty()) {
            return challenged(route, roundTripNanos, Collections.min(inUse), nowNanos);
        }
        Long direct = measured.get(Route.DIRECT);
        if (!route.equals(current) || route.isDirect() || direct == null) {
            return Outcome.NOTHING;
        }
        idle = roundTripNanos < direct ? 0 : idle + 1;
        return idle >= PROOFS && mayChange(nowNanos) ? change(Route.DIRECT, nowNanos) : Outcome.NOTHING;
    }

    private synchronized Outcome challenged(Route route, long roundTripNanos, long minInUse, long nowNanos) {
        minOfTried = Math.min(minOfTried, roundTripNanos);
        if (isWorthIt(roundTripNanos, minInUse)) {
            misses = 0;
            proofs++;
            return proofs >= PROOFS && mayChange(nowNanos) ? change(route, nowNanos) : Outcome.NOTHING;
        }
        Long promise = promised.get(route.relay());
        boolean promisedMore = promise != null && beatsRecentPings(promise);
        proofs = 0;
        misses++;
        if (misses == PROOFS && isWorthIt(minOfTried, minInUse)) {
            misses = 0; // one measurement of this relay was good, so the slow ones may be due to load
            minOfTried = Long.MAX_VALUE;
            return Outcome.NOTHING;
        }
        return promisedMore && misses == PROOFS ? Outcome.BROKEN_PROMISE : Outcome.NOTHING;
    }

    private synchronized boolean mayChange(long nowNanos) {
        return !changed || nowNanos - changedNanos >= MIN_INTERVAL_NANOS;
    }

    private synchronized Outcome change(Route to, long nowNanos) {
        current = to;
        changed = true;
        changedNanos = nowNanos;
        tryOut(null);
        idle = 0;
        inUse.clear();
        Long known = measured.get(to);
        if (known != null) {
            inUse.add(known);
        }
        return Outcome.CHANGED;
    }

    /** Records that a route does not answer. If that route was the current one, the best other route replaces it. */
    public synchronized Outcome failed(Route route, long nowNanos) {
        measured.remove(route);
        if (!route.equals(current)) {
            return Outcome.NOTHING;
        }
        inUse.clear();
        Route next = measured.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Route.DIRECT);
        return next.equals(route) ? Outcome.NOTHING : change(next, nowNanos);
    }

    /**
     * Makes a route the current one without measurements, because there is no direct route to compare it with. Other
     * relays can replace it as usual.
     */
    public synchronized void adopt(Route route, long nowNanos) {
        change(route, nowNanos);
    }

    /** Returns the route of new streams. */
    public synchronized Route current() {
        return current;
    }

    /** Returns when the route last changed; empty if it never did. */
    public synchronized OptionalLong changedNanos() {
        return changed ? OptionalLong.of(changedNanos) : OptionalLong.empty();
    }

    /** Returns the routes that may work, in the order in which a stream tries them. */
    public synchronized List<Route> inOrder() {
        List<Route> order = new ArrayList<>();
        order.add(current);
        measured.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.naturalOrder()))
                .map(Map.Entry::getKey)
                .filter(route -> !order.contains(route))
                .forEach(order::add);
        if (!order.contains(Route.DIRECT)) {
            order.add(Route.DIRECT);
        }
        return order;
    }

    /** Returns the latest round trip of that route, or -1. */
    public synchronized long roundTripNanos(Route route) {
        return measured.getOrDefault(route, -1L);
    }
}
