package egoist.node.transport.partial;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.PeerInput;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.AddressBook;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.transport.probe.Pinger;
import egoist.node.transport.probe.ProbeSocket;
import egoist.node.wire.LinkEnvelope;
import egoist.protocol.message.IdMap;
import egoist.protocol.message.Limits;
import egoist.protocol.message.Message;
import egoist.protocol.message.ViewCodec;
import egoist.protocol.message.ViewMessage;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages of a partial view. Shuffles and surveys go to strangers, so they are datagrams, which need no
 * handshake. They take a connection only if UDP does not work or they are too long. All other messages go to
 * neighbours, on the connection of their link. Thread-safe.
 *
 * <p>A reply can be much longer than its request. So that nobody can aim replies at a third party, a request is answered
 * only once, and only at an address that the member has signed or at which it has answered a ping.
 *
 * <p>Surveys are timed at the sockets, like pings. The receiver subtracts its clock from a survey's time on arrival, and
 * adds it again when the reply leaves, so neither queues nor handshakes count as delay.
 */
public final class ViewTransport {
    /** Several times what a search and a watched map ask of one member. */
    private static final double DATAGRAMS_PER_SECOND = 50;

    /** The dials for shuffles and surveys that may be in progress. Further such messages are lost, as datagrams may be. */
    private static final int MAX_DIALS = 8;

    private static final int MAX_HELD = 4;
    private static final long MAX_ROUND_TRIP_MICROS = 60_000_000;

    private final LinkContext context;
    private final Directory directory;
    private final ProbeKeys keys;
    private final ProbeSocket socket;
    private final Outbound outbound;
    private final Pinger pinger;
    private final UdpWatch udp;
    private final PeerInput delivery;
    private final ViewCodec codec;
    private final int tag;
    private final long startNanos;
    private final AtomicLong serial = new AtomicLong();
    private final Semaphore dials = new Semaphore(MAX_DIALS);
    private final Map<Integer, Sender> senders = new ConcurrentHashMap<>();

    /** The members whose latest request has come on a connection. */
    private final Set<Integer> askingOnConnection = ConcurrentHashMap.newKeySet();

    /**
     * The state of one run of a member. Only the socket's thread uses it.
     *
     * @param held the requests that wait until their source address is confirmed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Sender(byte[] key, RecentSerials serials, TokenBucket rate, List<ViewMessage> held) {}

    public ViewTransport(
            LinkContext context,
            ProbeKeys keys,
            ProbeSocket socket,
            Outbound outbound,
            Pinger pinger,
            UdpWatch udp,
            PeerInput delivery) {
        this.context = context;
        this.directory = context.directory();
        this.keys = keys;
        this.socket = socket;
        this.outbound = outbound;
        this.pinger = pinger;
        this.udp = udp;
        this.delivery = delivery;
        this.codec = new ViewCodec(new KnownMembers(directory));
        this.tag = ProbeRecord.tag(context.settings().overlay());
        this.startNanos = context.clock().nanos();
    }

    /** Leaves out the ids without a record. This node could not reach them, and they may be invented. */
    private record KnownMembers(Directory directory) implements IdMap {
        @Override
        public byte[] globalId(int localId) {
            return directory.globalId(localId);
        }

        @Override
        public int localId(byte[] globalId) {
            KnownNode node = directory.record(GlobalId.of(globalId));
            return node == null || node.roster() ? -1 : directory.local(node.id());
        }
    }

    /** Returns whether pings to a member must take a connection, because UDP is blocked here or there. */
    public boolean needsConnection(int member) {
        return udp.isBlocked() || (askingOnConnection.contains(member) && outbound.isConnected(member));
    }

    public void send(int to, ViewMessage message) {
        KnownNode node = directory.record(to);
        if (node == null) {
            context.counters().rejected("no-record");
        } else if (!message.isDatagram()) {
            sendFrame(to, message);
        } else if (takesConnection(to, node, message) || !sendDatagram(to, node, message)) {
            connectAndSend(to, message);
        }
    }

    private boolean takesConnection(int to, KnownNode node, ViewMessage message) {
        if (!isRequest(message)) {
            return askingOnConnection.contains(to);
        }
        // Only the map asks a member behind a NAT, which datagrams would not reach.
        return udp.isBlocked() || node.isHidden() || (outbound.isConnected(to) && pinger.streams(to));
    }

    private static boolean isRequest(ViewMessage message) {
        return message.kind() == Message.Kind.SURVEY
                || (message instanceof ViewMessage.Shuffle shuffle && shuffle.wanted() > 0);
    }

    /** Returns false if the message is too long for a datagram. */
    private boolean sendDatagram(int to, KnownNode node, ViewMessage message) {
        byte[] key = keys.with(node); // first, so that its derivation is not timed
        byte[] body = encode(message);
        if (body.length > ViewDatagram.MAX_BODY) {
            return false;
        }
        if (key != null) {
            byte[] datagram = new ViewDatagram(directory.self().id(), serial.incrementAndGet(), body).encode(tag, key);
            boolean introduce = isRequest(message) && pinger.mayLackOwnRecord(to, node);
            addresses(node, message).forEach(at -> socket.send(node, at, datagram, kind(message), introduce));
        }
        return true;
    }

    /** Until an address is known to work, a request tries all that the member has signed. */
    private List<InetSocketAddress> addresses(KnownNode node, ViewMessage message) {
        InetSocketAddress confirmed = context.addresses().confirmed(node);
        if (confirmed != null) {
            return List.of(confirmed);
        }
        return isRequest(message)
                ? context.addresses().advertised(node).stream()
                        .limit(AddressBook.MAX_ADDRESSES)
                        .toList()
                : List.of();
    }

    private void connectAndSend(int to, ViewMessage message) {
        if (outbound.isConnected(to)) {
            sendFrame(to, message);
        } else if (dials.tryAcquire()) {
            outbound.verify(to, link -> {
                dials.release();
                if (link != null) {
                    sendFrame(to, message);
                }
            });
        } else {
            context.counters().rejected("view-dials");
        }
    }

    private void sendFrame(int to, ViewMessage message) {
        byte[] body = LinkEnvelope.newBuilder()
                .setView(ByteString.copyFrom(encode(message)))
                .build()
                .toByteArray();
        if (body.length > Limits.FRAME) {
            context.counters().rejected("too-large-to-send");
        } else {
            outbound.sendFrame(
                    to,
                    message.isDatagram()
                            ? OutgoingFrame.urgent(body, kind(message))
                            : OutgoingFrame.ofLink(body, kind(message)));
        }
    }

    private byte[] encode(ViewMessage message) {
        long now = micros(context.clock().nanos());
        return codec.encode(message.retimed(time -> isRequest(message) ? now : time + now));
    }

    private long micros(long nanos) {
        return (nanos - startNanos) / 1000;
    }

    private static String kind(ViewMessage message) {
        return message.kind().name().toLowerCase(Locale.ROOT);
    }

    /** Handles a message that has arrived on a member's connection. Returns false if it is malformed. */
    public boolean receive(int from, KnownNode node, byte[] body) {
        ViewMessage message = decode(body, context.clock().nanos());
        if (message == null || node.roster()) {
            return false;
        }
        context.counters().received(kind(message), body.length + (long) Frames.HEADER);
        if (isRequest(message)) {
            askingOnConnection.add(from);
        }
        deliver(from, message, false);
        return true;
    }

    /** Handles a datagram on the socket's thread. Returns the reason why it was rejected, or null. */
    public @Nullable String receive(InetSocketAddress source, byte[] bytes, int length, long atNanos) {
        ViewDatagram datagram = ViewDatagram.decode(bytes, length);
        if (datagram == null) {
            return "udp-malformed";
        }
        KnownNode node = directory.record(datagram.from());
        if (node == null || node.id().equals(directory.self().id())) {
            return "udp-unknown-sender";
        }
        byte[] key = keys.with(node);
        if (key == null || !ViewDatagram.isAuthentic(bytes, length, key)) {
            return "udp-mac";
        }
        int from = directory.local(node.id());
        Sender sender = sender(from, key);
        if (!sender.serials.add(datagram.serial())) {
            return ProbeSocket.REPEATED;
        }
        if (!sender.rate.tryTake(1)) {
            return "udp-rate";
        }
        ViewMessage message = decode(datagram.body(), atNanos);
        if (message == null || !message.isDatagram()) {
            return "udp-malformed";
        }
        context.counters().received(kind(message), length);
        accept(from, node, source, sender, message);
        return null;
    }

    /** The key changes whenever the member or this node restarts, so no datagram of an earlier run is authentic. */
    private Sender sender(int local, byte[] key) {
        return senders.compute(
                local,
                (id, known) -> known != null && Arrays.equals(known.key, key)
                        ? known
                        : new Sender(
                                key,
                                new RecentSerials(),
                                new TokenBucket(DATAGRAMS_PER_SECOND, 2 * DATAGRAMS_PER_SECOND, context.clock()::nanos),
                                new ArrayList<>()));
    }

    private void accept(int from, KnownNode node, InetSocketAddress source, Sender sender, ViewMessage message) {
        outbound.alive(from);
        AddressBook addresses = context.addresses();
        if (addresses.confirmed(node) == null && addresses.advertised(node).contains(source)) {
            addresses.answered(node, source);
        }
        if (!isRequest(message)) {
            udp.answered();
            deliver(from, message, true);
            return;
        }
        askingOnConnection.remove(from);
        InetSocketAddress confirmed = addresses.confirmed(node);
        // A NAT may give a member a new address at any time.
        if (source.equals(confirmed) || (confirmed != null && !node.isHidden())) {
            deliver(from, message, true);
        } else {
            if (sender.held.size() == MAX_HELD) {
                sender.held.remove(0);
            }
            sender.held.add(message);
            pinger.confirm(from, node, source);
        }
    }

    /** Must be called on the socket's thread when a member has answered a ping, and so confirmed its address. */
    public void ponged(int from) {
        udp.answered();
        Sender sender = senders.get(from);
        if (sender != null) {
            sender.held.forEach(request -> deliver(from, request, true));
            sender.held.clear();
        }
    }

    private @Nullable ViewMessage decode(byte[] body, long atNanos) {
        try {
            return codec.decode(body).retimed(time -> time - micros(atNanos));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private void deliver(int from, ViewMessage message, boolean byDatagram) {
        if (message.kind() != Message.Kind.SURVEY_REPLY) {
            delivery.message(from, message);
            return;
        }
        ViewMessage reply = message.retimed(time -> {
            long roundTrip = Math.max(1, Math.min(-time, MAX_ROUND_TRIP_MICROS));
            return -pinger.surveyed(from, roundTrip, byDatagram);
        });
        delivery.surveyed(from, reply);
    }

    /** Discards the state of a node whose local id is being given to another. */
    public void forget(int local) {
        senders.remove(local);
        askingOnConnection.remove(local);
    }
}
