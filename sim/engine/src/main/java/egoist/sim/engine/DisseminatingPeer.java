package egoist.sim.engine;

import egoist.protocol.OverlayPeer;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.DisseminationEnvironment;
import egoist.protocol.forwarding.dissemination.Disseminator;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.forwarding.dissemination.Profiles;
import egoist.protocol.fullview.Peer;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.partialview.PartialPeer;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.ArrivalLog;
import egoist.sim.engine.MessageDissemination.Envelope;
import egoist.sim.harness.DisseminationNeighbours;
import egoist.sim.messages.DeliveryLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Connects the code that forwards published messages ({@link Disseminator}) to the simulator, for one peer from its join
 * until its departure. Real nodes run the same forwarding code. This class supplies the simulated clock, timers and
 * send buffers, tells the forwarding code who the peer's neighbours are, and logs each delivery for the results.
 */
final class DisseminatingPeer implements DisseminationEnvironment {
    /** The bytes that may be under way to one neighbour, like the largest send buffer of Linux. */
    private static final int BUFFER_BYTES = 4 << 20;

    private static final long NEVER = Long.MAX_VALUE;

    final int id;
    final int incarnation;
    /** The end of the latest pause for which an event is queued. */
    long resumeMicros;

    private final MessageDissemination dissemination;
    private final Disseminator disseminator;
    /** The connections with bytes under way. */
    private final List<Connection> connections = new ArrayList<>(0);
    /** The packets that arrived during a pause. */
    private final List<Envelope> held = new ArrayList<>(0);
    /** The packets that wait for the end of a validation, the earliest first. */
    private final ArrayDeque<Delayed> validating = new ArrayDeque<>(0);

    /** Whether the peer's policy scores deliveries. */
    private final boolean scores;
    /** The deliveries that a peer with a full view scores. One with a partial view keeps its own log. */
    private final @Nullable ArrivalLog arrivals;

    private Wiring neighbours = Wiring.EMPTY;
    private long wakeMicros = NEVER;
    private long refreshMicros;
    private boolean stale;
    private transient long topologyDigest;
    private transient @Nullable Topology topology;

    private record Delayed(long untilMicros, int to, Packet packet) {}

    private static final class Connection {
        final int neighbour;
        int bytes;
        /** Whether the {@link Disseminator} waits for room. */
        boolean blocked;

        Connection(int neighbour) {
            this.neighbour = neighbour;
        }
    }

    DisseminatingPeer(
            MessageDissemination dissemination,
            int id,
            int incarnation,
            long startedMicros,
            long seed,
            boolean scores) {
        this.dissemination = dissemination;
        this.id = id;
        this.incarnation = incarnation;
        this.disseminator =
                new Disseminator(id, incarnation, startedMicros, dissemination.rule, dissemination.limits, this, seed);
        disseminator.setInterest(dissemination.profiles.of(id).interest());
        this.scores = scores;
        this.arrivals = scores && peer() instanceof Peer ? new ArrivalLog() : null;
    }

    private OverlayPeer peer() {
        return Objects.requireNonNull(dissemination.population.machine(id));
    }

    /** Records that the neighbours have changed, and returns whether that is news. */
    boolean markStale() {
        boolean news = !stale;
        stale = true;
        return news;
    }

    private void refresh() {
        if (stale || nowMicros() >= refreshMicros) {
            stale = false;
            refreshMicros = nowMicros() + DisseminationNeighbours.REFRESH_MICROS;
            OverlayPeer peer = peer();
            disseminator.setNeighbours(
                    peer instanceof PartialPeer partial
                            ? DisseminationNeighbours.of(id, partial)
                            : ((Peer) peer).neighbourSet(neighbour -> true));
            if (arrivals != null) {
                if (peer.wiring().linksNotIn(neighbours) > 0) {
                    arrivals.skipAll();
                }
                neighbours = peer.wiring();
            }
        }
    }

    void publish(int bytes) {
        refresh();
        if (disseminator.publishDelayMicros(bytes) > 0) {
            dissemination.log.throttled(nowMicros());
            return;
        }
        Batch batch = disseminator.nextBatch(1, bytes);
        dissemination.log.published(id, incarnation, batch.first(), nowMicros());
        disseminator.publish(batch, List.of());
    }

    void hold(Envelope envelope) {
        held.add(envelope);
    }

    void receive(Envelope envelope) {
        refresh();
        Packet packet = envelope.packet();
        if (scores) {
            ArrivalLog.messageIn(packet, id).ifPresent(message -> observe(envelope.from(), message));
        }
        disseminator.receive(envelope.from(), packet);
    }

    /** Records that a neighbour has delivered or offered a message, for a policy that scores its neighbours by that. */
    private void observe(int from, long message) {
        if (arrivals != null) {
            arrivals.add(from, message, nowMicros());
        } else if (peer() instanceof PartialPeer partial) {
            partial.delivered(from, message);
        }
    }

    /**
     * Returns a problem with the arrival times of the messages since the last decision. If there were none, the peer has
     * nothing to score, and may only keep its links.
     */
    WiringProblem withDeliveries(WiringProblem problem) {
        int[] neighbours = ((Peer) peer()).neighbourSet(neighbour -> true).ids();
        return Objects.requireNonNull(arrivals).addTo(problem, neighbours, nowMicros());
    }

    /**
     * Handles whatever is due: new neighbours, validations, the packets of a pause, room in a buffer, and the timer.
     */
    void catchUp() {
        refresh();
        while (!validating.isEmpty() && validating.getFirst().untilMicros <= nowMicros()) {
            Delayed due = validating.remove();
            transmit(due.to, due.packet);
        }
        held.forEach(this::receive);
        held.clear();
        for (int i = 0; i < connections.size(); i++) {
            Connection connection = connections.get(i);
            if (connection.blocked && connection.bytes < BUFFER_BYTES) {
                connection.blocked = false;
                disseminator.writable(connection.neighbour);
            }
        }
        if (nowMicros() >= wakeMicros) {
            wakeMicros = NEVER;
            disseminator.expire();
        }
    }

    private @Nullable Connection connection(int neighbour) {
        for (Connection connection : connections) {
            if (connection.neighbour == neighbour) {
                return connection;
            }
        }
        return null;
    }

    /** Frees the buffer of a packet that has arrived, and returns whether the {@link Disseminator} waits for that. */
    boolean acknowledged(Envelope envelope) {
        Connection connection = envelope.packet() instanceof Packet.Piece ? connection(envelope.to()) : null;
        if (connection == null) {
            return false;
        }
        connection.bytes -= envelope.packet().wireBytes();
        if (connection.bytes == 0 && !connection.blocked) {
            connections.remove(connection);
        }
        return connection.blocked;
    }

    @Override
    public long nowMicros() {
        return dissemination.queue.nowMicros();
    }

    @Override
    public void wake(long atMicros) {
        wakeMicros = atMicros;
        dissemination.push(atMicros, MessageDissemination.EXPIRE, id);
    }

    @Override
    public boolean hasRoom(int neighbour) {
        Connection connection = connection(neighbour);
        if (connection != null && connection.bytes >= BUFFER_BYTES) {
            connection.blocked = true;
            return false;
        }
        return true;
    }

    /** A peer that refuses to relay still sends notices, so its neighbours request messages from it in vain. */
    @Override
    public void send(int to, Packet packet) {
        if (packet instanceof Packet.Piece piece && piece.batch().source() != id && dissemination.silent.get(id)) {
            return;
        }
        if (dissemination.validationMicros == 0 || !awaitsValidation(packet)) {
            transmit(to, packet);
            return;
        }
        long until = nowMicros() + dissemination.validationMicros;
        if (validating.isEmpty() || validating.getLast().untilMicros < until) {
            dissemination.push(until, MessageDissemination.RESUME, id);
        }
        validating.add(new Delayed(until, to, packet));
    }

    /** A reply does not wait, because the notice that caused its request has. */
    private boolean awaitsValidation(Packet packet) {
        return packet instanceof Packet.Notices
                || (packet instanceof Packet.Offer offer && offer.source() != id)
                || (packet instanceof Packet.Piece piece
                        && !piece.requested()
                        && piece.batch().source() != id);
    }

    private void transmit(int to, Packet packet) {
        if (dissemination.send(new Envelope(dissemination.index, id, incarnation, to, packet))
                && packet instanceof Packet.Piece) {
            Connection connection = connection(to);
            if (connection == null) {
                connection = new Connection(to);
                connections.add(connection);
            }
            connection.bytes += packet.wireBytes();
        }
    }

    @Override
    public void deliver(Batch batch, List<Object> contents) {
        dissemination.log.delivered(id, batch.source(), batch.incarnation(), batch.first(), nowMicros());
    }

    @Override
    public void gap(int source, long run, long first, long end) {
        dissemination.log.missed(id, source, run, first, end, nowMicros());
    }

    @Override
    public void arrived(int from, Packet.Piece piece, boolean fresh) {
        dissemination.log.received(id, piece.batch().chunkBytes(piece.index()), fresh, piece.requested(), nowMicros());
        if (fresh) {
            Batch batch = piece.batch();
            dissemination.log.relayed(
                    id, batch.source(), batch.incarnation(), batch.first(), from, DeliveryLog.NEXT_HOP);
        }
    }

    @Override
    public Profiles profiles() {
        return dissemination.profiles;
    }

    @Override
    public Topology topology() {
        if (!(peer() instanceof Peer full)) {
            return DisseminationEnvironment.super.topology();
        }
        if (topology == null || topologyDigest != full.linkStateDigest()) {
            topologyDigest = full.linkStateDigest();
            topology = dissemination.topologies.of(
                    full, dissemination.population.size(), dissemination.validationMicros, profiles());
        }
        return topology;
    }
}
