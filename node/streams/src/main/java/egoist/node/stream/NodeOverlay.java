package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.LinkGraph;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.TrafficClass;
import egoist.node.stream.tcp.EntryStream;
import egoist.node.stream.tcp.Overlay;
import egoist.node.transport.HopConnection;
import egoist.node.transport.HopConnections;
import egoist.node.transport.HopRefused;
import egoist.node.view.NodeEvent;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;

/**
 * Gives the state machines that forward TCP connections access to the running node. It answers their questions about
 * members, opens encrypted connections for them, and reports their changes of route to the operator. The state machines
 * call this class while they hold their lock, so it postpones all blocking work until that lock is released.
 */
final class NodeOverlay implements Overlay {
    /** How long the list of relays is cached. Computing the list reads the record of every member. */
    static final long RELAYS_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long BYTES_PER_KBIT = 125;
    private static final double BYTES_PER_MBIT = 125_000;

    private final StreamContext context;
    private final StreamRegistry registry;
    private final CoreLock core;
    private final WriterPool writers;
    private final Predicate<GlobalId> excluded;
    private final Supplier<LinkGraph> links;
    private List<GlobalId> relays = List.of();
    private long relaysNanos;
    private volatile boolean closed;

    NodeOverlay(
            StreamContext context,
            StreamRegistry registry,
            CoreLock core,
            WriterPool writers,
            Predicate<GlobalId> excluded,
            Supplier<LinkGraph> links) {
        this.links = links;
        this.context = context;
        this.registry = registry;
        this.core = core;
        this.writers = writers;
        this.excluded = excluded;
        this.relaysNanos = context.hops().nanos() - RELAYS_NANOS;
    }

    @Override
    public long nanos() {
        return context.hops().nanos();
    }

    @Override
    public long routeWaitNanos() {
        return registry.rules().limits().routeWait().toNanos();
    }

    @Override
    public List<GlobalId> relays() {
        long now = nanos();
        if (now - relaysNanos >= RELAYS_NANOS) {
            relays = context.hops().relays();
            relaysNanos = now;
        }
        return relays;
    }

    @Override
    public long relayRate(GlobalId member) {
        return BYTES_PER_KBIT * context.hops().relayKbits(member);
    }

    @Override
    public int maxRelayed(GlobalId relay) {
        return context.hops().maxRelayed(relay);
    }

    @Override
    public LinkGraph links() {
        return links.get();
    }

    @Override
    public boolean relaysOnPaths(GlobalId member) {
        return (context.hops().carriedBy(member) & HopConnections.RELAYS_ON_PATHS) != 0;
    }

    @Override
    public boolean cannotConnect(GlobalId member) {
        return context.hops().reach().isApart(member);
    }

    @Override
    public boolean needsRelay(GlobalId member) {
        return context.hops().reach().needsRelay(member);
    }

    @Override
    public List<GlobalId> vias(GlobalId member) {
        return context.hops().reach().vias(member);
    }

    @Override
    public boolean denies(GlobalId member) {
        return context.denies(member);
    }

    @Override
    public boolean excludes(GlobalId member) {
        return excluded.test(member);
    }

    @Override
    public long incarnation(GlobalId member) {
        return context.hops().incarnation(member);
    }

    @Override
    public long roundTripMicros(GlobalId member) {
        return context.distances().roundTripMicros(member);
    }

    @Override
    public void askRoundTrips(GlobalId member, List<GlobalId> about, Consumer<Map<GlobalId, Long>> answer) {
        core.defer(() -> context.distances().ask(member, about, micros -> core.run(() -> answer.accept(micros))));
    }

    @Override
    public void routeChanged(GlobalId exit, Choice choice, long roundTripNanos, long directNanos) {
        Route route = choice.route();
        core.defer(() -> {
            String direct = needsRelay(exit)
                    ? "; both nodes are behind a NAT or firewall"
                    : "; the direct route takes " + millis(directNanos);
            String text = "new streams take " + name(route) + ", " + millis(roundTripNanos) + " there and back"
                    + (route.isDirect() ? "" : direct)
                    + switch (choice.reason()) {
                        case LOSS -> "; the previous route loses packets";
                        case FAILOVER -> "; the previous route has failed or is no longer allowed";
                        default -> "";
                    };
            report(exit, route, text);
        });
    }

    @Override
    public void bulkRouteChanged(GlobalId exit, TrafficClass traffic, Route route, double rate, double previousRate) {
        String streams = switch (traffic) {
            case DOWNLOAD -> "downloads";
            case UPLOAD -> "uploads";
            default -> "two-way transfers";
        };
        core.defer(() -> report(
                exit,
                route,
                String.format(
                        Locale.ROOT,
                        "%s take %s, which carried %.2f Mbit/s; the previous route carried %.2f Mbit/s",
                        streams,
                        name(route),
                        rate / BYTES_PER_MBIT,
                        previousRate / BYTES_PER_MBIT)));
    }

    @Override
    public void detourChanged(GlobalId exit, Route route, boolean detour) {
        String why = detour ? ", because no shorter kind of route answers" : ", which works again";
        core.defer(() -> report(exit, route, "streams take " + name(route) + why));
    }

    private String name(Route route) {
        return route.isDirect() ? "the direct route" : "the route over " + context.labels(route.relays());
    }

    private void report(GlobalId exit, Route route, String text) {
        String reason = route.isDirect() ? "direct" : "relayed";
        context.reporter().happened(new NodeEvent(NodeEvent.Kind.WAY, exit.toString(), reason, text));
    }

    private static String millis(long nanos) {
        return nanos < 0 ? "an unknown time" : String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }

    SocketCircuit circuit(HopConnection hop, SSLSocket tls) {
        return new SocketCircuit(core, writers, hop, tls);
    }

    @Override
    public void dial(GlobalId exit, Route route, Dial callback) {
        core.defer(() -> {
            if (closed || !context.threads().begin("circuit", () -> connect(exit, route, callback))) {
                String text = closed ? "this node is stopping" : "this machine has no thread left";
                core.run(() ->
                        callback.failed(new DialFailure(DialFailure.Kind.REJECTED, HopRefused.Reason.NO_WAY, text)));
            }
        });
    }

    /** Opens a circuit to the exit node on a route, and reads from it until it ends. */
    private void connect(GlobalId exit, Route route, Dial callback) {
        HopConnection hop = null;
        SSLSocket tls;
        try {
            hop = route.isDirect()
                    ? context.hops().call(exit, HopConnection.Errand.CALL, context.self())
                    : context.hops().callAlong(route.relays(), exit);
            tls = new CircuitHandshake(context).toExit(hop, exit);
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (hop != null) {
                hop.close();
            }
            DialFailure failure = classify(e instanceof IOException io ? io : new IOException(e), route, hop == null);
            core.run(() -> callback.failed(failure));
            return;
        }

        SocketCircuit circuit = circuit(hop, tls);
        circuit.run(() -> {
            if (closed) {
                circuit.close();
            }
            return callback.connected(circuit);
        });
    }

    /**
     * Describes a failure for the protocol.
     *
     * @param first whether the first member of the route could not be reached
     */
    private DialFailure classify(IOException e, Route route, boolean first) {
        HopRefused refusal = HopRefused.among(e);
        HopRefused.Reason reason = refusal == null ? HopRefused.Reason.NO_WAY : refusal.reason();
        DialFailure.Kind kind = HopConnections.isNotListening(e)
                ? DialFailure.Kind.NOT_LISTENING
                : HopConnections.willRepeat(e) ? DialFailure.Kind.REJECTED : DialFailure.Kind.TRANSIENT;
        List<GlobalId> relays = route.relays();
        if (refusal == null || relays.isEmpty()) {
            return new DialFailure(
                    kind, reason, String.valueOf(e.getMessage()), first && !relays.isEmpty() ? relays.get(0) : null);
        }
        GlobalId named = refusal.member();
        String cause = context.label(named)
                + switch (reason) {
                    case BUSY -> " has reached limits.relayed";
                    case NO_WAY -> " does not answer";
                    case NOT_RELAYING -> " does not relay for this node";
                    case EXCLUDED -> " is excluded by the exit";
                };
        if (reason == HopRefused.Reason.BUSY) {
            registry.limits().reached("the relay " + cause + ", and refuses circuits of this node");
        }
        String text = relays.equals(List.of(named))
                ? "the relay " + cause
                : "on the path via " + context.labels(relays) + ", " + cause;
        return new DialFailure(kind, reason, text, named);
    }

    @Override
    public DialFailure refusedForShare(EntryStream.Request request, GlobalId relay) {
        String text = registry.limits()
                .share(context.self(), request.exit(), request.service(), "limits.relayed of " + context.label(relay));
        return new DialFailure(DialFailure.Kind.REJECTED, HopRefused.Reason.BUSY, text, relay);
    }

    @Override
    public void probe(GlobalId member, Runnable ifRefused) {
        core.defer(() -> context.threads().begin("stream probe", () -> {
            if (context.hops().refusesConnections(member)) {
                core.run(ifRefused);
            }
        }));
    }

    /** Stops opening new connections for streams. */
    void close() {
        closed = true;
    }
}
