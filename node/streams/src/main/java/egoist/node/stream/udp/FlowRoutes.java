package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Direction;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.route.TrafficClass;
import egoist.node.stream.route.Transport;
import egoist.node.stream.udp.Association.Hop;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the route of the UDP datagrams that this node forwards to one other member. A route is either direct or leads
 * through a relay. This class measures the route in use, the direct route, and the most promising of the relayed routes
 * that are not in use. {@link RouteRanking} then says which of them is best.
 *
 * <p>The datagrams are tunnelled over TCP only if no route works for UDP, because one lost TCP packet delays the
 * datagrams of all applications that share the tunnel.
 */
final class FlowRoutes {
    static final long IN_USE_NANOS = TimeUnit.SECONDS.toNanos(1);
    static final long STANDBY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How long the measurement of a relay that is no longer pinged outweighs the members' reports. */
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** Ranks a relay with an unknown round trip to one of the ends after all others. */
    private static final long UNKNOWN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_LEARNED = 4;

    private final FlowContext context;
    private final GlobalId exit;
    private final @Nullable Route pinned;
    private final RouteRanking ranking;
    private final ProbeBudget budget;
    private final LossProbing probing;
    private final Map<Hop, FlowRoute> routes = new LinkedHashMap<>();
    /** Addresses of the exit that hole punching has found, oldest first. */
    private final Deque<InetSocketAddress> learned = new ArrayDeque<>();

    private Map<GlobalId, Integer> ownMicros = Map.of();
    private Map<GlobalId, Integer> exitMicros = Map.of();
    private @Nullable FlowRoute current;
    private Choice.Reason reason = Choice.Reason.DEFAULT;

    FlowRoutes(FlowContext context, GlobalId exit, @Nullable Route pinned, ProbeBudget budget) {
        this.context = context;
        this.exit = exit;
        this.pinned = pinned;
        this.ranking = context.ranking;
        this.budget = budget;
        this.probing = new LossProbing(ranking, exit, budget);
    }

    /** Returns the route in use, or null if no route carries datagrams. */
    @Nullable
    FlowRoute current() {
        return current;
    }

    /** Returns why the route in use was chosen. */
    Choice.Reason reason() {
        return pinned != null ? Choice.Reason.PINNED : reason;
    }

    /** Returns the nearest permitted relays, with this node's round-trip times to them in microseconds. */
    Map<GlobalId, Integer> nearestRelays() {
        return ownMicros;
    }

    /** Stores the exit's round-trip times to relays. */
    void reported(Map<GlobalId, Integer> micros) {
        exitMicros = micros;
    }

    /** Adds an address at which the exit may be reached directly. */
    void learn(InetSocketAddress address, long now) {
        if (!permits(Route.DIRECT)) {
            return;
        }
        learned.remove(address);
        learned.add(address);
        if (learned.size() > MAX_LEARNED) {
            learned.remove();
        }
        routes.computeIfAbsent(new Hop(Route.DIRECT, address), hop -> new FlowRoute(hop, now));
    }

    /** Updates the routes from the node's current knowledge of members and addresses. */
    void refresh(long now) {
        FlowNetwork network = context.network;
        ownMicros = new LinkedHashMap<>();
        if (!Route.DIRECT.equals(pinned)) {
            Map<GlobalId, Integer> all = new LinkedHashMap<>();
            for (GlobalId relay : network.relays()) {
                if (permits(Route.via(relay))
                        && !relay.equals(exit)
                        && !context.denies(relay)
                        && !network.excludes(relay)) {
                    all.put(relay, (int) Math.min(Integer.MAX_VALUE, network.roundTripMicros(relay)));
                }
            }
            all.entrySet().stream()
                    .sorted(Comparator.comparingLong(relay -> nanos(relay.getValue())))
                    .limit(Message.MAX_RELAYS)
                    .forEach(relay -> ownMicros.put(relay.getKey(), relay.getValue()));
        }
        Set<Hop> wanted = new LinkedHashSet<>();
        Stream.concat(network.addresses(exit).stream(), learned.stream())
                .filter(address -> permits(Route.DIRECT))
                .forEach(address -> wanted.add(new Hop(Route.DIRECT, address)));
        for (GlobalId relay : ownMicros.keySet()) {
            network.addresses(relay).forEach(address -> wanted.add(new Hop(Route.via(relay), address)));
        }
        // A working address is kept even if the node no longer lists it.
        routes.entrySet().removeIf(entry -> {
            GlobalId relay = entry.getKey().route().relay();
            boolean permitted = relay == null || ownMicros.containsKey(relay);
            return !wanted.contains(entry.getKey())
                    && !(permitted && entry.getValue().isAlive());
        });
        wanted.forEach(hop -> routes.computeIfAbsent(hop, key -> new FlowRoute(key, now)));
    }

    /** Returns whether the forward's rule permits a route. */
    boolean permits(Route route) {
        return pinned == null || pinned.equals(route);
    }

    /** Returns the permitted relays, best first by the round trips that the two ends have reported. */
    List<GlobalId> bestRelays() {
        return ownMicros.keySet().stream()
                .sorted(Comparator.comparingLong(relay -> nanos(ownMicros.get(relay)) + nanos(exitMicros.get(relay))))
                .toList();
    }

    private static long nanos(@Nullable Integer micros) {
        return micros == null || micros < 0 ? UNKNOWN_NANOS : TimeUnit.MICROSECONDS.toNanos(micros);
    }

    /** Returns the direct route that works or, if none does, one route for each possible address of the exit. */
    List<FlowRoute> direct() {
        List<FlowRoute> all = routes.values().stream()
                .filter(route -> route.route().isDirect())
                .toList();
        if (current != null && all.contains(current)) {
            return List.of(current);
        }
        return all.stream()
                .filter(FlowRoute::isAlive)
                .min(Comparator.comparingLong(FlowRoute::roundTripNanos))
                .map(List::of)
                .orElse(all);
    }

    /** Returns the round-trip time of the direct route, or -1 if that route does not work. */
    long directNanos() {
        return direct().stream().mapToLong(FlowRoute::roundTripNanos).max().orElse(-1);
    }

    /** Returns the routes that are measured now. */
    private List<FlowRoute> measured(long now) {
        List<FlowRoute> measured = new ArrayList<>(direct());
        if (current != null && !measured.contains(current)) {
            measured.add(current);
        }
        routes.values().stream()
                .filter(route -> !route.route().isDirect() && !route.isPaused(now))
                .filter(route -> current == null || !route.route().equals(current.route()))
                .min(Comparator.comparing((FlowRoute route) -> route != probing.candidate())
                        .thenComparing(route -> !route.backoff.allowsEscape(0, now) || !hasRoom(route))
                        .thenComparingLong(route -> estimateNanos(route, now)))
                .ifPresent(measured::add);
        return measured;
    }

    /** Returns whether the flows' traffic is within the rate limit of a route's relay. */
    private boolean hasRoom(FlowRoute route) {
        GlobalId relay = route.route().relay();
        return relay == null || budget.bytesPerSecond() <= context.network.relayRate(relay);
    }

    private long estimateNanos(FlowRoute route, long now) {
        if (route.isAlive() && now - route.answeredNanos() < REMEMBERED_NANOS) {
            return route.roundTripNanos();
        }
        GlobalId relay = route.route().relay();
        return nanos(ownMicros.get(relay)) + nanos(exitMicros.get(relay));
    }

    /** Counts missed pings, and returns the routes to ping now. */
    List<FlowRoute> due(long now) {
        for (FlowRoute route : routes.values()) {
            boolean wasAlive = route.isAlive();
            route.checkTimeout(now);
            if (wasAlive
                    && !route.isAlive()
                    && (current == null || current == route || !current.route().equals(route.route()))) {
                ranking.recordFailure(exit, route.route(), Transport.UDP);
            }
        }
        List<FlowRoute> due = measured(now);
        due.removeIf(route -> {
            boolean often =
                    route == current || (current != null && (current.hasMisses() || isPromising(route, current, now)));
            return !route.isDue(now, often ? IN_USE_NANOS : STANDBY_NANOS);
        });
        return due;
    }

    /** Returns whether a few more pongs may prove that a route is better than the one in use. */
    private boolean isPromising(FlowRoute route, FlowRoute inUse, long now) {
        return route.isAlive()
                && route.backoff.allowsReturn(now)
                && hasRoom(route)
                && RouteRanking.isShorter(route.route(), route.roundTripNanos(), inUse.roundTripNanos())
                && RouteRanking.isShorter(route.route(), expectedDelayNanos(route), expectedDelayNanos(inUse));
    }

    private long expectedDelayNanos(FlowRoute route) {
        return ranking.expectedDelayNanos(exit, route.route(), TrafficClass.DATAGRAMS, route.roundTripNanos());
    }

    /** Returns a route for each probe of loss to send now. */
    List<FlowRoute> probesDue(long now) {
        return probing.due(now);
    }

    /** Passes a pong's measurements on to the ranking. The round trip may be -1. */
    void answered(FlowRoute route, long roundTripNanos, long now) {
        LossCount count = route.loss.take();
        Route path = route.route();
        if (roundTripNanos >= 0) {
            ranking.recordRoundTrip(exit, path, Transport.UDP, roundTripNanos, now);
        }
        ranking.recordLoss(
                exit, path, Transport.UDP, Direction.OUTBOUND, (long) count.sentOut(), (long) count.lostOut(), now);
        ranking.recordLoss(
                exit, path, Transport.UDP, Direction.INBOUND, (long) count.sentBack(), (long) count.lostBack(), now);
    }

    /** Chooses the route to use, and returns whether the choice has changed. */
    boolean choose(long now) {
        FlowRoute before = current;
        boolean works = before != null && before.isAlive() && routes.get(before.hop) == before;
        current = works ? before : null;
        List<FlowRoute> others = measured(now);
        // A route that was measured long ago must answer again before it is used.
        others.removeIf(
                route -> route == before || !route.isAlive() || now - route.answeredNanos() > 2 * STANDBY_NANOS);
        List<Route> order = ranking.rank(
                exit,
                TrafficClass.DATAGRAMS,
                others.stream().map(FlowRoute::route).toList());
        others.sort(Comparator.comparing(FlowRoute::hasMisses).thenComparingInt(route -> order.indexOf(route.route())));
        FlowRoute probed = probing.candidate();
        Choice proved = probing.decide(current, others, now);
        if (proved != null) {
            current = probed;
            reason = proved.reason();
        } else if (current == null) {
            current = others.isEmpty() ? null : others.get(0);
            reason = before == null ? reason : Choice.Reason.FAILOVER;
        } else if (probing.candidate() == null) {
            others.removeIf(route -> route.hasMisses() || !hasRoom(route));
            improve(current, others, now);
        }
        return current != before;
    }

    /** Takes a route with a shorter round trip. A move because of loss needs more evidence than pings give. */
    private void improve(FlowRoute inUse, List<FlowRoute> others, long now) {
        for (FlowRoute route : others) {
            Choice choice = route.isProven(now) && route.backoff.allowsReturn(now)
                    ? ranking.better(exit, TrafficClass.DATAGRAMS, inUse.route(), List.of(route.route()), now)
                            .orElse(null)
                    : null;
            if (choice != null && choice.reason() == Choice.Reason.ROUND_TRIP) {
                current = route;
                reason = choice.reason();
                return;
            }
        }
        others.sort(Comparator.comparingLong(FlowRoute::roundTripNanos));
        probing.consider(inUse, others, now);
    }
}
