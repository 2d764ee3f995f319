package egoist.node.stream;

import egoist.node.Endpoint;
import egoist.node.address.NameAdvice;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.Exposure;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.Protocol;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.Target;
import egoist.node.stream.tcp.ExitStreams;
import egoist.node.stream.udp.Carrier;
import egoist.node.stream.udp.FlowFailure;
import egoist.node.stream.udp.FlowNetwork;
import egoist.node.stream.udp.Flows;
import egoist.node.transport.DatagramPort;
import egoist.node.transport.HopConnections;
import egoist.node.view.CarriedFlows;
import egoist.node.view.NodeEvent;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import egoist.node.view.StreamAccess;
import egoist.node.view.WaitingStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's UDP forwarding. It opens the forwarded UDP ports that the operator has configured, and connects the
 * forwarding protocol ({@link Flows}) to the node's sockets and its list of members. If the node only relays datagrams
 * for others, or uses no UDP forwarding at all, this class opens no socket and starts no thread.
 */
final class UdpForwards {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MANY_FLOWS = 100;

    private final StreamContext context;
    private final StreamRegistry registry;
    private final MemberNames names;
    private final PinnedRelays pins;
    private final Carriers carriers;
    private final Relay relay;
    private final Predicate<GlobalId> excluded;
    private final DatagramPort port;
    private final Flows flows;
    private final UdpServices exposed = new UdpServices(new ServiceNetwork());

    /** The open forwarded ports. Like all changes of rules, they are guarded by the lock of {@link Streams}. */
    private final Map<Forward, Listener> listeners = new HashMap<>();

    private volatile @Nullable UdpSockets sockets;

    private volatile Snapshot snapshot = new Snapshot(CarriedFlows.NONE, 0);

    private record Snapshot(CarriedFlows flows, long takenNanos) {}

    private record Listener(UdpSockets.Port channel, Flows.Port port) {}

    UdpForwards(
            StreamContext context,
            StreamRegistry registry,
            MemberNames names,
            PinnedRelays pins,
            Carriers carriers,
            Relay relay,
            Predicate<GlobalId> excluded) {
        this.context = context;
        this.registry = registry;
        this.names = names;
        this.pins = pins;
        this.carriers = carriers;
        this.relay = relay;
        this.excluded = excluded;
        this.port = context.hops().datagrams();
        this.flows = new Flows(
                new Network(),
                context.settings().credentials(),
                context.settings().overlay());
    }

    /**
     * Applies the rules. The flows that they still allow continue.
     *
     * @param testing whether this node is testing routes, which needs no rule
     * @return an error message for each port that cannot be opened
     */
    List<String> follow(StreamRules rules, boolean testing) {
        List<Forward> wanted = rules.forwardedPorts(Protocol.UDP);
        List<Exposure> services = services(rules);
        closeAllBut(Set.copyOf(wanted));
        flows.enforceRules();
        exposed.forget();
        port.listen(rules.isEmpty() && !testing ? null : flows::receive);
        services.forEach(service -> port.resolve(service.at().host()));
        if (wanted.isEmpty()
                && services.isEmpty()
                && !testing
                && rules.allowTests().equals(Audience.NOBODY)) {
            stop();
            return List.of();
        }
        List<String> problems = new ArrayList<>();
        try {
            UdpSockets open = sockets == null
                    ? new UdpSockets(context.threads(), context.hops()::nanos, this::maintain)
                    : sockets;
            sockets = open;
            wanted.stream()
                    .filter(forward -> !listeners.containsKey(forward))
                    .forEach(forward -> listen(open, forward, problems));
        } catch (IOException e) {
            problems.add("cannot carry UDP: " + e.getMessage());
        }
        return problems;
    }

    private boolean maintain() {
        boolean waiting = exposed.maintain();
        return flows.maintain() || waiting;
    }

    private static List<Exposure> services(StreamRules rules) {
        return rules.expose().stream()
                .filter(one -> one.protocol() == Protocol.UDP)
                .toList();
    }

    private void listen(UdpSockets open, Forward forward, List<String> problems) {
        try {
            UdpSockets.Port channel = open.bind(new InetSocketAddress(
                    forward.listen().host(), forward.listen().port()));
            Flows.Port opened = flows.forward(forward.targets(), forward.direct(), forward.via(), channel::send);
            listeners.put(forward, new Listener(channel, opened));
            channel.receive(opened::received);
        } catch (IOException e) {
            problems.add("cannot listen on " + forward.listenText() + ": " + e.getMessage());
        }
    }

    private void closeAllBut(Set<Forward> wanted) {
        UdpSockets open = sockets;
        if (open == null) {
            return;
        }
        boolean closed = listeners.entrySet().removeIf(entry -> {
            if (wanted.contains(entry.getKey())) {
                return false;
            }
            entry.getValue().port.close();
            entry.getValue().channel.close();
            return true;
        });
        if (closed) {
            open.awaitRelease(); // a changed rule may need the same port
        }
    }

    private void stop() {
        UdpSockets open = sockets;
        if (open != null) {
            flows.endAll();
            sockets = null;
            open.close();
        }
    }

    void close() {
        port.listen(null);
        closeAllBut(Set.of());
        stop();
    }

    /** Creates the application of a stream that asks for a carrier. */
    ExitStreams.Service accept(GlobalId entry) {
        return carriers.accept(entry, flows, this::admits, names::refusalText);
    }

    private boolean admits(GlobalId entry) {
        return allowsTests(entry)
                || services(registry.rules()).stream().anyMatch(service -> names.admits(service.to(), entry));
    }

    private boolean allowsTests(GlobalId entry) {
        return names.admits(registry.rules().allowTests(), entry);
    }

    CompletableFuture<RouteTestResult> test(GlobalId member, RouteTestPlan plan) throws FlowFailure {
        if (sockets == null) {
            throw new FlowFailure("busy", "this node cannot open a socket for the test");
        }
        return flows.test(member, plan);
    }

    List<WaitingStream> waiting() {
        return flows.waiting();
    }

    /** Returns the flows. Listing many of them holds up their datagrams, and one request for metrics asks many times. */
    CarriedFlows snapshot() {
        Snapshot last = snapshot;
        long now = context.hops().nanos();
        if (last.flows.open().size() < MANY_FLOWS || now - last.takenNanos >= SECOND_NANOS) {
            last = new Snapshot(flows.snapshot(), now);
            snapshot = last;
        }
        return last.flows;
    }

    private final class ServiceNetwork implements UdpServices.Network {
        @Override
        public long nanos() {
            return context.hops().nanos();
        }

        @Override
        public @Nullable List<InetAddress> resolve(String host) {
            return port.resolveUnlessPending(host);
        }

        @Override
        public UdpServices.Socket connect(InetSocketAddress service, UdpServices.Receiver receiver) throws IOException {
            UdpSockets open = sockets;
            if (open == null) {
                throw new IOException("no socket");
            }
            return open.connect(service, receiver);
        }

        @Override
        public void warn(String text) {
            context.warn("", "flow-foreign-answer", text);
        }
    }

    /** The node as the protocol sees it. Its fields are guarded by the protocol's lock. */
    private final class Network implements FlowNetwork {
        private final Map<Long, GlobalId> members = new HashMap<>();
        private List<GlobalId> relays = List.of();
        private long listedNanos = nanos() - SECOND_NANOS;

        /** Renews the lists of members at most once a second, because that reads the record of every member. */
        private void listMembers() {
            if (nanos() - listedNanos < SECOND_NANOS) {
                return;
            }
            listedNanos = nanos();
            members.clear();
            port.members().forEach(id -> members.put(id.high(), id));
            relays = context.hops().relays().stream()
                    .filter(id -> id.equals(members.get(id.high())))
                    .toList();
        }

        @Override
        public long nanos() {
            return context.hops().nanos();
        }

        @Override
        public long millis() {
            return System.currentTimeMillis();
        }

        @Override
        public long serialNumber() {
            return registry.number();
        }

        @Override
        public int maxFlows() {
            return registry.rules().limits().streams();
        }

        @Override
        public String label(GlobalId member) {
            return context.label(member);
        }

        @Override
        public List<GlobalId> relays() {
            listMembers();
            return relays;
        }

        @Override
        public boolean excludes(GlobalId member) {
            return excluded.test(member);
        }

        @Override
        public boolean isRevoked(GlobalId member) {
            return context.hops().isRevoked(member);
        }

        @Override
        public long roundTripMicros(GlobalId member) {
            return context.distances().roundTripMicros(member);
        }

        @Override
        public List<InetSocketAddress> addresses(GlobalId member) {
            return port.addresses(member);
        }

        @Override
        public @Nullable InetSocketAddress observedAddress() {
            return context.hops().reach().observedAddresses().stream()
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public void send(GlobalId nextHop, InetSocketAddress address, boolean toExit, byte[] bytes, int length) {
            port.send(nextHop, address, toExit, bytes, length);
        }

        @Override
        public void reject(GlobalId member, String reason, String text) {
            port.reject(member, reason, text);
        }

        @Override
        public void report(NodeEvent event) {
            context.reporter().happened(event);
        }

        @Override
        public GlobalId resolve(String member) throws FlowFailure {
            GlobalId exit;
            try {
                exit = context.unlessTooOld(names.find(member));
            } catch (StreamFailure e) {
                throw new FlowFailure(e.reason().label(), String.valueOf(e.getMessage()));
            }
            if ((context.hops().carriedBy(exit) & HopConnections.EXITS) == 0) {
                throw new FlowFailure(StreamFailure.Reason.CARRIES_NONE.label(), label(exit) + " exposes nothing");
            }
            return exit;
        }

        @Override
        public Route pin(String via, GlobalId exit) throws FlowFailure {
            try {
                return pins.route(via, exit);
            } catch (StreamFailure e) {
                throw new FlowFailure(e.reason().label(), String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void open(Carrier carrier, @Nullable Route pinned) {
            carriers.open(carrier, pinned);
        }

        @Override
        public long relayRate(GlobalId member) {
            return context.hops().relayKbits(member) * 1000 / Byte.SIZE;
        }

        @Override
        public RouteRanking ranking() {
            return carriers.ranking();
        }

        @Override
        public boolean allowsTests(GlobalId entry) {
            return UdpForwards.this.allowsTests(entry);
        }

        @Override
        public Route streamRoute(GlobalId exit) {
            return carriers.bestRoute(exit);
        }

        @Override
        public void failed(@Nullable GlobalId exit, String client, Target target, FlowFailure failure) {
            String text = String.valueOf(failure.getMessage());
            if (failure.reason().equals(FlowFailure.NOT_EXPOSED)) {
                text = text.contains(NameAdvice.TAKEN)
                        ? NameAdvice.refused(target.member(), context.selfName())
                        : target.member() + " does not expose " + target.service() + "/udp to " + context.selfName();
            } else if (failure.reason().equals(StreamFailure.Reason.UNREACHABLE.label())) {
                text += names.replacement(target.member())
                        .map(advice -> "; " + advice)
                        .orElse("");
            }
            registry.failed(exit == null ? context.self() : exit, client, target + "/udp", failure.reason(), text);
        }

        @Override
        public boolean admits(GlobalId entry) {
            return UdpForwards.this.admits(entry);
        }

        @Override
        public String refusalText(GlobalId entry) {
            return names.refusalText(entry);
        }

        @Override
        public @Nullable Endpoint exposed(GlobalId entry, int service) {
            return names.exposure(registry.rules(), entry, Protocol.UDP, service)
                    .map(Exposure::at)
                    .orElse(null);
        }

        @Override
        public ServiceSocket connect(Endpoint service, ServiceListener listener) {
            return exposed.connect(service, listener);
        }

        @Override
        public int maxDatagram(InetSocketAddress address) {
            return port.maxDatagram(address);
        }

        @Override
        public String name(GlobalId member) {
            return names.name(member);
        }

        @Override
        public void accessed(StreamAccess access) {
            context.reporter().accessed(access);
        }

        @Override
        public @Nullable GlobalId member(long idPrefix) {
            listMembers();
            return members.get(idPrefix);
        }

        @Override
        public List<InetSocketAddress> sources(GlobalId member) {
            return port.sources(member);
        }

        @Override
        public boolean relaysFor(GlobalId entry) {
            return names.admits(registry.rules().relay(), entry);
        }

        @Override
        public boolean takeRelayRate(GlobalId entry, Object flow, int bytes) {
            return relay.admitsDatagram(entry, flow, bytes);
        }
    }
}
