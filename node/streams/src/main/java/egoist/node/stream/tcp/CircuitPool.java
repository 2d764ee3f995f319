package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A pool of the encrypted connections (<em>circuits</em>) that this node opens to other members in order to forward its
 * clients' TCP connections. The pool opens circuits on demand, and keeps idle ones for reuse, separately for each
 * destination and route. It also measures the round-trip time of a route by pinging over an idle circuit.
 */
final class CircuitPool implements CircuitEnd.Owner {
    private static final long KEEP_DIRECT_NANOS = TimeUnit.MINUTES.toNanos(5);
    /**
     * How long an idle relayed circuit is kept. It is shorter than for a direct circuit, because each circuit costs
     * its relay two threads.
     */
    private static final long KEEP_RELAYED_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** How long idle circuits in excess of {@link #MAX_IDLE} are kept for the next burst of streams. */
    private static final long KEEP_SURPLUS_NANOS = TimeUnit.SECONDS.toNanos(10);
    /**
     * The interval between pings on an idle circuit. It is longer than the interval between route measurements, which
     * also count as pings.
     */
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(25);

    private static final int MAX_IDLE = 32;
    /**
     * The maximum number of concurrent handshakes on one route. By default a node admits 16 unidentified connections
     * from one address.
     */
    private static final int MAX_DIALS = 12;

    private final Overlay overlay;
    private final Listener listener;
    private final Set<CircuitEnd> circuits = new LinkedHashSet<>();
    private final Map<Key, Lane> lanes = new LinkedHashMap<>();

    private record Key(GlobalId exit, Route route) {}

    /** Receives the successes, failures and round-trip times that the pool observes on each route. */
    interface Listener {
        void measured(GlobalId exit, Route route, long roundTripNanos);

        void connected(GlobalId exit, Route route);

        void dialFailed(GlobalId exit, Route route, Overlay.DialFailure failure);
    }

    /** A request for a circuit. */
    interface Waiter {
        /** Receives the requested circuit and must attach it to a stream or close it. The circuit may already have broken. */
        void granted(CircuitEnd circuit);

        void failed(Route route, Overlay.DialFailure failure);
    }

    /** The idle circuits and the pending requests for one route to one destination node. */
    private final class Lane implements Overlay.Dial {
        private final Key key;
        /** The idle circuits, most recently used first. */
        private final Deque<CircuitEnd> idle = new ArrayDeque<>();

        private final Deque<Waiter> waiters = new ArrayDeque<>();
        private int dials;
        private boolean measurementDue;

        private Lane(Key key) {
            this.key = key;
        }

        private void dial() {
            while (dials < Math.min(MAX_DIALS, Math.max(waiters.size(), measurementDue ? 1 : 0))) {
                dials++;
                overlay.dial(key.exit, key.route, this);
            }
        }

        @Override
        public CircuitEnd connected(CircuitEnd.Io io) {
            dials--;
            CircuitEnd circuit = new CircuitEnd(overlay, key.exit, key.route, io, CircuitPool.this);
            circuits.add(circuit);
            listener.connected(key.exit, key.route);
            offer(circuit);
            dial();
            return circuit;
        }

        private void offer(CircuitEnd circuit) {
            if (measurementDue) {
                measurementDue = false;
                circuit.ping();
            }
            if (waiters.isEmpty()) {
                idle.addFirst(circuit);
            } else {
                waiters.remove().granted(circuit);
            }
        }

        @Override
        public void failed(Overlay.DialFailure failure) {
            dials--;
            measurementDue = false;
            listener.dialFailed(key.exit, key.route, failure);
            List<Waiter> failed = new ArrayList<>();
            boolean all = failure.kind() != Overlay.DialFailure.Kind.TRANSIENT;
            while (!waiters.isEmpty() && (all || (failed.isEmpty() && waiters.size() > dials))) {
                failed.add(waiters.remove());
            }
            failed.forEach(waiter -> waiter.failed(key.route, failure));
            dial();
        }
    }

    CircuitPool(Overlay overlay, Listener listener) {
        this.overlay = overlay;
        this.listener = listener;
    }

    private Lane lane(GlobalId exit, Route route) {
        return lanes.computeIfAbsent(new Key(exit, route), Lane::new);
    }

    /**
     * Requests a circuit. The waiter gets an idle circuit at once, or else the next one that becomes available.
     *
     * @param heardAfterNanos if not null, idle circuits that have been silent since this time are not used
     */
    void request(GlobalId exit, Route route, Waiter waiter, @Nullable Long heardAfterNanos) {
        Lane lane = lane(exit, route);
        CircuitEnd newest = lane.idle.peekFirst();
        if (newest != null && (heardAfterNanos == null || newest.heardNanos() - heardAfterNanos > 0)) {
            waiter.granted(lane.idle.removeFirst());
        } else {
            lane.waiters.add(waiter);
            lane.dial();
        }
    }

    void cancel(GlobalId exit, Route route, Waiter waiter) {
        lane(exit, route).waiters.remove(waiter);
    }

    /**
     * Measures the round-trip time of a route with a ping. The circuit used for it is kept open, because a new
     * handshake costs as many bytes as 15 minutes of pings.
     */
    void measure(GlobalId exit, Route route) {
        Lane lane = lane(exit, route);
        CircuitEnd newest = lane.idle.peekFirst();
        if (newest == null) {
            lane.measurementDue = true;
            lane.dial();
        } else {
            newest.markUsed();
            newest.ping();
        }
    }

    /** Closes the idle circuits of a route that have been silent since that time. */
    void closeSilent(GlobalId exit, Route route, long sinceNanos) {
        for (CircuitEnd circuit : List.copyOf(lane(exit, route).idle)) {
            if (circuit.heardNanos() - sinceNanos <= 0) {
                circuit.close();
            }
        }
    }

    /** Closes the idle circuits to a node that streams no longer go to. */
    void closeIdle(GlobalId exit) {
        for (CircuitEnd circuit : List.copyOf(circuits)) {
            if (circuit.peer().equals(exit) && !circuit.isInUse()) {
                circuit.close();
            }
        }
    }

    @Override
    public void idle(CircuitEnd circuit) {
        lane(circuit.peer(), circuit.route()).offer(circuit);
    }

    @Override
    public void measured(CircuitEnd circuit, long roundTripNanos) {
        listener.measured(circuit.peer(), circuit.route(), roundTripNanos);
    }

    @Override
    public void closed(CircuitEnd circuit) {
        circuits.remove(circuit);
        lane(circuit.peer(), circuit.route()).idle.remove(circuit);
    }

    /** Closes circuits that are dead or have long been unused, and pings the other idle ones. */
    void maintain(long now) {
        List.copyOf(circuits).forEach(circuit -> circuit.maintain(now));
        lanes.values().removeIf(lane -> lane.idle.isEmpty() && lane.waiters.isEmpty() && lane.dials == 0);
        for (Lane lane : List.copyOf(lanes.values())) {
            long keepNanos = lane.key.route.isDirect() ? KEEP_DIRECT_NANOS : KEEP_RELAYED_NANOS;
            int kept = 0;
            for (CircuitEnd circuit : List.copyOf(lane.idle)) {
                if (now - circuit.usedNanos() > (++kept > MAX_IDLE ? KEEP_SURPLUS_NANOS : keepNanos)) {
                    circuit.close();
                } else if (now - circuit.sentNanos() > PING_NANOS) {
                    circuit.ping();
                }
            }
        }
    }

    int size() {
        return circuits.size();
    }

    int inUse() {
        return (int) circuits.stream().filter(CircuitEnd::isInUse).count();
    }

    void closeAll() {
        List.copyOf(circuits).forEach(CircuitEnd::close);
    }
}
