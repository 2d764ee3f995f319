package egoist.node.transport.probe;

import egoist.node.Endpoint;
import egoist.node.Underlay;
import egoist.node.address.LocalNetwork;
import egoist.node.address.UdpPort;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.TokenBucket;
import egoist.node.runtime.WallClock;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The node's UDP socket, which sends and receives pings, their replies and the other probes that measure the network.
 * It also carries the datagram in which a node introduces itself with its signed addresses and keys. Only authenticated
 * datagrams are answered, and the reply to a probe is never longer than the probe, which prevents amplification attacks.
 *
 * <p>The UDP traffic that the node forwards for applications shares this socket. Sending never blocks, so an
 * application that saturates the network cannot stall the thread that sends a probe.
 */
public final class ProbeSocket implements AutoCloseable {
    /** The type of a datagram that travels towards the node with the service. */
    public static final byte TO_EXIT = 32;

    /** The type of a datagram that travels towards the node with the client. */
    public static final byte TO_ENTRY = 33;

    /** The type of a datagram between two peers with partial views. */
    public static final byte VIEW = 34;

    /** The reason for rejecting a datagram that has arrived before, as it does if it is sent to several addresses. */
    public static final String REPEATED = "udp-repeated";

    /**
     * The length of the header of an introduction, the datagram that carries the sender's record: magic, version, type
     * and overlay tag.
     */
    private static final int INTRODUCTION_HEADER = 8;

    private static final int MAX_DATAGRAM = 1500;
    /** The number of datagrams that are read at one address before the others get their turn. */
    private static final int BATCH = 64;

    private static final double PER_SOURCE = 40;
    private static final int MAX_SOURCES = 4096;
    private static final int SOCKET_BUFFER = 2 << 20;
    /** The kind of the datagrams of UDP forwards, which do not count as control traffic. */
    private static final String FLOW = "flow";

    /** For so long after a start, members may still ping the node that had this address, or its previous key. */
    private static final long INTRODUCED_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final LinkContext context;
    private final long startNanos;
    private final ProbeKeys keys;
    private volatile @Nullable Receiver receiver;
    private final UdpPort socket;
    private final Selector selector;
    private final int tag;
    private final Map<InetAddress, TokenBucket> sources = new ConcurrentHashMap<>();
    private final DelayQueue<Held> held = new DelayQueue<>();
    private final NodeThreads.Standing reader;
    private final NodeThreads.Standing delayer;
    private volatile boolean closed;

    /** Receives the input, on the socket's thread. */
    public interface Receiver {
        /**
         * Handles an authenticated probe.
         *
         * @param from the sender
         * @param at the sender's address
         * @param probe the contents
         * @param atNanos the arrival time, as a {@link WallClock#nanos} value
         */
        void probe(KnownNode from, InetSocketAddress at, ProbeRecord probe, long atNanos);

        /** Called when a datagram has supplied a new or newer record of its sender. */
        void introduced(KnownNode node);

        /** Handles a datagram of a UDP forward. Returns the reason if it is rejected, otherwise null. */
        @Nullable
        String flow(InetSocketAddress from, byte type, byte[] bytes, int length);

        /** Handles a datagram of a partial view. Returns the reason if it is rejected, otherwise null. */
        @Nullable
        String view(InetSocketAddress from, byte[] bytes, int length, long atNanos);
    }

    public ProbeSocket(LinkContext context, ProbeKeys keys, DatagramChannel socket) throws IOException {
        this.context = context;
        this.startNanos = context.clock().nanos();
        this.keys = keys;
        this.socket = new UdpPort(socket, this::register);
        this.tag = ProbeRecord.tag(context.settings().overlay());
        this.selector = Selector.open();
        register(socket);
        byte[] packet = new byte[MAX_DATAGRAM];
        this.reader = context.threads().standing("probes", "udp-receive", () -> read(packet));
        this.delayer = context.threads().standing("held-back probes", this::sendHeld);
    }

    public static DatagramChannel bind(InetSocketAddress address) throws IOException {
        DatagramChannel socket = DatagramChannel.open();
        try {
            socket.bind(address).configureBlocking(false);
            socket.socket().setReceiveBufferSize(SOCKET_BUFFER);
            socket.socket().setSendBufferSize(SOCKET_BUFFER / 2);
        } catch (IOException | IllegalArgumentException e) {
            socket.close();
            throw new IOException(
                    "cannot listen on UDP " + address + ": " + e.getMessage() + "; see the setting 'listen'", e);
        }
        return socket;
    }

    private void register(DatagramChannel channel) throws IOException {
        channel.register(selector, SelectionKey.OP_READ);
        selector.wakeup();
    }

    /** Adapts the port to the machine's current addresses. */
    public void followAddresses() {
        if (socket.isWildcard()) {
            socket.follow(UdpPort.ambiguousAddresses(LocalNetwork.KERNEL));
        }
    }

    public void start(Receiver probes) {
        receiver = probes;
        followAddresses();
        reader.start();
        if (context.settings().underlay() != Underlay.REAL) {
            delayer.start();
        }
    }

    /** Derives the key for a node in advance, so that the derivation does not inflate a measured round trip. */
    public void prepare(KnownNode to) {
        keys.with(to);
    }

    /**
     * Sends a probe to a node's working or first address, preceded by this node's record if {@code introduce} is true.
     */
    public void send(KnownNode to, ProbeRecord probe, int bytes, boolean introduce) {
        context.addresses().forDatagrams(to).stream().limit(1).forEach(at -> send(to, at, probe, bytes, introduce));
    }

    /** Sends a probe to an address, preceded by this node's record if {@code introduce} is true. */
    void send(KnownNode to, InetSocketAddress at, ProbeRecord probe, int bytes, boolean introduce) {
        byte[] key = keys.with(to);
        if (key == null) {
            return;
        }
        byte[] datagram = probe.encode(tag, key);
        send(to, at, bytes == datagram.length ? datagram : Arrays.copyOf(datagram, bytes), kind(probe), introduce);
    }

    /** Sends an authenticated datagram, preceded by this node's record if {@code introduce} is true. */
    public void send(KnownNode to, InetSocketAddress at, byte[] datagram, String kind, boolean introduce) {
        if (introduce) {
            transmit(to, at, introduction(), "introduction");
        }
        transmit(to, at, datagram, kind);
    }

    /** Writes the header into a datagram of a UDP forward and sends it. The caller may reuse the array at once. */
    public void sendFlow(GlobalId to, InetSocketAddress at, byte type, byte[] bytes, int length) {
        ByteBuffer datagram = ByteBuffer.wrap(bytes, 0, length);
        datagram.putShort(ProbeRecord.MAGIC)
                .put(ProbeRecord.VERSION)
                .put(type)
                .putInt(tag)
                .rewind();
        if (context.settings().underlay() == Underlay.REAL) {
            put(at, datagram, FLOW);
            return;
        }
        KnownNode node = context.directory().record(to);
        if (node != null) {
            transmit(node, at, Arrays.copyOf(bytes, length), FLOW);
        }
    }

    private byte[] introduction() {
        byte[] record = context.directory().self().signed().toByteArray();
        return ByteBuffer.allocate(INTRODUCTION_HEADER + record.length)
                .putShort(ProbeRecord.MAGIC)
                .put(ProbeRecord.VERSION)
                .put(ProbeRecord.INTRODUCTION)
                .putInt(tag)
                .put(record)
                .array();
    }

    private static String kind(ProbeRecord probe) {
        return switch (probe.type()) {
            case ProbeRecord.PING -> "ping";
            case ProbeRecord.PONG -> "pong";
            case ProbeRecord.PATH_ECHO -> "path_echo";
            case ProbeRecord.CALL_FOR_LINK, ProbeRecord.CALL_FOR_HOP -> "call_me";
            case ProbeRecord.KEEP_MAPPING -> "keep_mapping";
            default -> "chirp";
        };
    }

    private record Held(InetSocketAddress at, byte[] datagram, String kind, long dueNanos, WallClock clock)
            implements Delayed {
        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - clock.nanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.signum(dueNanos - ((Held) other).dueNanos);
        }
    }

    private void transmit(KnownNode to, InetSocketAddress at, byte[] datagram, String kind) {
        Endpoint own = context.directory().self().endpoint();
        Underlay underlay = context.settings().underlay();
        if (!underlay.passes(own, to.endpoint()) || !underlay.datagramsPass(own, to.endpoint())) {
            return;
        }
        long delayMicros = underlay.transitMicros(own, to.endpoint(), kind);
        if (delayMicros < 0) {
            return;
        }
        if (delayMicros > 0) {
            held.add(new Held(
                    at,
                    datagram,
                    kind,
                    context.clock().nanos() + TimeUnit.MICROSECONDS.toNanos(delayMicros),
                    context.clock()));
        } else {
            put(at, ByteBuffer.wrap(datagram), kind);
        }
    }

    private void sendHeld() throws InterruptedException {
        Held next = held.take();
        put(next.at, ByteBuffer.wrap(next.datagram), next.kind);
    }

    private void put(InetSocketAddress at, ByteBuffer datagram, String kind) {
        try {
            int sent = socket.send(datagram, at);
            if (sent == 0) {
                context.counters().rejected("udp-send");
            } else if (!kind.equals(FLOW)) {
                context.counters().sent(kind, sent);
            }
        } catch (IOException | IllegalArgumentException e) {
            if (!closed) {
                context.counters().rejected("udp-send");
            }
        }
    }

    private void read(byte[] bytes) throws IOException {
        selector.select();
        for (Iterator<SelectionKey> ready = selector.selectedKeys().iterator(); ready.hasNext(); ) {
            DatagramChannel channel = (DatagramChannel) ready.next().channel();
            ready.remove();
            try {
                read(channel, bytes);
            } catch (ClosedChannelException e) {
                // The machine has just lost that address, or the node is stopping.
            }
        }
    }

    private void read(DatagramChannel channel, byte[] bytes) throws IOException {
        ByteBuffer packet = ByteBuffer.wrap(bytes);
        for (int i = 0; i < BATCH && channel.receive(packet.clear()) instanceof InetSocketAddress from; i++) {
            long now = context.clock().nanos();
            DatagramChannel before = socket.arrived(from, channel);
            String refusal = take(from, bytes, packet.position(), now);
            if (refusal != null) {
                socket.arrived(from, before);
                reject(refusal, now);
            }
        }
    }

    private void reject(String reason, long nowNanos) {
        boolean forPredecessor = reason.equals("udp-mac") || reason.equals("udp-unknown-sender");
        if (reason.equals(REPEATED) || (forPredecessor && nowNanos - startNanos < INTRODUCED_NANOS)) {
            context.counters().rejected(reason);
        } else {
            // Source addresses can be forged, so report the rejection without the address. The log then applies
            // one rate limit to all such lines.
            context.refuse("", reason, "a datagram was dropped");
        }
    }

    /** Handles one datagram. Returns the reason why it was rejected, or null if it was accepted. */
    @Nullable
    String take(InetSocketAddress at, byte[] bytes, int length, long nowNanos) {
        InetAddress source = at.getAddress();
        if (!ProbeRecord.isOurs(bytes, length, tag)) {
            return "udp-foreign";
        }
        if (bytes[3] == TO_EXIT || bytes[3] == TO_ENTRY) {
            return Objects.requireNonNull(receiver).flow(at, bytes[3], bytes, length);
        }
        if (bytes[3] == VIEW && context.view().gossips()) {
            return Objects.requireNonNull(receiver).view(at, bytes, length, nowNanos);
        }
        if (bytes[3] == ProbeRecord.INTRODUCTION) {
            return introduced(source, bytes, length);
        }
        ProbeRecord probe = ProbeRecord.decode(bytes, length, tag);
        if (probe == null) {
            return "udp-malformed";
        }
        boolean padded = probe.type() == ProbeRecord.CHIRP;
        if (!isKnown(probe.type()) || (length > ProbeRecord.BYTES && !padded)) {
            return "udp-malformed";
        }
        KnownNode from = context.directory().record(probe.from());
        if (from == null || from.id().equals(context.directory().self().id())) {
            return "udp-unknown-sender";
        }
        boolean asksForWork = probe.type() != ProbeRecord.PONG && !padded;
        if (asksForWork && !within(source)) {
            return "udp-rate";
        }
        byte[] key = keys.with(from);
        if (key == null || !ProbeRecord.authentic(bytes, key)) {
            return "udp-mac";
        }
        context.counters().received(kind(probe), length);
        Objects.requireNonNull(receiver).probe(from, at, probe, nowNanos);
        return null;
    }

    private static boolean isKnown(byte type) {
        return switch (type) {
            case ProbeRecord.PING,
                    ProbeRecord.PONG,
                    ProbeRecord.CHIRP,
                    ProbeRecord.PATH_ECHO,
                    ProbeRecord.KEEP_MAPPING,
                    ProbeRecord.CALL_FOR_LINK,
                    ProbeRecord.CALL_FOR_HOP -> true;
            default -> false;
        };
    }

    private boolean within(InetAddress source) {
        if (sources.size() > MAX_SOURCES) {
            sources.clear();
        }
        double rate = PER_SOURCE * context.settings().underlay().probeLimitFactor();
        return sources.computeIfAbsent(source, address -> new TokenBucket(rate, 2 * rate, context.clock()::nanos))
                .tryTake(1);
    }

    private @Nullable String introduced(InetAddress source, byte[] bytes, int length) {
        if (!within(source)) {
            return "udp-rate";
        }
        try {
            SignedRecord signed =
                    SignedRecord.parseFrom(ByteBuffer.wrap(bytes, INTRODUCTION_HEADER, length - INTRODUCTION_HEADER));
            if (context.directory().holds(signed)) {
                context.counters().received("introduction", length);
                return null;
            }
            KnownNode node = context.verifier().check(signed, context.clock().latestMicros());
            context.counters().received("introduction", length);
            if (context.directory().accept(node)) {
                Objects.requireNonNull(receiver).introduced(node);
            }
            return null;
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            return "udp-malformed";
        } catch (NodeRecords.BadRecord e) {
            return "udp-record";
        }
    }

    @Override
    public void close() {
        closed = true;
        delayer.end();
        reader.end();
        try (socket) {
            selector.close(); // first, because a registered channel keeps its port
        } catch (IOException e) {
            // A failure to close has no consequences.
        }
        reader.join();
    }
}
