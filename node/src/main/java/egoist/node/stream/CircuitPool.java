package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Circuit;
import egoist.node.stream.circuit.Refusal;
import egoist.node.stream.way.Way;
import egoist.node.transport.Leg;
import egoist.node.transport.LegRefused;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The circuits that start at this node. They are created on demand and kept for later streams. */
final class CircuitPool implements Circuit.Owner {
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** Greatest number over relays. Each costs its relay two threads. */
    private static final long KEPT_RELAYED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Longer than the pause between two measurements, which are pings themselves. */
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(25);

    private final StreamGround ground;
    private final CircuitHandshake proof;
    private final Set<Circuit> all = ConcurrentHashMap.newKeySet();
    private final Map<Route, Deque<Circuit>> free = new HashMap<>();
    private final Set<Route> beingMade = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Watcher watcher;
    private volatile boolean closed;

    private record Route(GlobalId exit, Way way) {
        private static Route of(Circuit circuit) {
            return new Route(circuit.other(), circuit.way());
        }
    }

    /** Receives the state of ways. Called by threads that carry data, so implementations must return quickly. */
    interface Watcher {
        void measured(GlobalId exit, Way way, long roundTripNanos);

        /** A circuit with a stream broke. */
        void broke(GlobalId exit, Way way);

        /** @param reason why the relay refused; null if it did not */
        void notMade(GlobalId exit, Way way, LegRefused.@Nullable Reason reason);
    }

    /** A request for a circuit. */
    interface Wish {
        /** Receives a circuit for exclusive use. It may have broken already. */
        void granted(Circuit circuit);

        void failed(IOException why);
    }

    CircuitPool(StreamGround ground) {
        this.ground = ground;
        this.proof = new CircuitHandshake(ground);
    }

    /** Provides a free circuit at once, or creates one on another thread. */
    void wish(GlobalId exit, Way way, Wish wish) {
        Circuit kept = takeFree(new Route(exit, way));
        if (kept != null) {
            wish.granted(kept);
        } else if (!ground.threads().begin("circuit", () -> make(exit, way, wish))) {
            wish.failed(new IOException("this machine has no thread left"));
        }
    }

    private synchronized @Nullable Circuit takeFree(Route route) {
        Deque<Circuit> there = free.get(route);
        if (there == null) {
            return null;
        }
        there.removeIf(Circuit::isClosed);
        return there.pollFirst();
    }

    private void make(GlobalId exit, Way way, Wish wish) {
        Circuit circuit;
        try {
            circuit = made(exit, way);
        } catch (IOException e) {
            Watcher told = watcher;
            if (told != null && !closed) {
                told.notMade(exit, way, LegRefused.in(e));
            }
            wish.failed(e);
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            wish.failed(new IOException("interrupted", e));
            return;
        }
        wish.granted(circuit);
        circuit.run();
    }

    private Circuit made(GlobalId exit, Way way) throws IOException, InterruptedException {
        GlobalId relay = way.relay();
        Leg leg = relay == null
                ? ground.legs().call(exit, Leg.Errand.CALL, ground.self())
                : ground.legs().call(relay, Leg.Errand.OPEN, exit);
        try {
            Circuit circuit = new Circuit(leg, proof.toExit(leg, exit), exit, way, this);
            all.add(circuit);
            if (closed) {
                throw new IOException("this node is stopping");
            }
            return circuit;
        } catch (IOException | RuntimeException e) {
            leg.close();
            throw e;
        }
    }

    @Override
    public void opened(Circuit circuit, int service, long number) {
        try {
            circuit.refuse(new Refusal(Refusal.Reason.NOT_EXPOSED, "")); // only the entry may start streams
        } catch (IOException e) {
            circuit.close();
        }
    }

    @Override
    public synchronized void free(Circuit circuit) {
        if (!closed && !circuit.isClosed()) {
            free.computeIfAbsent(Route.of(circuit), route -> new ArrayDeque<>()).addFirst(circuit);
        }
    }

    @Override
    public void measured(Circuit circuit, long roundTripNanos) {
        Watcher told = watcher;
        if (told != null) {
            told.measured(circuit.other(), circuit.way(), roundTripNanos);
        }
    }

    void watch(Watcher by) {
        watcher = by;
    }

    /**
     * Measures the round trip by that way, through a circuit that is free or is made for it. That circuit is kept: to make another one
     * takes as many bytes as pings of a quarter of an hour.
     */
    void measure(GlobalId exit, Way way) {
        Route route = new Route(exit, way);
        Circuit kept = takeFree(route);
        if (kept != null) {
            kept.keep();
            kept.ping();
            free(kept);
        } else if (beingMade.add(route)) {
            wish(exit, way, new Wish() {
                @Override
                public void granted(Circuit circuit) {
                    beingMade.remove(route);
                    circuit.ping();
                    free(circuit);
                }

                @Override
                public void failed(IOException why) {
                    beingMade.remove(route);
                }
            });
        }
    }

    /** Closes circuits by that way that carry nothing: one like them did not answer. */
    void doubt(GlobalId exit, Way way) {
        Route route = new Route(exit, way);
        for (Circuit dead = takeFree(route); dead != null; dead = takeFree(route)) {
            dead.close();
        }
    }

    /** Closes circuits to that exit that carry nothing: no stream went there for long. */
    void leave(GlobalId exit) {
        for (Circuit circuit : all) {
            if (circuit.other().equals(exit) && !circuit.isBusy()) {
                circuit.close();
            }
        }
    }

    @Override
    public void closed(Circuit circuit, boolean cut) {
        Watcher told = watcher;
        if (cut && told != null && !closed) {
            told.broke(circuit.other(), circuit.way());
        }
        all.remove(circuit);
        synchronized (this) {
            free.computeIfPresent(Route.of(circuit), (route, there) -> {
                there.remove(circuit);
                return there.isEmpty() ? null : there;
            });
        }
    }

    /** Closes circuits that are dead, of denied nodes or long unused. Pings the others. */
    void lookAfter(long nowNanos) {
        for (Circuit circuit : all) {
            GlobalId relay = circuit.way().relay();
            if (circuit.isSilent(nowNanos)
                    || ground.denies(circuit.other())
                    || (relay != null && ground.denies(relay))) {
                circuit.close();
            }
        }
        for (Circuit circuit : tooOld(nowNanos)) {
            circuit.close();
        }
        for (Circuit circuit : all) {
            if (!circuit.isBusy() && nowNanos - circuit.saidNanos() > PING_NANOS) {
                circuit.ping();
            }
        }
    }

    private synchronized List<Circuit> tooOld(long nowNanos) {
        Deque<Circuit> old = new ArrayDeque<>();
        for (Deque<Circuit> there : free.values()) {
            for (Iterator<Circuit> each = there.iterator(); each.hasNext(); ) {
                Circuit circuit = each.next();
                long kept = circuit.way().isDirect() ? KEPT_NANOS : KEPT_RELAYED_NANOS;
                if (nowNanos - circuit.freeNanos() > kept) {
                    each.remove();
                    old.add(circuit);
                }
            }
        }
        return List.copyOf(old);
    }

    Set<Circuit> all() {
        return all;
    }

    void closeAll() {
        all.forEach(Circuit::close);
    }

    void close() {
        closed = true;
        closeAll();
    }
}
