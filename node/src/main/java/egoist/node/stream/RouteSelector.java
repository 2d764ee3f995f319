package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.way.RelayPauses;
import egoist.node.stream.way.Way;
import egoist.node.stream.way.WayChoice;
import egoist.node.transport.LegRefused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps, for each exit in use, a circuit by the way that streams take, one by the direct way and one by the relay that may be better. */
final class RouteSelector implements CircuitPool.Watcher {
    private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** The first pause after an answer. The next ones are twice as long each, because a question may take a new connection. */
    private static final long ASK_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long ASK_RARELY_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long ASK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long PROVE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long HEAD_START_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long UNKNOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Of a new circuit: TCP, TLS and the service. */
    private static final int NEW_ROUND_TRIPS = 4;

    private static final int MOST_ASKED = 256;
    private static final int MOST_WAYS = 4;
    /** Relays tried blindly where the exit cannot be asked. */
    private static final int BLIND = 2;

    private final StreamGround ground;
    private final CircuitPool circuits;
    private final Changes changes;
    private final RelayPauses pauses = new RelayPauses();
    private final Map<GlobalId, Exit> exits = new ConcurrentHashMap<>();

    /** Told when new streams to an exit take another way. */
    interface Changes {
        void changed(GlobalId exit, Way to, long roundTripNanos, long directNanos);
    }

    /** An exit in use. */
    private static final class Exit {
        private final WayChoice choice = new WayChoice();
        private final Map<Way, Long> pinged = new HashMap<>();
        /** Relays whose way to this exit is longer than promised. It may be the exit that was wrong, so others still try them. */
        private final RelayPauses longer = new RelayPauses();

        private volatile long usedNanos = System.nanoTime();
        private volatile boolean told;
        private long askedNanos = System.nanoTime() - ASK_NANOS;
        private long askPauseNanos = ASK_NANOS;
    }

    RouteSelector(StreamGround ground, CircuitPool circuits, Changes changes) {
        this.ground = ground;
        this.circuits = circuits;
        this.changes = changes;
    }

    /** The ways a new stream tries, the best first. */
    List<RouteAttempts.Try> ways(GlobalId id) {
        Exit exit = exits.computeIfAbsent(id, one -> new Exit());
        long now = System.nanoTime();
        exit.usedNanos = now;
        List<Way> order = new ArrayList<>(exit.choice.inOrder());
        if (order.stream().allMatch(Way::isDirect)) {
            relaysByDistance(id, Long.MAX_VALUE).stream()
                    .limit(BLIND)
                    .map(Way::new)
                    .forEach(order::add);
        }
        return order.stream()
                .filter(way -> way.relay() == null || mayBeAsked(way.relay(), now))
                .limit(MOST_WAYS)
                .map(way -> new RouteAttempts.Try(way, patience(id, way, exit.choice.roundTripNanos(way))))
                .toList();
    }

    /** Time for one round trip, or for those that a new circuit takes. */
    private long patience(GlobalId exit, Way way, long roundTripNanos) {
        if (roundTripNanos >= 0) {
            return HEAD_START_NANOS + roundTripNanos;
        }
        long micros = way.isDirect() ? ground.distances().roundTripMicros(exit) : -1;
        return HEAD_START_NANOS
                + (micros < 0 ? UNKNOWN_NANOS : TimeUnit.MICROSECONDS.toNanos(NEW_ROUND_TRIPS * micros));
    }

    private boolean mayBeAsked(GlobalId relay, long nowNanos) {
        return !pauses.isPaused(relay, nowNanos) && !ground.denies(relay);
    }

    /** Members that relay and are nearer than that, the nearest first. */
    private List<GlobalId> relaysByDistance(GlobalId exit, long nearerThanMicros) {
        Map<GlobalId, Long> near = new HashMap<>();
        for (GlobalId relay : ground.legs().relays()) {
            long micros = ground.distances().roundTripMicros(relay);
            if (micros >= 0 && micros < nearerThanMicros && !relay.equals(exit)) {
                near.put(relay, micros);
            }
        }
        return near.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.naturalOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A stream took a way that was not the first it tried. */
    void late(GlobalId id, Way way) {
        Exit exit = exits.get(id);
        long now = System.nanoTime();
        if (way.relay() != null) {
            pauses.pause(way.relay(), RelayPauses.Cause.NO_WAY, now);
        }
        circuits.doubt(id, way);
        if (exit != null) {
            tell(id, exit, exit.choice.failed(way, now));
        }
    }

    // What circuits tell.

    @Override
    public void measured(GlobalId id, Way way, long roundTripNanos) {
        Exit exit = exits.get(id);
        if (exit != null) {
            long now = System.nanoTime();
            WayChoice.Outcome outcome = exit.choice.measured(way, roundTripNanos, now);
            if (outcome == WayChoice.Outcome.BROKEN_PROMISE && way.relay() != null) {
                exit.longer.pause(way.relay(), RelayPauses.Cause.LONGER_THAN_PROMISED, now);
            }
            tell(id, exit, outcome);
        }
    }

    private void tell(GlobalId id, Exit exit, WayChoice.Outcome outcome) {
        if (outcome == WayChoice.Outcome.CHANGED) {
            Way now = exit.choice.current();
            changes.changed(id, now, exit.choice.roundTripNanos(now), exit.choice.roundTripNanos(Way.DIRECT));
        }
    }

    @Override
    public void broke(GlobalId id, Way way) {
        if (way.relay() != null) {
            pauses.broke(way.relay(), System.nanoTime());
        }
        failed(id, way);
    }

    @Override
    public void notMade(GlobalId id, Way way, LegRefused.@Nullable Reason reason) {
        if (way.relay() != null) {
            RelayPauses.Cause cause = reason == null
                    ? RelayPauses.Cause.NO_WAY
                    : switch (reason) {
                        case BUSY -> RelayPauses.Cause.BUSY;
                        case NO_WAY -> RelayPauses.Cause.NO_WAY;
                        case NOT_RELAYING -> RelayPauses.Cause.NOT_RELAYING;
                    };
            pauses.pause(way.relay(), cause, System.nanoTime());
        }
        failed(id, way);
    }

    private void failed(GlobalId id, Way way) {
        Exit exit = exits.get(id);
        if (exit != null) {
            tell(id, exit, exit.choice.failed(way, System.nanoTime()));
        }
    }

    // Called now and then by one thread.

    void lookAfter(long nowNanos) {
        exits.forEach((id, exit) -> {
            if (nowNanos - exit.usedNanos > IN_USE_NANOS) {
                exits.remove(id);
                circuits.leave(id);
            }
        });
        exits.forEach((id, exit) -> {
            ask(id, exit, nowNanos);
            GlobalId candidate = exit.choice.candidate(
                    relay -> mayBeAsked(relay, nowNanos) && !exit.longer.isPaused(relay, nowNanos));
            long pause = exit.choice.isProving() ? PROVE_NANOS : PING_NANOS;
            ping(id, exit, Way.DIRECT, pause, nowNanos);
            ping(id, exit, exit.choice.current(), pause, nowNanos);
            if (candidate != null) {
                ping(id, exit, new Way(candidate), pause, nowNanos);
            }
        });
    }

    private void ping(GlobalId id, Exit exit, Way way, long pause, long now) {
        Long before = exit.pinged.get(way);
        if (before == null || now - before >= pause) {
            exit.pinged.put(way, now);
            circuits.measure(id, way);
        }
    }

    private void ask(GlobalId id, Exit exit, long nowNanos) {
        if (nowNanos - exit.askedNanos < (exit.told ? exit.askPauseNanos : ASK_AGAIN_NANOS)) {
            return;
        }
        if (exit.told) {
            exit.askPauseNanos = Math.min(2 * exit.askPauseNanos, ASK_RARELY_NANOS);
        }
        exit.askedNanos = nowNanos;
        long direct = ground.distances().roundTripMicros(id);
        List<GlobalId> nearer = relaysByDistance(id, direct < 0 ? Long.MAX_VALUE : direct).stream()
                .limit(MOST_ASKED)
                .toList();
        ground.distances().ask(id, nearer, told -> {
            Map<GlobalId, Long> sums = new HashMap<>();
            told.forEach((relay, micros) -> {
                long own = ground.distances().roundTripMicros(relay);
                if (own >= 0) {
                    sums.put(relay, TimeUnit.MICROSECONDS.toNanos(own + micros));
                }
            });
            exit.told = true;
            exit.choice.promise(sums);
        });
    }

    /** What is chosen for each exit in use. */
    Map<GlobalId, WayChoice> choices() {
        Map<GlobalId, WayChoice> all = new TreeMap<>();
        exits.forEach((id, exit) -> all.put(id, exit.choice));
        return all;
    }

    /** What is chosen for that exit; null where it is not in use. */
    @Nullable
    WayChoice choice(GlobalId exit) {
        Exit known = exits.get(exit);
        return known == null ? null : known.choice;
    }
}
