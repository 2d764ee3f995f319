package egoist.node.stream.route;

import egoist.node.identity.GlobalId;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the routes from this node to each destination by round-trip time, packet loss and throughput. The code that
 * forwards TCP connections and UDP datagrams records its measurements here, and asks which of its permitted routes is
 * best.
 *
 * <p>The class is thread-safe and invokes no callbacks, so a caller may hold any other lock.
 */
public final class RouteRanking {
    /** The delay that is as bad for a flow as losing everything: 1 % of loss counts as 40 ms. */
    private static final long DATAGRAM_LOSS_NANOS = TimeUnit.SECONDS.toNanos(4);
    /** What TCP waits, in addition to a round trip, before it sends a lost packet again. */
    private static final long RETRANSMISSION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** The margin for chance when the losses of two routes are compared, in standard deviations of each loss. */
    private static final double CONFIDENCE = 1.5;
    /** The factor by which a relay must carry more than the route in use. */
    private static final double RELAY_GAIN = 1.15;
    /** The factor for the direct route is smaller, because that route costs no other member anything. */
    private static final double DIRECT_GAIN = 1.05;

    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final Map<GlobalId, Destination> destinations = new TreeMap<>();
    private long sweptNanos;

    private static final class Destination {
        private final Map<Route, Measurements> routes = new LinkedHashMap<>();
        private final Map<TrafficClass, Choice> choices = new EnumMap<>(TrafficClass.class);
    }

    private static final class Measurements {
        private final PathEstimate tcp = new PathEstimate();
        private final PathEstimate udp = new PathEstimate();
        private final Map<TrafficClass, Double> throughput = new EnumMap<>(TrafficClass.class);
        private long updatedNanos;

        private PathEstimate path(Transport transport) {
            return transport == Transport.TCP ? tcp : udp;
        }
    }

    // The methods below record measurements.

    public synchronized void recordRoundTrip(GlobalId exit, Route route, Transport transport, long nanos, long now) {
        update(exit, route, now).path(transport).addRoundTrip(Math.max(0, nanos));
    }

    /**
     * Records the fate of packets since the previous call.
     *
     * @param packets how many were sent, including the lost ones
     */
    public synchronized void recordLoss(
            GlobalId exit, Route route, Transport transport, Direction direction, long packets, long lost, long now) {
        if (packets > 0) {
            long bounded = Math.max(0, Math.min(packets, lost));
            update(exit, route, now).path(transport).addLoss(direction, packets, bounded, now);
        }
    }

    /** Records what a class of bulk streams achieved on a route. It replaces the previous value. */
    public synchronized void recordThroughput(
            GlobalId exit, Route route, TrafficClass traffic, double bytesPerSecond, long now) {
        update(exit, route, now).throughput.put(traffic, bytesPerSecond);
    }

    /** Discards the loss that was counted on a route, because it is about to be measured afresh. */
    public synchronized void forgetLoss(GlobalId exit, Route route, Transport transport) {
        find(exit, route).path(transport).clearLoss();
    }

    /** Records that a route does not answer. It ranks last until its round trip is measured again. */
    public synchronized void recordFailure(GlobalId exit, Route route, Transport transport) {
        find(exit, route).path(transport).clearRoundTrips();
    }

    /** Records the route that a class of traffic takes from now on, for {@link #report}; null if it takes none. */
    public synchronized void recordChoice(GlobalId exit, TrafficClass traffic, @Nullable Choice choice) {
        if (choice != null) {
            update(exit, choice.route(), choice.sinceNanos());
            destinations.computeIfAbsent(exit, key -> new Destination()).choices.put(traffic, choice);
        } else if (destinations.containsKey(exit)) {
            destinations.get(exit).choices.remove(traffic);
        }
    }

    private Measurements update(GlobalId exit, Route route, long now) {
        if (destinations.isEmpty() || now - sweptNanos > FORGET_NANOS) {
            forgetOld(now);
        }
        Measurements known = destinations
                .computeIfAbsent(exit, key -> new Destination())
                .routes
                .computeIfAbsent(route, key -> new Measurements());
        known.updatedNanos = now;
        return known;
    }

    private void forgetOld(long now) {
        sweptNanos = now;
        destinations.values().removeIf(destination -> {
            destination.routes.values().removeIf(route -> now - route.updatedNanos > FORGET_NANOS);
            return destination.routes.isEmpty();
        });
    }

    private Measurements find(GlobalId exit, Route route) {
        Destination destination = destinations.get(exit);
        Measurements known = destination == null ? null : destination.routes.get(route);
        return known == null ? new Measurements() : known;
    }

    // The methods below compare routes.

    /** Returns the shortest of a route's latest round trips, or -1. */
    public synchronized long roundTripNanos(GlobalId exit, Route route, Transport transport) {
        return find(exit, route).path(transport).roundTripNanos();
    }

    /** Returns the bytes per second that a class of bulk streams last achieved on a route, or -1. */
    synchronized double throughput(GlobalId exit, Route route, TrafficClass traffic) {
        return find(exit, route).throughput.getOrDefault(traffic, -1.0);
    }

    /** Returns whether a route has lost more packets than chance explains, so that others are worth probing. */
    public synchronized boolean isLossy(GlobalId exit, Route route, Transport transport) {
        return find(exit, route).path(transport).loss(-CONFIDENCE) > 0;
    }

    /**
     * Returns a round trip plus the delay that the route's loss is worth to that traffic. The round trip may be a
     * prediction, for a route that is not being measured.
     */
    public synchronized long expectedDelayNanos(GlobalId exit, Route route, TrafficClass traffic, long roundTripNanos) {
        return delay(
                traffic,
                roundTripNanos,
                find(exit, route).path(traffic.transport()).loss(0));
    }

    /**
     * Returns an upper or lower bound on the expected delay of an interactive stream with the given round-trip time.
     * The bounds allow for chance in the route's measured loss.
     */
    public synchronized long delayBoundNanos(GlobalId exit, Route route, long roundTripNanos, boolean upper) {
        return delay(
                TrafficClass.INTERACTIVE, roundTripNanos, find(exit, route).tcp.loss(upper ? CONFIDENCE : -CONFIDENCE));
    }

    private static long delay(TrafficClass traffic, long roundTripNanos, double loss) {
        long perLoss = traffic == TrafficClass.DATAGRAMS ? DATAGRAM_LOSS_NANOS : roundTripNanos + RETRANSMISSION_NANOS;
        return roundTripNanos + (long) (loss * perLoss);
    }

    /**
     * Returns the routes, best first. Bulk classes rank by throughput, and routes without one by expected delay. Routes
     * without any measurement come last, in the given order.
     */
    public synchronized List<Route> rank(GlobalId exit, TrafficClass traffic, Collection<Route> routes) {
        return routes.stream()
                .sorted(Comparator.comparingDouble(
                                (Route route) -> traffic.isBulk() ? -throughput(exit, route, traffic) : 0)
                        .thenComparingLong(route -> {
                            long nanos = roundTripNanos(exit, route, traffic.transport());
                            return nanos < 0 ? Long.MAX_VALUE : expectedDelayNanos(exit, route, traffic, nanos);
                        }))
                .toList();
    }

    /**
     * Returns the best of the candidates that are clearly better than the route in use, or empty if the traffic should
     * stay. The margins keep traffic from moving between equal routes.
     */
    public synchronized Optional<Choice> better(
            GlobalId exit, TrafficClass traffic, Route inUse, Collection<Route> candidates, long now) {
        for (Route route : rank(exit, traffic, candidates)) {
            Choice.Reason reason = route.equals(inUse) ? null : advantage(exit, traffic, route, inUse);
            if (reason != null) {
                return Optional.of(new Choice(route, reason, now));
            }
        }
        return Optional.empty();
    }

    /** Returns whether a route with the first throughput should replace one with the second. */
    static boolean carriesMore(Route route, double bytesPerSecond, double thanBytesPerSecond) {
        return bytesPerSecond > (route.isDirect() ? DIRECT_GAIN : RELAY_GAIN) * thanBytesPerSecond;
    }

    private Choice.@Nullable Reason advantage(GlobalId exit, TrafficClass traffic, Route route, Route inUse) {
        if (traffic.isBulk()) {
            double used = throughput(exit, inUse, traffic);
            boolean more = used >= 0 && carriesMore(route, throughput(exit, route, traffic), used);
            return more ? Choice.Reason.THROUGHPUT : null;
        }
        PathEstimate other = find(exit, route).path(traffic.transport());
        PathEstimate used = find(exit, inUse).path(traffic.transport());
        if (other.roundTripNanos() < 0 || used.roundTripNanos() < 0) {
            return null;
        }
        // Both losses are taken in favour of the route in use.
        double otherLoss = other.loss(CONFIDENCE);
        double usedLoss = used.loss(-CONFIDENCE);
        long usedDelay = delay(traffic, used.roundTripNanos(), usedLoss);
        if (!isShorter(route, delay(traffic, other.roundTripNanos(), otherLoss), usedDelay)) {
            return null;
        }
        if (!isShorter(route, other.roundTripNanos(), used.roundTripNanos())) {
            return usedLoss > otherLoss ? Choice.Reason.LOSS : null;
        }
        long proven = other.provenRoundTripNanos();
        boolean shorter = proven >= 0 && (route.isDirect() || isShorter(route, proven, usedDelay));
        return shorter ? Choice.Reason.ROUND_TRIP : null;
    }

    /**
     * Returns whether a route's delay justifies leaving the route in use. A relay must save 10 % and 5 ms. Traffic
     * returns to the direct route only when the relay saves less than half of that, so that the choice is stable.
     */
    public static boolean isShorter(Route route, long nanos, long inUseNanos) {
        return route.isDirect()
                ? !RouteChoice.isWorthIt(nanos - 2 * (nanos - inUseNanos), nanos)
                : RouteChoice.isWorthIt(nanos, inUseNanos);
    }

    /** Returns a snapshot of every destination that was measured within the last 30 minutes. */
    public synchronized Map<GlobalId, RouteReport> report(long now) {
        forgetOld(now);
        Map<GlobalId, RouteReport> reports = new TreeMap<>();
        destinations.forEach((exit, destination) -> {
            List<RouteReport.Measured> routes = destination.routes.entrySet().stream()
                    .sorted(Comparator.comparing(entry -> !entry.getKey().isDirect()))
                    .map(entry -> new RouteReport.Measured(
                            entry.getKey(),
                            entry.getValue().tcp.report(),
                            entry.getValue().udp.report(),
                            Map.copyOf(entry.getValue().throughput)))
                    .toList();
            reports.put(exit, new RouteReport(routes, Map.copyOf(destination.choices)));
        });
        return reports;
    }
}
