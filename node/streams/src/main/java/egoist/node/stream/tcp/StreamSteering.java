package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.route.ThroughputTrials;
import egoist.node.stream.route.TrafficClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Moves open forwarded TCP connections to the best route for their kind of traffic. Interactive connections take the
 * route with the lowest delay, which {@link RouteSelector} supplies. Bulk transfers take the route with the highest
 * throughput, which {@link ThroughputTrials} finds. All bulk transfers with the same destination and direction compete
 * for the same bandwidth, so they are measured and moved as one group.
 */
final class StreamSteering {
    /** How long the best route for bulk streams is remembered after their last transfer. */
    private static final long REMEMBER_NANOS = TimeUnit.MINUTES.toNanos(30);
    /** The pause in a transfer after which a trial can no longer be compared with what came before. */
    private static final long TRIAL_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The number of small streams in a row after which a service's next stream is not expected to be bulk. */
    private static final int MAX_SMALL_STREAMS = 3;

    private static final double NANOS_PER_SECOND = 1e9;

    private final Overlay overlay;
    private final RouteRanking ranking;
    private final RouteSelector selector;
    private final CircuitPool pool;
    private final List<Watched> streams = new ArrayList<>();
    private final Map<Key, Group> groups = new LinkedHashMap<>();
    private final Map<Service, Habit> habits = new HashMap<>();
    private long sampledNanos;

    /** Identifies a group. Streams that are pinned to a route form their own, which is only measured. */
    private record Key(
            GlobalId exit, TrafficClass traffic, @Nullable Route pinned) {}

    private record Service(GlobalId exit, int number) {}

    /** The class of a service's latest bulk stream, and the number of small streams since. */
    private record Habit(TrafficClass traffic, int smallStreams) {}

    private static final class Watched {
        private final EntryStream stream;
        private final StreamActivity activity;
        /** The latest choice for interactive streams that this stream was told to follow. */
        private @Nullable Choice followed;

        /** The stream's route at the latest sample. Streams on a detour are not sampled. */
        private Route route = Route.DIRECT;

        private Watched(EntryStream stream, StreamActivity activity) {
            this.stream = stream;
            this.activity = activity;
        }

        private Service service() {
            return new Service(stream.peer, stream.request().service());
        }
    }

    private final class Group implements ThroughputTrials.Routes {
        private final Key key;
        private final ThroughputTrials trials;
        private final List<Watched> transferring = new ArrayList<>();
        private long activeNanos;

        private Group(Key key, Route route, long now) {
            this.key = key;
            this.trials = new ThroughputTrials(
                    ranking, key.exit, key.traffic, this, new Choice(route, Choice.Reason.DEFAULT, now));
        }

        @Override
        public ThroughputTrials.Candidate describe(Route route) {
            return selector.describe(key.exit, route);
        }

        @Override
        public List<ThroughputTrials.Candidate> alternatives(Route inUse) {
            return key.pinned == null ? selector.alternatives(key.exit, inUse) : List.of();
        }

        @Override
        public void changed(Route route, double rate, double previousRate) {
            overlay.bulkRouteChanged(key.exit, key.traffic, route, rate, previousRate);
        }

        private void advance(double seconds, boolean alone, long now) {
            activeNanos = now;
            long bytes = 0;
            boolean limited = false;
            boolean draining = false;
            Map<Route, Integer> users = new LinkedHashMap<>();
            for (Watched one : transferring) {
                bytes += one.activity.bytes();
                limited |= one.activity.isLimited();
                draining |= one.stream.isDraining();
                users.merge(one.route, 1, Integer::sum);
            }
            Route used = Collections.max(users.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            selector.interactive(key.exit).markLoaded(used, alone, now);
            Optional<Route> before = trials.route();
            if (!draining) { // otherwise the data still come from the previous route
                trials.add(new ThroughputTrials.Sample(used, bytes, seconds, limited), now);
            }
            Optional<Route> route = trials.route().filter(next -> selector.isAllowed(key.exit, next));
            if (route.isPresent() && !route.equals(before) && trials.isOnTrial()) {
                pool.measure(key.exit, used); // opens a circuit for the return
            }
            route.ifPresent(next -> transferring.forEach(one -> one.stream.steer(next, now)));
        }
    }

    StreamSteering(Overlay overlay, RouteRanking ranking, RouteSelector selector, CircuitPool pool) {
        this.overlay = overlay;
        this.ranking = ranking;
        this.selector = selector;
        this.pool = pool;
        this.sampledNanos = overlay.nanos();
    }

    /** Adds a new stream. If its service's latest streams were bulk streams, it opens on their route. */
    void add(EntryStream stream, long now) {
        Habit habit = habits.get(new Service(stream.peer, stream.request().service()));
        TrafficClass expected = habit == null ? TrafficClass.INTERACTIVE : habit.traffic;
        streams.add(new Watched(stream, new StreamActivity(stream, expected, now)));
        Group group = groups.get(new Key(stream.peer, expected, stream.request().pinned()));
        if (group != null) {
            group.trials.route().ifPresent(stream::openOn);
        }
    }

    /** Moves all streams to an exit, except bulk streams that have found their own route. */
    void moveAll(GlobalId exit, Route route) {
        for (Watched one : List.copyOf(streams)) {
            Group group = groups.get(new Key(exit, one.activity.traffic(), null));
            if (one.stream.peer.equals(exit)
                    && (group == null || group.trials.route().isEmpty())) {
                one.stream.steer(route, overlay.nanos());
            }
        }
    }

    void maintain(long now) {
        if (now == sampledNanos) {
            return;
        }
        double seconds = (now - sampledNanos) / NANOS_PER_SECOND;
        sampledNanos = now;
        Set<GlobalId> interactive = new HashSet<>();
        for (Watched one : List.copyOf(streams)) {
            Optional<Route> route = selector.offered(one.stream.route());
            if (one.stream.hasOpened() && route.isPresent()) {
                one.route = route.get();
                observe(one, now);
                if (!one.activity.traffic().isBulk()) {
                    interactive.add(one.stream.peer);
                }
            }
        }
        streams.removeIf(one -> one.stream.isFinished());
        groups.forEach((key, group) -> {
            if (!group.transferring.isEmpty()) {
                group.advance(seconds, !interactive.contains(key.exit), now);
                group.transferring.clear();
            } else if (now - group.activeNanos > TRIAL_PAUSE_NANOS) {
                group.trials.cancelTrial();
            }
        });
        forgetUnused(now);
    }

    private void observe(Watched one, long now) {
        EntryStream stream = one.stream;
        one.activity.sample(now);
        TransferGauge.Deliveries deliveries = stream.gauge.takeDeliveries();
        TrafficClass traffic = one.activity.traffic();
        if (traffic.isBulk()) {
            one.followed = null;
            if (one.activity.isTransferring()) {
                Key key = new Key(stream.peer, traffic, stream.request().pinned());
                groups.computeIfAbsent(key, absent -> new Group(key, one.route, now))
                        .transferring
                        .add(one);
            }
        } else if (one.activity.isThin() && !deliveries.equals(TransferGauge.Deliveries.NONE)) {
            selector.interactive(stream.peer).delivered(one.route, deliveries, now);
        }
        if (one.activity.isInteracting(now) && stream.request().pinned() == null) {
            selector.markActive(stream.peer, now);
            follow(one, now);
        }
        learnHabit(one);
    }

    /** An idle stream stays where it is, so that a change of route does not start a handshake for every open stream. */
    private void follow(Watched one, long now) {
        Choice choice = selector.interactive(one.stream.peer).toFollow();
        if (choice != null && !choice.equals(one.followed)) {
            one.followed = choice;
            one.stream.steer(choice.route(), now);
        }
    }

    private void learnHabit(Watched one) {
        boolean large = one.stream.sentBytes() + one.stream.receivedBytes() >= StreamActivity.BULK_BYTES;
        if (large && one.activity.traffic().isBulk() && one.activity.isTransferring()) {
            habits.put(one.service(), new Habit(one.activity.traffic(), 0));
        } else if (!large && one.stream.isFinished()) {
            habits.computeIfPresent(
                    one.service(),
                    (service, habit) -> habit.smallStreams + 1 < MAX_SMALL_STREAMS
                            ? new Habit(habit.traffic, habit.smallStreams + 1)
                            : null);
        }
    }

    private void forgetUnused(long now) {
        for (Group group : List.copyOf(groups.values())) {
            Key key = group.key;
            if (now - group.activeNanos > REMEMBER_NANOS) {
                groups.remove(key);
                habits.entrySet()
                        .removeIf(habit ->
                                habit.getKey().exit.equals(key.exit) && habit.getValue().traffic == key.traffic);
                if (key.pinned == null) {
                    ranking.recordChoice(key.exit, key.traffic, null);
                }
            }
        }
    }
}
