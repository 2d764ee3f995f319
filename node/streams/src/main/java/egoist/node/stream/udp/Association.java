package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state that two nodes share in order to forward UDP datagrams from the clients of one node to the services of the
 * other. Each of the two nodes has its own subclass. This base class holds the DTLS keys and sends the messages. A
 * message travels as an encrypted datagram if UDP gets through to the other node, directly or by a relay. Otherwise it
 * travels over a TCP connection between the nodes (the <em>carrier</em>).
 *
 * <p>An association continues when its keys, its route or its TCP connection are replaced, so the applications' traffic
 * survives such changes.
 */
abstract class Association implements Carrier.Owner {
    /** The number of sessions that are kept, so that a renewal loses no record that is on its way. */
    private static final int MAX_SESSIONS = 3;
    /** The bytes that a datagram has besides the data of a flow. */
    static final int DATA_OVERHEAD = 72;

    private static final int MAX_TALLIES = 64;
    /** The longest data that fit into 576 bytes with all headers, and therefore through any path. */
    private static final int MAX_SHORT_DATA = 456;

    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(3);

    final FlowContext context;
    final FlowNetwork network;
    final GlobalId peer;
    private final boolean atEntry;

    /** The sessions, newest first. */
    private final List<DtlsSession> sessions = new ArrayList<>();

    /** The counts for the addresses that datagrams went to or came from, least recently used first. */
    private final Map<InetSocketAddress, Tally> tallies = new LinkedHashMap<>(MAX_TALLIES, 1, true);

    private long longDataNanos;

    /** The datagrams that were exchanged with one address, modulo 2^32. The two ends compare them to measure loss. */
    static final class Tally {
        int sent;
        int received;
    }

    /** A route for datagrams, with the address of its next node. */
    record Hop(Route route, InetSocketAddress address) {}

    Association(FlowContext context, GlobalId peer, boolean atEntry) {
        this.context = context;
        this.network = context.network;
        this.peer = peer;
        this.atEntry = atEntry;
        this.longDataNanos = network.nanos() - RECENT_NANOS;
    }

    Tally tally(InetSocketAddress address) {
        Tally tally = tallies.computeIfAbsent(address, key -> new Tally());
        if (tallies.size() > MAX_TALLIES) {
            tallies.remove(tallies.keySet().iterator().next());
        }
        return tally;
    }

    /** Returns whether this end has recently sent data that a route with a small MTU would lose. */
    boolean sendsLongData(long now) {
        return now - longDataNanos < RECENT_NANOS;
    }

    /** Returns the carrier in which messages are sent, if there is one. */
    abstract @Nullable Carrier carrier();

    /** Returns the route on which data are sent as datagrams, or null if they are sent in the carrier. */
    abstract @Nullable Hop selected();

    /** Handles an authenticated message that arrived as a datagram. */
    abstract void received(InetSocketAddress from, Message message);

    @Override
    public void established(DtlsSession session) {
        sessions.add(0, session);
        if (sessions.size() > MAX_SESSIONS) {
            sessions.remove(MAX_SESSIONS);
        }
    }

    void expireSessions(long now) {
        sessions.removeIf(session -> session.isExpired(now));
    }

    @Nullable
    DtlsSession session(int number) {
        for (DtlsSession session : sessions) {
            if (session.number() == number) {
                return session;
            }
        }
        return null;
    }

    @Nullable
    DtlsSession newestSession() {
        return sessions.isEmpty() ? null : sessions.get(0);
    }

    /** Returns the newest session that the other end has too. The exit finishes a handshake before the entry does. */
    private @Nullable DtlsSession sendingSession() {
        for (DtlsSession session : sessions) {
            if (atEntry || session.isConfirmed()) {
                return session;
            }
        }
        return newestSession();
    }

    /** Decrypts and handles a record. Returns the reason if the record is rejected, otherwise null. */
    @Nullable
    String receive(DtlsSession session, InetSocketAddress from, ByteBuffer record) {
        String rejection = session.decrypt(record, context.incoming.clear());
        if (rejection != null) {
            return rejection;
        }
        tally(from).received++;
        try {
            received(from, Message.parse(context.incoming.flip()));
            return null;
        } catch (ProtocolException e) {
            return "flow-malformed";
        }
    }

    /** Sends a message of a flow: as a datagram if a route is selected and the message fits, else in the carrier. */
    void send(Message message) {
        Hop hop = selected();
        if (!(hop != null && fits(hop, message) && sendDatagram(hop, message))
                && !sendInCarrier(message)
                && message instanceof Message.Data) {
            context.drop("no-route");
        }
    }

    /** Returns whether a message may travel as a datagram. Many NATs and firewalls drop the fragments of longer ones. */
    private boolean fits(Hop hop, Message message) {
        int bytes = message instanceof Message.Data data ? data.payload().remaining() : 0;
        return bytes <= Message.MAX_DATAGRAM_DATA && bytes + DATA_OVERHEAD <= network.maxDatagram(hop.address);
    }

    /** Returns false if there is no carrier. */
    boolean sendInCarrier(Message message) {
        Carrier carrier = carrier();
        if (carrier != null) {
            carrier.send(message);
        }
        return carrier != null;
    }

    /** Returns false if there are no keys. */
    boolean sendDatagram(Hop hop, Message message) {
        DtlsSession session = sendingSession();
        if (session == null) {
            return false;
        }
        message.write(context.outgoing.clear());
        ByteBuffer out = ByteBuffer.wrap(context.datagram).position(Flows.NODE_HEADER);
        out.putLong((atEntry ? context.self : peer).high());
        out.putLong((atEntry ? peer : context.self).high());
        out.putInt(session.number());
        if (!session.encrypt(context.outgoing.flip(), out)) {
            sessions.remove(session);
            return false;
        }
        tally(hop.address).sent++;
        if (message instanceof Message.Data data && data.payload().remaining() > MAX_SHORT_DATA) {
            longDataNanos = network.nanos();
        }
        GlobalId relay = hop.route.relay();
        network.send(relay == null ? peer : relay, hop.address, atEntry, context.datagram, out.position());
        return true;
    }

    /** Returns the route of the data, whether they travel as datagrams or in the carrier. */
    Route route() {
        Hop hop = selected();
        Carrier carrier = carrier();
        return hop != null ? hop.route : carrier != null ? carrier.route() : Route.DIRECT;
    }
}
