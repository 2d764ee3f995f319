package egoist.node.stream;

import egoist.io.Labels;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.rule.Exposure;
import egoist.node.stream.tcp.ExitStream;
import egoist.node.stream.tcp.ExitStreams;
import egoist.node.stream.tcp.Outcome;
import egoist.node.stream.tcp.StreamMemory;
import egoist.node.stream.tcp.StreamRefusal;
import egoist.node.stream.udp.Carrier;
import egoist.node.transport.HopConnection;
import egoist.node.transport.HopRefused;
import egoist.node.transport.frame.PathRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Handles the TCP connections that other members forward to this node's local services. It accepts the encrypted
 * connections (<em>circuits</em>) from those members, checks that the {@code expose} setting admits each request, and
 * opens a socket to the requested service.
 */
final class InboundCircuits {
    /** The timeout for connecting to one address of a service before the next address is tried. */
    private static final int NEXT_ADDRESS_MILLIS = 2000;
    /**
     * The timeout for connecting to the last address of a service. It is long because a service whose backlog is full
     * answers only after several retransmissions.
     */
    private static final int CONNECT_MILLIS = 120_000;

    private final StreamContext context;
    private final StreamRegistry registry;
    private final MemberNames names;
    private final NodeOverlay overlay;
    private final CoreLock core;
    private final StreamMemory memory;
    private final ExitRecords records;
    private final ExitStreams exits;
    private final Map<ExitStream, Access> served = new ConcurrentHashMap<>();

    private record Access(GlobalId entry, int service) {}

    InboundCircuits(
            StreamContext context,
            StreamRegistry registry,
            MemberNames names,
            NodeOverlay overlay,
            CoreLock core,
            StreamMemory memory,
            Function<GlobalId, ExitStreams.Service> carriers) {
        this.context = context;
        this.registry = registry;
        this.names = names;
        this.overlay = overlay;
        this.core = core;
        this.memory = memory;
        this.records = new ExitRecords(context, names);
        this.exits = new ExitStreams(
                overlay,
                memory,
                (entry, service) ->
                        service == Carrier.SERVICE ? carriers.apply(entry) : new Service(new Access(entry, service)),
                registry::maxStreams);
    }

    ExitStreams exits() {
        return exits;
    }

    /** Serves a circuit until it ends. */
    void accept(HopConnection hop) {
        PathRequest path = hop.path();
        Route route = path == null ? Route.DIRECT : Route.through(path.relays());
        for (GlobalId relay : route.relays()) {
            if (overlay.excludes(relay) || overlay.denies(relay)) {
                registry.refused("excluded-relay", relay, context.label(relay) + " is excluded as a relay");
                hop.refuse(HopRefused.Reason.EXCLUDED, relay);
                return;
            }
        }
        try {
            SSLSocket tls = new CircuitHandshake(context).toEntry(hop);
            if (!context.hops().admitsEntry(hop)) {
                registry.refused("not-a-member", hop.entry(), context.label(hop.entry()) + " is not a member");
                return;
            }
            context.hops().sighted(hop.entry());

            SocketCircuit circuit = overlay.circuit(hop, tls);
            circuit.run(() -> exits.add(hop.entry(), route, circuit));
        } catch (IOException e) {
            registry.refused("circuit", hop.next(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The connection to a local service, with the thread that opens the connection and reads from it. */
    private final class Service extends SocketApplication implements ExitStreams.Service {
        private final Access access;
        private final long beganNanos = overlay.nanos();
        private StreamRegistry.@Nullable Line line;

        private Service(Access access) {
            super(InboundCircuits.this.core, memory, new Socket());
            this.access = access;
        }

        @Override
        void greet() {}

        @Override
        public boolean isClosed() {
            return false; // only this class closes the socket, even when it moves on to the service's next address
        }

        @Override
        public void connect(ExitStream stream) {
            core.defer(() -> {
                if (!context.threads().begin("stream to " + access.service, () -> serve(stream))) {
                    StreamRefusal refusal = new StreamRefusal(StreamRefusal.Reason.BUSY, "");
                    core.run(() -> stream.refuse(refusal));
                    log(stream, label(refusal));
                }
            });
        }

        private void serve(ExitStream stream) {
            try {
                StreamRefusal refusal = open(stream);
                if (refusal != null) {
                    log(stream, isFinished() ? awaitOutcome().label() : label(refusal));
                    act(stream, () -> stream.refuse(refusal));
                    return;
                }
                served.put(stream, access);
                act(stream, stream::accept);
                log(stream, pump(stream).label());
            } finally {
                served.remove(stream);
                // the socket is still open here only after an unexpected exception
                core.run(() -> stream.abort(Outcome.RESET));
                close(socket(), endedNormally());
                if (line != null) {
                    registry.end(line);
                }
            }
        }

        /**
         * Checks that the rules admit the stream, and connects to its service. Returns the reason if the stream must
         * be refused, otherwise null.
         */
        private @Nullable StreamRefusal open(ExitStream stream) {
            Optional<Exposure> exposure = exposure(access);
            if (exposure.isEmpty()) {
                registry.refused(
                        "not-exposed", access.entry, context.label(access.entry) + " asks for " + access.service);
                return new StreamRefusal(StreamRefusal.Reason.NOT_EXPOSED, names.refusalText(access.entry));
            }
            if (registry.isLeaving()) {
                return new StreamRefusal(StreamRefusal.Reason.LEAVING, "");
            }
            StreamRegistry.Line begun;
            try {
                begun = registry.begin(StreamRegistry.Role.EXIT, access.entry, access.service, "");
            } catch (StreamFailure e) {
                return new StreamRefusal(StreamRefusal.Reason.BUSY, String.valueOf(e.getMessage()));
            }
            line = begun;
            begun.track(stream);
            try {
                connect(exposure.get());
                records.writeHeader(exposure.get(), access.entry, begun.number(), socket());
                return null;
            } catch (IOException e) {
                String text = e instanceof UnknownHostException ? "unknown host" : String.valueOf(e.getMessage());
                return new StreamRefusal(
                        StreamRefusal.Reason.SERVICE_DOWN,
                        text.toLowerCase(Locale.ROOT) + " at " + exposure.get().atText());
            }
        }

        private void connect(Exposure exposure) throws IOException {
            Path path = exposure.socket();
            if (path == null) {
                connectToAny(
                        InetAddress.getAllByName(exposure.at().host()),
                        exposure.at().port());
                return;
            }
            UnixConnection connection = new UnixConnection(SocketChannel.open(StandardProtocolFamily.UNIX), path);
            use(connection);
            if (isFinished()) {
                throw new IOException("the stream has ended");
            }
            connection.connect();
        }

        private void connectToAny(InetAddress[] addresses, int port) throws IOException {
            for (int i = 0; ; i++) {
                boolean last = i == addresses.length - 1;
                try {
                    configure(socket());
                    socket().connect(
                                    new InetSocketAddress(addresses[i], port),
                                    last ? CONNECT_MILLIS : NEXT_ADDRESS_MILLIS);
                    limitBuffers(socket());
                    return;
                } catch (IOException e) {
                    if (last || isFinished()) {
                        throw e;
                    }
                    socket().close();
                    use(new Socket());
                }
            }
        }

        private void log(ExitStream stream, String outcome) {
            records.ended(
                    access.entry,
                    access.service,
                    stream.route(),
                    stream.receivedBytes(),
                    stream.sentBytes(),
                    overlay.nanos() - beganNanos,
                    outcome);
        }
    }

    private static String label(StreamRefusal refusal) {
        return Labels.of(refusal.reason());
    }

    private Optional<Exposure> exposure(Access access) {
        return names.exposure(registry.rules(), access.entry, access.service);
    }

    /** Resets the streams that the rules no longer admit. */
    void enforceRules() {
        Map<Access, Boolean> admitted = new HashMap<>();
        served.forEach((stream, access) -> {
            if (!admitted.computeIfAbsent(access, key -> exposure(key).isPresent())) {
                core.run(() -> stream.abort(Outcome.RULE_GONE));
            }
        });
    }
}
