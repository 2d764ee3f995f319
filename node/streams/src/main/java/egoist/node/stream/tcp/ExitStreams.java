package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.transport.SeenNumbers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * Manages the TCP connections (<em>streams</em>) that other nodes of the overlay forward to services on this node. It
 * handles their requests to open a stream or to resume an interrupted one, and periodically lets each stream check its
 * timeouts. The requests arrive on encrypted connections between the nodes (<em>circuits</em>). This class also holds
 * those circuits, and limits how many of them may stay idle.
 */
public final class ExitStreams {
    /**
     * How long the numbers of started streams are remembered, so that a request delayed by an outage cannot start its
     * stream a second time. TCP stops retransmitting such a request within this time.
     */
    private static final Duration NUMBER_MEMORY = Duration.ofMinutes(20);
    /**
     * The number of idle circuits that are always allowed, so that members can measure routes and receive refusals.
     */
    private static final int MIN_IDLE = 8;
    /**
     * The divisor that limits idle connections: one member may keep at most the node's limit on streams divided by
     * this number.
     */
    private static final int IDLE_SHARE = 4;

    private final Overlay overlay;
    private final StreamMemory memory;
    private final Services services;
    private final IntSupplier maxStreams;
    private final SeenNumbers seen;
    private final Set<CircuitEnd> circuits = new LinkedHashSet<>();
    private final Map<Key, ExitStream> streams = new LinkedHashMap<>();
    private final Set<GlobalId> toProbe = new HashSet<>();
    private final CircuitEnd.Owner owner = new Requests();

    /**
     * Identifies a stream by the node that opened it and its number. TLS proves that node's id, so no other node can
     * resume its streams.
     */
    private record Key(GlobalId entry, long number) {}

    /** Connects streams to local services. */
    public interface Services {
        /** Creates the object for a connection to a service, without connecting yet. */
        Service create(GlobalId entry, int service);
    }

    /** The connection to a service. */
    public interface Service extends Application {
        /**
         * Starts connecting to the service. The implementation must later call {@link ExitStream#accept} or
         * {@link ExitStream#refuse}.
         */
        void connect(ExitStream stream);
    }

    public ExitStreams(Overlay overlay, StreamMemory memory, Services services, IntSupplier maxStreams) {
        this.overlay = overlay;
        this.memory = memory;
        this.services = services;
        this.maxStreams = maxStreams;
        this.seen = new SeenNumbers(NUMBER_MEMORY, overlay::nanos);
    }

    /** Adds an incoming circuit after the node that opened it has proved its identity. */
    public CircuitEnd add(GlobalId entry, Route route, CircuitEnd.Io io) {
        CircuitEnd circuit = new CircuitEnd(overlay, entry, route, io, owner);
        circuits.add(circuit);
        return circuit;
    }

    private final class Requests implements CircuitEnd.Owner {
        @Override
        public void requested(CircuitEnd circuit, FrameType type, int service, long number) {
            GlobalId entry = circuit.peer();
            if (overlay.denies(entry)) {
                circuit.release(Output.LOST);
                return;
            }
            ExitStream known = streams.get(new Key(entry, number));
            if (known != null) {
                known.offer(circuit);
            } else if (type == FrameType.RESUME) {
                circuit.release(Output.RESET);
            } else if (!seen.isNew(entry, number)) {
                circuit.release(
                        Output.of(FrameType.REFUSED, new StreamRefusal(StreamRefusal.Reason.REPEATED, "").encode()));
            } else {
                Service connection = services.create(entry, service);
                ExitStream stream = new ExitStream(ExitStreams.this, overlay, memory, entry, number, connection);
                streams.put(new Key(entry, number), stream);
                stream.begin(circuit);
                connection.connect(stream);
            }
        }

        @Override
        public void closed(CircuitEnd circuit) {
            circuits.remove(circuit);
        }
    }

    void forget(GlobalId entry, long number) {
        streams.remove(new Key(entry, number));
    }

    /**
     * Schedules one check of whether a node that opened streams is still running. The result applies to all of its
     * streams.
     */
    void probe(GlobalId entry) {
        toProbe.add(entry);
    }

    /** Runs the timers of the streams and their connections. Must be called several times a second. */
    public void maintain() {
        long now = overlay.nanos();
        List.copyOf(circuits).forEach(circuit -> circuit.maintain(now));
        List.copyOf(streams.values()).forEach(stream -> stream.maintain(now));
        for (GlobalId entry : toProbe) {
            overlay.probe(
                    entry,
                    () -> List.copyOf(streams.values()).stream()
                            .filter(stream -> stream.peer.equals(entry))
                            .forEach(ExitStream::entryStopped));
        }
        toProbe.clear();
        limitIdleCircuits();
    }

    /** Closes the least recently used idle circuits beyond the limits. */
    private void limitIdleCircuits() {
        List<CircuitEnd> idle = new ArrayList<>(circuits);
        idle.removeIf(CircuitEnd::isAttached);
        idle.sort(Comparator.comparingLong(CircuitEnd::usedNanos).reversed());
        int perMember = Math.max(MIN_IDLE, maxStreams.getAsInt() / IDLE_SHARE);
        int room = Math.max(0, memory.capacity() - streams.size()) + MIN_IDLE;
        Map<GlobalId, Integer> counts = new LinkedHashMap<>();
        for (CircuitEnd circuit : idle) {
            if (counts.merge(circuit.peer(), 1, Integer::sum) > perMember || room-- <= 0) {
                circuit.close();
            }
        }
    }

    public int circuits() {
        return circuits.size();
    }

    /** Ends all streams and informs their other ends. */
    public void finishAll(Outcome reason) {
        List.copyOf(streams.values()).forEach(stream -> stream.finish(reason));
    }

    public void closeCircuits() {
        List.copyOf(circuits).forEach(CircuitEnd::close);
    }
}
