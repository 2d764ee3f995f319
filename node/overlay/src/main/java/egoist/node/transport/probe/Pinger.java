package egoist.node.transport.probe;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.PeerInput;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.Nonces;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.StreamPing;
import egoist.node.wire.StreamPong;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends and answers the pings with which nodes measure their round-trip times. Pings are UDP datagrams. If two in a row
 * go unanswered, pings to that node use the TLS connection instead. Times are taken at the sockets, and the other
 * node's processing time is subtracted.
 */
public final class Pinger {
    private static final int MISSES_BEFORE_STREAM = 2;
    private static final int MAX_UNANSWERED = 2;
    private static final int DATAGRAM_TRIED_AGAIN = 8;
    private static final long NANOS_PER_MICRO = 1000;
    private static final int MAX_ASKED = 8192;
    private static final long VERIFY_NANOS = 1_000_000_000L;
    private static final long SPREAD_NANOS = 10_000_000_000L;
    private static final String NOT_YET = "none";

    private final LinkContext context;
    private final ProbeSocket socket;
    private final Outbound outbound;
    private final PeerInput delivery;
    private final long timeoutNanos;
    /**
     * The maximum age of a ping whose reply is still delivered. Late replies let the peer notice that it should extend
     * its timeouts.
     */
    private final long lateNanos;

    private final Nonces nonces = new Nonces();
    private final Map<Long, Flight> flights = new ConcurrentHashMap<>();
    private final Map<Question, Asked> asked = new ConcurrentHashMap<>();
    private final Map<Integer, Path> paths = new ConcurrentHashMap<>();
    private volatile long sweptNanos;
    private volatile OptionalLong firstDatagramNanos = OptionalLong.empty();
    /** The test for members that show no sign of running. Only the node's schedule dials them, and no ping does. */
    private final IntPredicate absent;

    /**
     * A ping that awaits its reply.
     *
     * @param at the destination address, or null if the ping was sent on a connection
     * @param delayed whether the round trip includes other work: verifying the record that was sent with a datagram,
     *     or opening the connection. Such a ping is repeated, and only the repetition is measured
     */
    private record Flight(
            int to, @Nullable InetSocketAddress at, long sentNanos, boolean delayed, AtomicBoolean missed) {
        private Flight(int to, @Nullable InetSocketAddress at, long sentNanos, boolean delayed) {
            this(to, at, sentNanos, delayed, new AtomicBoolean());
        }
    }

    private record Question(int from, long sentMicros) {}

    /**
     * A received ping that the peer has yet to answer.
     *
     * @param from the address to reply to, or null to reply on the connection
     */
    private record Asked(long nonce, long atNanos, @Nullable InetSocketAddress from) {}

    /** The probing state of one remote node. */
    private final class Path {
        /**
         * The issue time of the remote node's record when that node last replied. A different time means that the node
         * may have restarted and must be sent this node's record again.
         */
        private volatile long answeredBy;

        /** The issue time of the version of this node's record that was last sent to the remote node. */
        private volatile long knownBy;

        private final AtomicInteger misses = new AtomicInteger();
        private final AtomicInteger streamed = new AtomicInteger();
        private volatile long answeredNanos = context.clock().nanos();
        /** When a new source address of the node was last pinged. */
        private volatile long verifiedNanos = context.clock().nanos() - VERIFY_NANOS;

        private volatile long measuredNanos;
        private volatile long roundTripMicros = -1;
        private volatile long steadyMicros = -1;
        /** The number of pings since the last reply, by datagram or on the connection. */
        private final AtomicInteger unanswered = new AtomicInteger();

        private volatile String by = NOT_YET;
    }

    public Pinger(
            LinkContext context,
            ProbeSocket socket,
            Outbound outbound,
            PeerInput delivery,
            IntPredicate absent,
            long timeoutMicros,
            int patience) {
        this.context = context;
        this.socket = socket;
        this.sweptNanos = context.clock().nanos();
        this.outbound = outbound;
        this.delivery = delivery;
        this.absent = absent;
        this.timeoutNanos = timeoutMicros * NANOS_PER_MICRO;
        this.lateNanos = patience * timeoutNanos;
    }

    private boolean mayConnect(int to) {
        return outbound.isConnected(to) || !absent.test(to);
    }

    /** Pings a node by datagram, and sends this node's record along, without which it could not answer after a restart. */
    public void introduce(int to, KnownNode node) {
        datagram(to, node, context.clock().micros(), true);
    }

    private Path path(int local) {
        return paths.computeIfAbsent(local, id -> new Path());
    }

    /** Returns the latest round-trip time to a node in microseconds, or -1. */
    public long roundTripMicros(int local) {
        Path path = paths.get(local);
        return path == null ? -1 : path.roundTripMicros;
    }

    /**
     * Returns the lower of the last two round-trip times, because one ping may have waited behind a train. On an
     * emulated network with constant delays, it is the lowest of all. Returns -1 if the node does not answer.
     */
    public long steadyRoundTripMicros(int local) {
        Path path = paths.get(local);
        return path == null || path.unanswered.get() > MAX_UNANSWERED ? -1 : path.steadyMicros;
    }

    /** Returns how the latest round-trip time was measured: {@code udp}, {@code tcp} or {@code none}. */
    public String probedBy(int local) {
        Path path = paths.get(local);
        return path == null ? NOT_YET : path.by;
    }

    /** Returns whether probes to a node use its connection because datagrams go unanswered. */
    public boolean streams(int local) {
        Path path = paths.get(local);
        return path != null && path.misses.get() >= MISSES_BEFORE_STREAM;
    }

    /** Returns whether a node has answered a datagram, and still does. */
    public boolean answersDatagrams(int local) {
        return probedBy(local).equals("udp") && !streams(local);
    }

    /** Like {@link #answersDatagrams}, but a node that crashed before the given time does not pass, however few pings it has missed. */
    public boolean answersDatagramsSince(int local, long nanos) {
        return answersDatagrams(local) && path(local).answeredNanos - nanos > 0;
    }

    /**
     * Discards the ping state of a node, because its local id (its number at this node) is being given to another
     * node.
     */
    public void forget(int local) {
        paths.remove(local);
    }

    /** Sends a ping that this node's protocol peer has requested. */
    public void ping(int to, KnownNode node, Ping ping) {
        sweep();
        Path path = path(to);
        boolean stream = path.misses.get() >= MISSES_BEFORE_STREAM
                && mayConnect(to)
                && path.streamed.incrementAndGet() % DATAGRAM_TRIED_AGAIN != 0;
        if (stream) {
            pingOnConnection(to, ping);
        } else {
            path.unanswered.incrementAndGet();
            datagram(to, node, ping.sentMicros(), mayLackOwnRecord(to, node));
        }
    }

    /**
     * Returns whether this node's record should precede a datagram to a node. With a partial view, most datagrams are the
     * first to their receivers, so a node sends its record along only until flooding has surely spread it.
     */
    public boolean mayLackOwnRecord(int to, KnownNode node) {
        Path path = path(to);
        boolean unconfirmed = path.answeredBy != node.issuedMicros() || path.knownBy != ownIssuedMicros();
        return path.misses.get() > 0 || (unconfirmed && (context.view().pingsAll() || isNewcomer(to)));
    }

    private boolean isNewcomer(int to) {
        long now = context.clock().nanos();
        if (firstDatagramNanos.isEmpty()) {
            firstDatagramNanos = OptionalLong.of(now);
        }
        return now - firstDatagramNanos.getAsLong() < SPREAD_NANOS && !outbound.isConnected(to);
    }

    /** Sends a ping over the connection to a node, which is opened if necessary. */
    public void pingOnConnection(int to, Ping ping) {
        path(to).unanswered.incrementAndGet();
        if (!mayConnect(to)) {
            return;
        }
        long nonce = nonces.next();
        flights.put(nonce, new Flight(to, null, context.clock().nanos(), !outbound.isConnected(to)));
        outbound.sendFrame(to, LinkFrames.ping(nonce, ping.sentMicros()));
    }

    /** Sends the datagram that keeps this node's NAT open for a member's pings. */
    public void keepMapping(KnownNode node) {
        GlobalId self = context.directory().self().id();
        socket.send(
                node, new ProbeRecord(ProbeRecord.KEEP_MAPPING, self, nonces.next(), 0, 0), ProbeRecord.BYTES, false);
    }

    /**
     * Notes the source of a node's authentic datagram. If the node's NAT has given it a new address, that address is
     * pinged at once, so that it replaces the old one before a regular ping is lost.
     */
    public void heardFrom(int from, KnownNode node, InetSocketAddress source) {

        context.addresses().heardFrom(node, source);
        if (node.isHidden() && !source.equals(context.addresses().confirmed(node))) {
            confirm(from, node, source);
        }
    }

    /** Pings a node at an address that is not known to be its own, at most once a second. */
    public void confirm(int from, KnownNode node, InetSocketAddress source) {
        Path path = path(from);
        long now = context.clock().nanos();
        if (now - path.verifiedNanos >= VERIFY_NANOS) {
            path.verifiedNanos = now;
            long nonce = nonces.next();
            // The source may be forged, so a missing reply must not count against the node.
            flights.put(nonce, new Flight(from, source, now, false, new AtomicBoolean(true)));
            GlobalId self = context.directory().self().id();
            ProbeRecord probe = new ProbeRecord(
                    ProbeRecord.PING, self, nonce, context.clock().micros(), 0);
            socket.send(node, source, probe, ProbeRecord.BYTES, false);
        }
    }

    private long ownIssuedMicros() {
        return context.directory().self().issuedMicros();
    }

    private void datagram(int to, KnownNode node, long sentMicros, boolean introduce) {
        socket.prepare(node);
        GlobalId self = context.directory().self().id();
        List<InetSocketAddress> addresses = context.addresses().forDatagrams(node);
        if (addresses.isEmpty()) {
            // the host name does not resolve; count a miss, so that pings fall back to a connection
            path(to).misses.incrementAndGet();
        }
        for (InetSocketAddress at : addresses) {
            long nonce = nonces.next();
            flights.put(nonce, new Flight(to, at, context.clock().nanos(), introduce));
            ProbeRecord probe = new ProbeRecord(ProbeRecord.PING, self, nonce, sentMicros, 0);
            socket.send(node, at, probe, ProbeRecord.BYTES, introduce);
        }
    }

    /** Sends the peer's reply to a ping. */
    public void pong(int to, KnownNode node, Pong pong) {
        Asked question = asked.remove(new Question(to, pong.sentMicros()));
        if (question == null) {
            return;
        }
        long heldMicros = (context.clock().nanos() - question.atNanos) / NANOS_PER_MICRO;
        if (question.from == null) {
            int held = (int) Math.min(heldMicros, Integer.MAX_VALUE);
            outbound.sendFrame(to, LinkFrames.pong(question.nonce, pong.sentMicros(), pong.loadThousandths(), held));
        } else {
            long answer = ProbeRecord.pack(pong.loadThousandths(), heldMicros);
            ProbeRecord probe = new ProbeRecord(
                    ProbeRecord.PONG, context.directory().self().id(), question.nonce, pong.sentMicros(), answer);
            socket.send(node, question.from, probe, ProbeRecord.BYTES, false);
        }
    }

    /** Handles a ping that arrived as a datagram. */
    public void pinged(int from, InetSocketAddress at, ProbeRecord probe, long atNanos) {
        ask(from, probe.t1(), new Asked(probe.nonce(), atNanos, at));
    }

    /** Handles a ping that arrived on a connection. */
    public void pinged(int from, StreamPing ping) {
        ask(
                from,
                ping.getSentMicros(),
                new Asked(ping.getNonce(), context.clock().nanos(), null));
    }

    private void ask(int from, long sentMicros, Asked question) {
        if (asked.size() < MAX_ASKED) {
            asked.put(new Question(from, sentMicros), question);
            delivery.message(from, new Ping(sentMicros));
        }
    }

    /**
     * Handles a reply that arrived as a datagram. A ping that was sent together with this node's record is repeated,
     * because its round trip included the time to verify the record.
     *
     * @return whether it answers a ping of this node
     */
    public boolean ponged(int from, KnownNode node, ProbeRecord probe, long atNanos) {
        Path path = path(from);
        Flight flight = flights.get(probe.nonce());
        if (flight != null && flight.to == from && flight.at != null) {
            path.answeredNanos = atNanos;
            context.addresses().answered(node, flight.at);
        }
        if (flight != null && flight.to == from && flight.delayed && flights.remove(probe.nonce(), flight)) {
            path.answeredBy = node.issuedMicros();
            path.knownBy = ownIssuedMicros();
            path.misses.set(0);
            datagram(from, node, probe.t1(), false);
            return true;
        }
        boolean expected = answered(from, probe.nonce(), atNanos, probe.heldMicros(), probe.loadThousandths(), "udp");
        if (expected) {
            path.answeredBy = node.issuedMicros();
            path.misses.set(0);
        }
        return expected;
    }

    /** Handles a reply that arrived on a connection. A ping that had to wait for the connection is repeated. */
    public void ponged(int from, StreamPong pong) {
        Flight flight = flights.get(pong.getNonce());
        if (flight != null && flight.to == from && flight.delayed && flights.remove(pong.getNonce(), flight)) {
            pingOnConnection(from, new Ping(pong.getSentMicros()));
            return;
        }
        long heldMicros = Integer.toUnsignedLong(pong.getHeldMicros());
        answered(from, pong.getNonce(), context.clock().nanos(), heldMicros, pong.getLoadThousandths(), "tcp");
    }

    private boolean answered(int from, long nonce, long atNanos, long heldMicros, int load, String by) {
        Flight flight = flights.remove(nonce);
        if (flight == null || flight.to != from) {
            context.counters().rejected("pong-unasked");
            return false;
        }
        long wholeMicros = (atNanos - flight.sentNanos) / NANOS_PER_MICRO;
        long roundTrip = Math.max(1, wholeMicros - Math.min(heldMicros, wholeMicros));
        String before = path(from).by;
        boolean anew = !before.equals(by) && !before.equals(NOT_YET);
        // The fastest of all pings needs no averaging.
        boolean constant = context.settings().underlay().hasConstantDelays();
        delivery.pong(from, measured(from, roundTrip, by), Math.max(0, load), anew || constant);
        return true;
    }

    /** Records the round trip of a survey, and returns the time that the peer is to use. */
    public long surveyed(int from, long roundTripMicros, boolean byDatagram) {
        return measured(from, roundTripMicros, byDatagram ? "udp" : "tcp");
    }

    private long measured(int from, long roundTrip, String by) {
        Path path = path(from);
        path.unanswered.set(0);
        boolean constant = context.settings().underlay().hasConstantDelays();
        long earlier = constant ? path.steadyMicros : path.roundTripMicros;
        path.steadyMicros = earlier < 0 ? roundTrip : Math.min(roundTrip, earlier);
        path.roundTripMicros = roundTrip;
        path.measuredNanos = context.clock().nanos();
        path.by = by;
        return constant ? path.steadyMicros : roundTrip;
    }

    /** Returns whether a round trip to a node has ended since a time. */
    public boolean isMeasuredSince(int local, long nanos) {
        Path path = paths.get(local);
        return path != null && path.roundTripMicros >= 0 && path.measuredNanos - nanos >= 0;
    }

    /** Counts the pings that have timed out as missed. */
    public void sweep() {
        long now = context.clock().nanos();
        if (now - sweptNanos < timeoutNanos / 4) {
            return;
        }
        sweptNanos = now;
        boolean selfLate = context.deadlines().selfLate();
        flights.values().removeIf(flight -> {
            boolean late = now - flight.sentNanos > timeoutNanos;
            if (late && flight.at != null && !flight.missed.getAndSet(true) && !selfLate) {
                missed(flight);
            }
            return now - flight.sentNanos > lateNanos;
        });
        asked.values().removeIf(question -> now - question.atNanos > timeoutNanos);
    }

    private void missed(Flight flight) {
        Path path = path(flight.to);
        if (path.answeredNanos - flight.sentNanos >= 0) {
            return; // the node replied at another of its addresses
        }
        KnownNode node = context.directory().record(flight.to);
        int misses = path.misses.incrementAndGet();
        if (misses >= MISSES_BEFORE_STREAM && node != null) {
            context.addresses().fails(node);
        }
        if (misses == MISSES_BEFORE_STREAM && node != null) {
            // If only UDP is blocked, the peer would declare the node dead before its next ping takes the connection.
            pingOnConnection(flight.to, new Ping(context.clock().micros()));
        }
    }
}
