package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Direction;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteChoice;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.route.TrafficClass;
import egoist.node.stream.route.Transport;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the route to one member of the overlay for forwarded TCP connections that carry little data, such as SSH
 * sessions. A route is either direct or leads through another member, a relay. The best route has the lowest expected
 * delay, which includes the time for retransmitting lost packets. TCP does not show a lost packet but delivers it late,
 * so this class counts late pings and acknowledgements as losses.
 *
 * <p>{@link RouteRanking} converts a route's losses into extra delay. {@link RouteChoice} picks a promising relay to
 * measure, and decides when the route through it has proved to be faster than the current route.
 */
final class InteractiveRoute {
    private static final long MIN_CHANGE_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** How long after a bulk transfer its queues may still delay other packets. */
    private static final long LOADED_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Overlay overlay;
    private final RouteRanking ranking;
    private final GlobalId exit;
    private final RouteChoice routes = new RouteChoice();
    private final RouteFailures failures;

    /**
     * The routes that were left because of loss. They get few samples afterwards, which must not make them look free of
     * loss.
     */
    private final Set<Route> leftForLoss = new HashSet<>();

    private Choice choice;
    private Route loaded = Route.DIRECT;
    private long loadedNanos;
    private boolean onlyBulk;

    InteractiveRoute(Overlay overlay, RouteRanking ranking, RouteFailures failures, GlobalId exit) {
        this.failures = failures;
        this.overlay = overlay;
        this.ranking = ranking;
        this.exit = exit;
        this.choice = new Choice(Route.DIRECT, Choice.Reason.DEFAULT, overlay.nanos());
        this.loadedNanos = overlay.nanos() - LOADED_NANOS;
        ranking.recordChoice(exit, TrafficClass.INTERACTIVE, choice);
    }

    RouteChoice routeChoice() {
        return routes;
    }

    /** Returns the choice that open streams should follow, or null if its route has not proved to be the best. */
    @Nullable
    Choice toFollow() {
        return choice.reason() == Choice.Reason.FAILOVER || routes.roundTripNanos(choice.route()) < 0 ? null : choice;
    }

    /**
     * Notes that bulk streams are filling a route's queues.
     *
     * @param alone whether no interactive stream is open that the queues could delay
     */
    void markLoaded(Route route, boolean alone, long now) {
        loaded = route;
        loadedNanos = now;
        onlyBulk = alone;
    }

    Optional<Route> loadedRoute(long now) {
        return now - loadedNanos < LOADED_NANOS ? Optional.of(loaded) : Optional.empty();
    }

    /** Sets the predicted round trip through each relay that may be measured. */
    void promise(Map<GlobalId, Long> roundTripNanos) {
        Map<GlobalId, Long> delays = new HashMap<>();
        roundTripNanos.forEach((relay, nanos) -> delays.put(relay, delay(Route.via(relay), nanos)));
        routes.promise(delays);
    }

    /** Returns the relay to measure in addition to the route in use, or null. */
    @Nullable
    GlobalId candidate(Predicate<GlobalId> permitted) {
        return routes.candidate(
                relay -> !failures.has(RouteFailures.Kind.LONGER, relay, exit) && permitted.test(relay));
    }

    private long delay(Route route, long roundTripNanos) {
        return ranking.delayBoundNanos(exit, route, roundTripNanos, leftForLoss.contains(route));
    }

    /** Records the round trip of a ping. */
    void measured(Route route, long sampleNanos, long now) {
        long known = ranking.roundTripNanos(exit, route, Transport.TCP);
        boolean quiet = loadedRoute(now).isEmpty();
        if (known >= 0 && quiet) {
            long lost = sampleNanos - known > TransferGauge.LATE_NANOS ? 1 : 0;
            ranking.recordLoss(exit, route, Transport.TCP, Direction.ROUND_TRIP, 1, lost, now);
        }
        // A transfer's own queue is no reason to change the route of streams that will start after it.
        long nanos = known >= 0 && !quiet && onlyBulk ? Math.min(known, sampleNanos) : sampleNanos;
        ranking.recordRoundTrip(exit, route, Transport.TCP, nanos, now);
        RouteChoice.Outcome outcome = routes.measured(route, delay(route, nanos), now);
        if (outcome == RouteChoice.Outcome.BROKEN_PROMISE && route.relay() != null) {
            // The exit may have reported wrong times, so the relay remains a candidate for others.
            failures.add(RouteFailures.Kind.LONGER, route.relay(), exit);
        } else if (outcome == RouteChoice.Outcome.CHANGED) {
            boolean lossy = ranking.isLossy(exit, choice.route(), Transport.TCP);
            changed(lossy ? Choice.Reason.LOSS : Choice.Reason.ROUND_TRIP, now);
        }
    }

    /**
     * Records how many reports were late on a stream that carries little data, and leaves the route if another loses
     * clearly less.
     */
    void delivered(Route route, TransferGauge.Deliveries reports, long now) {
        if (loadedRoute(now).isPresent()) {
            return;
        }
        ranking.recordLoss(
                exit, route, Transport.TCP, Direction.INBOUND, reports.inbound(), reports.inboundLate(), now);
        ranking.recordLoss(
                exit, route, Transport.TCP, Direction.OUTBOUND, reports.outbound(), reports.outboundLate(), now);
        if (choice.reason() != Choice.Reason.DEFAULT && now - choice.sinceNanos() < MIN_CHANGE_NANOS) {
            return;
        }
        ranking.better(exit, TrafficClass.INTERACTIVE, choice.route(), routes.inOrder(), now)
                .filter(better -> better.reason() == Choice.Reason.LOSS)
                .ifPresent(better -> {
                    routes.adopt(better.route(), now);
                    changed(Choice.Reason.LOSS, now);
                });
    }

    /** Records that a route does not answer. */
    void failed(Route route, long now) {
        if (route.hasAtMostOneRelay() && routes.failed(route, now) == RouteChoice.Outcome.CHANGED) {
            changed(Choice.Reason.FAILOVER, now);
        }
    }

    /** Takes a relay without measuring it, because there is no direct route to compare it with. */
    void adopt(Route route, long predictedNanos, long now) {
        ranking.recordFailure(exit, Route.DIRECT, Transport.TCP);
        routes.failed(Route.DIRECT, now); // discards a measurement from before both nodes were behind a NAT or firewall
        routes.adopt(route, now);
        choose(Choice.Reason.ROUND_TRIP, now);
        overlay.routeChanged(exit, choice, predictedNanos, -1);
    }

    private void choose(Choice.Reason reason, long now) {
        if (reason == Choice.Reason.LOSS) {
            leftForLoss.add(choice.route());
        }
        choice = new Choice(routes.current(), reason, now);
        leftForLoss.remove(choice.route());
        ranking.recordChoice(exit, TrafficClass.INTERACTIVE, choice);
    }

    private void changed(Choice.Reason reason, long now) {
        choose(reason, now);
        if (!choice.route().isDirect() || !overlay.cannotConnect(exit)) {
            overlay.routeChanged(
                    exit,
                    choice,
                    ranking.roundTripNanos(exit, choice.route(), Transport.TCP),
                    ranking.roundTripNanos(exit, Route.DIRECT, Transport.TCP));
        }
    }
}
