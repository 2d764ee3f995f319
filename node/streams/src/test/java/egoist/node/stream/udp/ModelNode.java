package egoist.node.stream.udp;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.rule.Target;
import egoist.node.view.CarriedFlows;
import egoist.node.view.NodeEvent;
import egoist.node.view.StreamAccess;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A node of a {@link ModelWorld}, perhaps behind a NAT. Its services echo, and it records all that it reports. */
final class ModelNode implements FlowNetwork {
    enum Nat {
        NONE,
        KEEPS_PORTS,
        RANDOM_PORTS
    }

    interface RelayRate {
        boolean take(GlobalId entry, Object flow, int bytes);
    }

    final String name;
    final GlobalId id;
    Flows flows;
    InetSocketAddress outer;
    Nat nat = Nat.NONE;
    boolean relays;
    int maxDatagram = 1472;
    RelayRate relayRate = (entry, flow, bytes) -> true;
    boolean serviceListens = true;
    boolean serviceEchoes = true;
    long relayBytesPerSecond = 12_500_000;
    int maxFlows = 1024;
    final RouteRanking ranking = new RouteRanking();
    final Set<GlobalId> testers = new HashSet<>();
    final Set<Integer> services = new HashSet<>();
    final Set<GlobalId> excluded = new HashSet<>();
    final Set<GlobalId> notRelayedFor = new HashSet<>();

    final List<Carrier> carriers = new ArrayList<>();
    final List<Socket> sockets = new ArrayList<>();
    final List<String> rejections = new ArrayList<>();
    final List<String> failures = new ArrayList<>();
    final List<StreamAccess> accesses = new ArrayList<>();
    final List<NodeEvent> events = new ArrayList<>();

    private final ModelWorld world;
    /** The NAT's outer address for each address that this node has sent to. */
    private final Map<InetSocketAddress, InetSocketAddress> mappings = new HashMap<>();

    private long numbers;

    ModelNode(ModelWorld world, String name, int number) {
        this.world = world;
        this.name = name;
        this.id = ModelWorld.credentials(name).identity().id();
        this.outer = ModelWorld.address(198, number, 61223);
        this.flows = new Flows(this, ModelWorld.credentials(name), ModelWorld.OVERLAY);
    }

    void restart() {
        flows.endAll();
        flows = new Flows(this, ModelWorld.credentials(name), ModelWorld.OVERLAY);
    }

    boolean isHidden() {
        return nat != Nat.NONE;
    }

    /** Gives the NAT another address, and makes it forget its mappings. */
    void move(int host) {
        outer = ModelWorld.address(198, host, 61223);
        mappings.clear();
    }

    private InetSocketAddress mapping(InetSocketAddress to) {
        int port = nat == Nat.RANDOM_PORTS ? 1000 + mappings.size() : outer.getPort();
        return mappings.computeIfAbsent(to, key -> new InetSocketAddress(outer.getAddress(), port));
    }

    void arrive(ModelWorld.Datagram datagram) {
        if (datagram.to().equals(isHidden() ? mappings.get(datagram.from()) : outer)) {
            String rejection = flows.receive(
                    datagram.from(), datagram.toExit(), datagram.bytes().clone(), datagram.bytes().length);
            if (rejection != null) {
                rejections.add(rejection);
            }
        }
    }

    /** A forwarded port, with what it has returned to each client port. */
    final class Forward {
        final Flows.Port port;
        private final Map<Integer, List<byte[]>> answers = new HashMap<>();

        Forward(boolean directOnly, String... targets) {
            this(directOnly, null, List.of(targets));
        }

        Forward(boolean directOnly, String via, List<String> targets) {
            port = flows.forward(
                    targets.stream().map(Target::parse).toList(),
                    directOnly,
                    via,
                    (client, data) -> answers(client.getPort()).add(bytes(data)));
        }

        List<byte[]> answers(int client) {
            return answers.computeIfAbsent(client, key -> new ArrayList<>());
        }

        void send(int client, byte[] data) {
            port.received(ModelWorld.address(127, 1, client), ByteBuffer.wrap(data));
        }
    }

    Forward forward(String... targets) {
        return new Forward(false, targets);
    }

    /** The socket of one flow to an echo service. */
    final class Socket implements ServiceSocket {
        final ServiceListener listener;
        int received;
        boolean closed;

        private Socket(ServiceListener listener) {
            this.listener = listener;
        }

        @Override
        public void send(ByteBuffer data) {
            byte[] copy = bytes(data);
            received++;
            if (!serviceEchoes) {
                return;
            }
            world.after(
                    0,
                    serviceListens
                            ? () -> listener.received(ByteBuffer.wrap(copy))
                            : () -> listener.failed(new PortUnreachableException()));
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private static byte[] bytes(ByteBuffer data) {
        byte[] copy = new byte[data.remaining()];
        data.get(copy);
        return copy;
    }

    /** Describes the route of the oldest flow, such as {@code direct}, {@code r1} or {@code r1 in a stream}. */
    String route() {
        CarriedFlows.Flow flow = flows.snapshot().open().get(0);
        return (flow.relay().isEmpty() ? "direct" : label(GlobalId.parse(flow.relay())))
                + (flow.inStream() ? " in a stream" : "");
    }

    @Override
    public long nanos() {
        return world.nanos();
    }

    @Override
    public long millis() {
        return world.millis();
    }

    @Override
    public long serialNumber() {
        return ++numbers;
    }

    @Override
    public int maxFlows() {
        return maxFlows;
    }

    @Override
    public String label(GlobalId member) {
        return world.node(member).name;
    }

    @Override
    public String name(GlobalId member) {
        return label(member);
    }

    @Override
    public List<GlobalId> relays() {
        return world.nodes.stream()
                .filter(node -> node.relays && node != this)
                .map(node -> node.id)
                .toList();
    }

    @Override
    public boolean isRevoked(GlobalId member) {
        return false;
    }

    @Override
    public boolean excludes(GlobalId member) {
        return excluded.contains(member);
    }

    @Override
    public long roundTripMicros(GlobalId member) {
        return 2000L * world.delay(this, world.node(member));
    }

    /** An open node knows a hidden node's mapping from its pings. Another hidden node knows only its private address. */
    @Override
    public List<InetSocketAddress> addresses(GlobalId member) {
        ModelNode other = world.node(member);
        return List.of(
                !other.isHidden() ? other.outer : isHidden() ? ModelWorld.address(10, 1, 61223) : other.mapping(outer));
    }

    @Override
    public List<InetSocketAddress> sources(GlobalId member) {
        return addresses(member);
    }

    @Override
    public InetSocketAddress observedAddress() {
        return isHidden() ? mapping(ModelWorld.address(198, 254, 61223)) : null;
    }

    @Override
    public void send(GlobalId nextHop, InetSocketAddress address, boolean toExit, byte[] bytes, int length) {
        world.send(new ModelWorld.Datagram(this, mapping(address), address, toExit, Arrays.copyOf(bytes, length)));
    }

    @Override
    public int maxDatagram(InetSocketAddress address) {
        return maxDatagram;
    }

    @Override
    public void reject(GlobalId member, String reason, String text) {
        rejections.add(reason);
    }

    @Override
    public void report(NodeEvent event) {
        events.add(event);
    }

    @Override
    public GlobalId resolve(String member) throws FlowFailure {
        return world.nodes.stream()
                .filter(node -> node.name.equals(member))
                .findFirst()
                .orElseThrow(() -> new FlowFailure("unknown-member", "no member is called " + member))
                .id;
    }

    @Override
    public void open(Carrier carrier, Route pinned) {
        carriers.add(carrier);
        world.after(0, () -> world.open(this, carrier, pinned));
    }

    @Override
    public Route pin(String relay, GlobalId exit) throws FlowFailure {
        ModelNode node = world.node(resolve(relay));
        if (!node.relays) {
            throw new FlowFailure("unreachable", relay + " does not relay");
        }
        return Route.via(node.id);
    }

    @Override
    public long relayRate(GlobalId relay) {
        return world.node(relay).relayBytesPerSecond;
    }

    @Override
    public RouteRanking ranking() {
        return ranking;
    }

    @Override
    public boolean allowsTests(GlobalId entry) {
        return testers.contains(entry);
    }

    @Override
    public Route streamRoute(GlobalId exit) {
        // Streams notice a dead route too late to help, so only a better relay for hidden nodes is reported.
        ModelNode other = world.node(exit);
        return isHidden() && other.isHidden()
                ? Objects.requireNonNullElse(world.streamRoute(this, other), Route.DIRECT)
                : Route.DIRECT;
    }

    @Override
    public void failed(GlobalId exit, String client, Target target, FlowFailure failure) {
        failures.add(target + " " + failure.reason());
    }

    @Override
    public boolean admits(GlobalId entry) {
        return !services.isEmpty() || allowsTests(entry);
    }

    @Override
    public Endpoint exposed(GlobalId entry, int service) {
        return services.contains(service) ? new Endpoint("127.0.0.1", service) : null;
    }

    @Override
    public ServiceSocket connect(Endpoint service, ServiceListener listener) {
        sockets.add(new Socket(listener));
        return sockets.get(sockets.size() - 1);
    }

    @Override
    public void accessed(StreamAccess access) {
        accesses.add(access);
    }

    @Override
    public GlobalId member(long idPrefix) {
        return world.nodes.stream()
                .map(node -> node.id)
                .filter(one -> one.high() == idPrefix)
                .findFirst()
                .orElse(null);
    }

    @Override
    public boolean relaysFor(GlobalId entry) {
        return relays && !notRelayedFor.contains(entry);
    }

    @Override
    public boolean takeRelayRate(GlobalId entry, Object flow, int bytes) {
        return relayRate.take(entry, flow, bytes);
    }
}
