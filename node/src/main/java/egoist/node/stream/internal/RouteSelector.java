package egoist.node.stream.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.way.RelayPauses;
import egoist.node.stream.way.Way;
import egoist.node.stream.way.WayChoice;
import egoist.node.stream.way.internal.RouteRanking;
import egoist.node.stream.way.internal.Transport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Ranks the routes to each node that streams currently go to (an <em>exit</em>). It measures three routes per exit:
 * the one that new streams take, the direct one, and the one through the most promising other relay. If only
 * relays can reach an exit, the one with the best sum of round trips takes the place of the direct route.
 */
final class RouteSelector implements CircuitPool.Listener {
    private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(5);
    /**
     * The initial interval between requests for a destination's round-trip times to relays. The interval doubles,
     * because each request may need a new connection.
     */
    private static final long ASK_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long MAX_ASK_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long ASK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(20);
    /** The interval between pings through a relay while it is being tested as a better route. */
    private static final long TRIAL_PING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long HEAD_START_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long UNKNOWN_ROUND_TRIPS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /**
     * The number of round trips until a stream on a new connection is answered, for the TCP handshake, the TLS
     * handshake and the request for the service.
     */
    private static final int SETUP_ROUND_TRIPS = 4;

    private static final int MAX_ASKED = 256;
    private static final int MAX_MEASURED_RELAYS = 3;
    /** The number of unmeasured relays that are tried when the other routes fail. */
    private static final int FALLBACK_RELAYS = 2;

    private final Overlay overlay;
    private final RouteRanking ranking;
    private final BiConsumer<GlobalId, Way> adopted;
    private final RelayPauses pauses = new RelayPauses();
    /** The time of each relayed route's last failure, kept for as long as its relay is being avoided. */
    private final Map<Way, Long> failedNanos = new HashMap<>();

    private final Map<GlobalId, Exit> exits = new TreeMap<>();

    /** The route measurements for one node that streams currently go to. */
    private static final class Exit {
        private final WayChoice choice = new WayChoice();
        private final Map<Way, Long> pingedNanos = new HashMap<>();
        /**
         * The relays whose measured route to this destination is longer than the reported round-trip times predict.
         * The destination may have reported wrong times, so these relays remain candidates for other destinations.
         */
        private final RelayPauses longer = new RelayPauses();
        /** The relays that the destination's operator has excluded. */
        private final RelayPauses excluded = new RelayPauses();

        private final RelaySums sums;
        private long usedNanos;
        private boolean reachedDirectly;
        private boolean answered;
        private long askedNanos;
        private long askIntervalNanos = ASK_NANOS;

        private Exit(RelaySums sums, long now) {
            this.sums = sums;
            usedNanos = now;
            askedNanos = now - ASK_NANOS;
        }
    }

    /**
     * Creates a selector.
     *
     * @param adopted receives each exit that only relays can reach, with the relay that was just chosen for it
     */
    RouteSelector(Overlay overlay, RouteRanking ranking, BiConsumer<GlobalId, Way> adopted) {
        this.ranking = ranking;
        this.adopted = adopted;
        this.overlay = overlay;
    }

    private Exit exit(GlobalId id) {
        return exits.computeIfAbsent(id, key -> new Exit(new RelaySums(overlay, id), overlay.nanos()));
    }

    void markInUse(GlobalId exit, long now) {
        exit(exit).usedNanos = now;
    }

    /**
     * Returns the routes to try, best first. The direct route is always among them. Relays that failed recently come
     * last, and are tried only because the stream would otherwise fail. Their order rotates, so that a live relay is
     * eventually found among many dead ones.
     */
    List<RouteAttempts.Try> routes(GlobalId id) {
        long now = overlay.nanos();
        markInUse(id, now);
        if (overlay.needsRelay(id)) {
            // The direct route comes last, because it fails at once unless a new attempt is due.
            return Stream.concat(relayedRoutes(id, now).stream(), Stream.of(Way.DIRECT))
                    .map(route -> attempt(id, route))
                    .toList();
        }
        Set<Way> order = new LinkedHashSet<>();
        int relays = 0;
        for (Way route : exit(id).choice.inOrder()) {
            if (route.isDirect() || (isPreferable(id, route, now) && relays++ < MAX_MEASURED_RELAYS)) {
                order.add(route);
            }
        }
        List<Way> others = relaysByDistance(id).stream()
                .map(Way::new)
                .filter(route -> !order.contains(route))
                .toList();
        others.stream()
                .filter(route -> isPreferable(id, route, now))
                .limit(FALLBACK_RELAYS)
                .forEach(order::add);
        others.stream()
                .filter(route -> isPaused(route, now) && isAllowed(id, route))
                .sorted(Comparator.comparingLong(route -> failedNanos.getOrDefault(route, now) - now))
                .limit(FALLBACK_RELAYS)
                .forEach(order::add);
        return order.stream().map(route -> attempt(id, route)).toList();
    }

    /**
     * Returns all allowed routes through relays: the current one, then the others by their sums of round trips, or else
     * by their distance. Relays that failed recently come last, the one that failed longest ago first.
     */
    private List<Way> relayedRoutes(GlobalId id, long now) {
        Exit exit = exit(id);
        Map<GlobalId, Long> sums = exit.sums.nanos();
        Way current = exit.choice.current();
        return relaysByDistance(id).stream()
                .sorted(Comparator.comparingLong(relay -> sums.getOrDefault(relay, Long.MAX_VALUE)))
                .map(Way::new)
                .filter(route -> isAllowed(id, route))
                .sorted(Comparator.comparingLong((Way route) ->
                                isPaused(route, now) ? failedNanos.getOrDefault(route, now) - now : Long.MIN_VALUE)
                        .thenComparing(route -> !route.equals(current)))
                .toList();
    }

    /** Returns a route with its timeout, after which the next route is tried in parallel. */
    RouteAttempts.Try attempt(GlobalId id, Way route) {
        long nanos = exit(id).choice.roundTripNanos(route);
        if (nanos < 0) {
            long micros = route.isDirect() ? overlay.roundTripMicros(id) : -1;
            nanos = micros < 0 ? UNKNOWN_ROUND_TRIPS_NANOS : TimeUnit.MICROSECONDS.toNanos(SETUP_ROUND_TRIPS * micros);
        }
        return new RouteAttempts.Try(route, HEAD_START_NANOS + nanos);
    }

    /** Returns whether the operators of this node, the relay and the destination all allow that route. */
    boolean isAllowed(GlobalId id, Way route) {
        GlobalId relay = route.relay();
        return relay == null
                || (overlay.relayRate(relay) > 0
                        && overlay.relayReaches(relay, id)
                        && !overlay.denies(relay)
                        && !overlay.excludes(relay)
                        && !exit(id).excluded.isPaused(relay, overlay.nanos()));
    }

    private boolean isPaused(Way route, long now) {
        return route.relay() != null && pauses.isPaused(route.relay(), now);
    }

    private boolean isPreferable(GlobalId id, Way route, long now) {
        return !isPaused(route, now) && isAllowed(id, route);
    }

    /** Returns the members that relay, the nearest first and those at an unknown distance last. */
    private List<GlobalId> relaysByDistance(GlobalId exit) {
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

    /**
     * Returns whether a direct connection to that node has worked before. If so, a refused connection means that the
     * node has stopped.
     */
    boolean wasReachedDirectly(GlobalId id) {
        return exit(id).reachedDirectly;
    }

    // The methods below receive reports of successes and failures from streams and their connections.

    /** Avoids a route's relay for one destination, because that destination has excluded the relay. */
    void avoid(GlobalId id, Way route) {
        if (route.relay() != null) {
            exit(id).excluded.pause(route.relay(), RelayPauses.Cause.NOT_RELAYING, overlay.nanos());
        }
    }

    /** Lowers a route's rank for new streams because another route, which was tried later, answered first. */
    void wasSlow(GlobalId id, Way route) {
        pauseAndDemote(id, route, RelayPauses.Cause.NO_WAY);
    }

    /** Lowers a route's rank for new streams because a connection on the route broke while carrying a stream. */
    void broke(GlobalId id, Way route) {
        if (route.relay() != null) {
            pauses.broke(route.relay(), overlay.nanos());
        }
        demote(id, route);
    }

    @Override
    public void connected(GlobalId id, Way route) {
        exit(id).reachedDirectly |= route.isDirect();
    }

    @Override
    public void dialFailed(GlobalId id, Way route, Overlay.DialFailure failure) {
        pauseAndDemote(id, route, failure.relayPause());
    }

    private void pauseAndDemote(GlobalId id, Way route, RelayPauses.Cause cause) {
        if (route.relay() != null) {
            pauses.pause(route.relay(), cause, overlay.nanos());
        }
        demote(id, route);
    }

    private void demote(GlobalId id, Way route) {
        failedNanos.put(route, overlay.nanos());
        Exit exit = exits.get(id);
        if (exit != null) {
            report(id, exit, exit.choice.failed(route, overlay.nanos()));
        }
    }

    @Override
    public void measured(GlobalId id, Way route, long roundTripNanos) {
        Exit exit = exits.get(id);
        if (exit != null && isAllowed(id, route)) {
            long now = overlay.nanos();
            ranking.recordRoundTrip(id, route, Transport.TCP, roundTripNanos, now);
            WayChoice.Outcome outcome = exit.choice.measured(route, roundTripNanos, now);
            if (outcome == WayChoice.Outcome.BROKEN_PROMISE && route.relay() != null) {
                exit.longer.pause(route.relay(), RelayPauses.Cause.LONGER_THAN_PROMISED, now);
            }
            report(id, exit, outcome);
        }
    }

    private void report(GlobalId id, Exit exit, WayChoice.Outcome outcome) {
        Way route = exit.choice.current();
        if (outcome == WayChoice.Outcome.CHANGED && !(route.isDirect() && overlay.needsRelay(id))) {
            overlay.routeChanged(id, route, exit.choice.roundTripNanos(route), exit.choice.roundTripNanos(Way.DIRECT));
        }
    }

    // Periodic work.

    /** Forgets destinations that streams no longer go to, and measures the routes to the others. */
    void maintain(CircuitPool pool, long now) {
        failedNanos.keySet().removeIf(route -> !isPaused(route, now));
        new TreeMap<>(exits).forEach((id, exit) -> {
            if (now - exit.usedNanos > IN_USE_NANOS) {
                exits.remove(id);
                pool.closeIdle(id);
                return;
            }
            if (!isAllowed(id, exit.choice.current())) {
                demote(id, exit.choice.current());
            }
            boolean needsRelay = overlay.needsRelay(id);
            if (needsRelay) {
                chooseRelay(id, exit, now);
            } else {
                askRoundTrips(id, exit, now);
            }
            GlobalId candidate = exit.choice.candidate(
                    relay -> !exit.longer.isPaused(relay, now) && isPreferable(id, new Way(relay), now));
            long interval = exit.choice.isProving() ? TRIAL_PING_NANOS : PING_NANOS;
            for (Way route : List.of(Way.DIRECT, exit.choice.current(), new Way(candidate))) {
                Long before = exit.pingedNanos.get(route);
                if ((before == null || now - before >= interval) && !(needsRelay && route.isDirect())) {
                    exit.pingedNanos.put(route, now);
                    pool.measure(id, route);
                }
            }
        });
    }

    /** Updates the sums of round trips to an exit that only relays can reach, and takes the best if it has no relay. */
    private void chooseRelay(GlobalId id, Exit exit, long now) {
        exit.sums.ask(
                relaysByDistance(id).stream()
                        .filter(relay -> isPreferable(id, new Way(relay), now))
                        .toList(),
                now);
        Map<GlobalId, Long> sums = exit.sums.nanos();
        exit.choice.promise(sums);
        if (!exit.choice.current().isDirect() || exit.sums.isWaiting(now)) {
            return;
        }
        relayedRoutes(id, now).stream()
                .filter(route -> !isPaused(route, now))
                .findFirst()
                .ifPresent(best -> {
                    exit.choice.failed(Way.DIRECT, now); // discards a measurement from before the nodes were hidden
                    exit.choice.adopt(best, now);
                    overlay.routeChanged(id, best, sums.getOrDefault(best.relay(), -1L), -1);
                    adopted.accept(id, best);
                });
    }

    /**
     * Asks a destination for its round-trip times to the relays that are nearer to this node than the destination is.
     */
    private void askRoundTrips(GlobalId id, Exit exit, long now) {
        if (now - exit.askedNanos < (exit.answered ? exit.askIntervalNanos : ASK_AGAIN_NANOS)) {
            return;
        }
        if (exit.answered) {
            exit.askIntervalNanos = Math.min(2 * exit.askIntervalNanos, MAX_ASK_NANOS);
        }
        exit.askedNanos = now;
        long direct = overlay.roundTripMicros(id);
        List<GlobalId> nearer = relaysByDistance(id).stream()
                .filter(relay -> {
                    long micros = overlay.roundTripMicros(relay);
                    return micros >= 0 && (direct < 0 || micros < direct);
                })
                .limit(MAX_ASKED)
                .toList();
        overlay.askRoundTrips(id, nearer, answer -> {
            Map<GlobalId, Long> sums = new HashMap<>();
            answer.forEach((relay, micros) -> {
                long own = overlay.roundTripMicros(relay);
                if (own >= 0) {
                    sums.put(relay, TimeUnit.MICROSECONDS.toNanos(own + micros));
                }
            });
            exit.answered = true;
            exit.choice.promise(sums);
        });
    }

    Map<GlobalId, WayChoice> choices() {
        Map<GlobalId, WayChoice> all = new TreeMap<>();
        exits.forEach((id, exit) -> all.put(id, exit.choice));
        return all;
    }
}
