package egoist.node.stream.udp;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.TrafficClass;
import egoist.node.stream.rule.Target;
import egoist.node.view.CarriedFlows;
import egoist.node.view.WaitingStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the datagrams that local clients send to this node's forwarded UDP ports, and passes the replies back. The
 * traffic of one client address at one port is a <em>flow</em>. This class creates the flows, and ends idle ones. If a
 * flow cannot reach its service and the port has a fallback service, the client is moved to that fallback.
 */
final class EntryFlows implements EntryAssociation.Listener {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    /** The silence after which an exit counts as unreachable. */
    private static final long UNREACHABLE_NANOS = 5 * SECOND;
    /** How long new flows prefer the other members of a forward after one has failed. */
    private static final long AVOID_NANOS = 30 * SECOND;

    private static final long REPORT_NANOS = 10 * SECOND;
    /** How long an association outlives its last flow. */
    private static final long LINGER_NANOS = 10 * SECOND;

    private final FlowContext context;
    private final FlowNetwork network;
    private final FlowTable<EntryAssociation, EntryFlow> flows = new FlowTable<>();
    /** The associations, each with the time at which it last had a flow. */
    private final Map<EntryAssociation, Long> associations = new LinkedHashMap<>();

    private int nextId;
    private long sweepNanos;

    EntryFlows(FlowContext context) {
        this.context = context;
        this.network = context.network;
        this.sweepNanos = network.nanos();
    }

    /** One of the services that a forward leads to. */
    private static final class Destination {
        private final Target target;
        private @Nullable GlobalId exit;
        /** The only route that may be used to that exit, or null. */
        private @Nullable Route pinned;

        // The times until which the name is not resolved again, the service is avoided, and no failure is reported.
        private long resolvedNanos;
        private long avoidedNanos;
        private long reportedNanos;

        private Destination(Target target, long now) {
            this.target = target;
            this.resolvedNanos = now;
            this.avoidedNanos = now;
            this.reportedNanos = now;
        }
    }

    private static final class EntryFlow extends Flow<EntryAssociation> {
        private final Port port;
        private final InetSocketAddress client;
        private final Destination destination;
        private boolean answered;
        /** The first datagram, kept for the forward's next member until the service has answered. */
        private @Nullable ByteBuffer first;

        private EntryFlow(
                EntryAssociation association,
                int id,
                Port port,
                InetSocketAddress client,
                Destination destination,
                long now) {
            super(association, destination.target.service(), id, now);
            this.port = port;
            this.client = client;
            this.destination = destination;
        }
    }

    private final class Port implements Flows.Port {
        private final List<Destination> destinations;
        private final boolean directOnly;
        private final @Nullable String via;
        private final Flows.Clients clients;
        private final Map<InetSocketAddress, EntryFlow> senders = new HashMap<>();
        private boolean closed;

        private Port(List<Target> targets, boolean directOnly, @Nullable String via, Flows.Clients clients) {
            long now = network.nanos();
            this.destinations =
                    targets.stream().map(target -> new Destination(target, now)).toList();
            this.directOnly = directOnly;
            this.via = via;
            this.clients = clients;
        }

        @Override
        public void received(InetSocketAddress client, ByteBuffer data) {
            synchronized (context) {
                if (data.remaining() > Message.MAX_DATA) {
                    context.drop("too-large");
                } else if (!closed) {
                    forward(this, client, data, network.nanos());
                }
            }
        }

        @Override
        public void close() {
            synchronized (context) {
                closed = true;
                List.copyOf(senders.values()).forEach(EntryFlows.this::end);
            }
        }
    }

    Flows.Port open(List<Target> targets, boolean directOnly, @Nullable String via, Flows.Clients clients) {
        return new Port(targets, directOnly, via, clients);
    }

    private void forward(Port port, InetSocketAddress client, ByteBuffer data, long now) {
        EntryFlow flow = port.senders.get(client);
        if (flow == null) {
            Destination destination = choose(port, client, now);
            if (destination == null || destination.exit == null) {
                context.drop("no-route");
                return;
            }
            flow = begin(port, client, destination, destination.exit, now);
        }
        if (port.destinations.size() > 1 && !flow.answered && flow.first == null) {
            flow.first =
                    ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip();
        }
        flow.count(context.entered, true, data.remaining(), now);
        flow.association.sendData(new Message.Data(flow.service, flow.id, data), now);
    }

    /** Returns the first service of a forward that has not failed recently, or else the one that failed longest ago. */
    private @Nullable Destination choose(Port port, InetSocketAddress client, long now) {
        Destination best = null;
        for (Destination destination : port.destinations) {
            if (now - destination.resolvedNanos >= 0) {
                destination.resolvedNanos = now + SECOND;
                try {
                    GlobalId exit = network.resolve(destination.target.member());
                    destination.pinned =
                            port.via != null ? network.pin(port.via, exit) : port.directOnly ? Route.DIRECT : null;
                    destination.exit = exit;
                } catch (FlowFailure e) {
                    destination.exit = null;
                    report(destination, client, e, now);
                }
            }
            if (destination.exit != null && now - destination.avoidedNanos >= 0) {
                return destination;
            }
            if (destination.exit != null && (best == null || destination.avoidedNanos - best.avoidedNanos < 0)) {
                best = destination;
            }
        }
        return best;
    }

    private EntryFlow begin(Port port, InetSocketAddress client, Destination destination, GlobalId exit, long now) {
        while (flows.size() >= Math.max(1, network.maxFlows())) {
            end(flows.victim());
        }
        EntryAssociation association = associations.keySet().stream()
                .filter(one -> one.peer.equals(exit) && Objects.equals(one.pinned, destination.pinned))
                .findFirst()
                .orElseGet(() -> new EntryAssociation(context, exit, destination.pinned, this));
        associations.put(association, now);
        while (flows.get(association, nextId) != null) {
            nextId++;
        }
        EntryFlow flow = new EntryFlow(association, nextId++, port, client, destination, now);
        flows.add(flow);
        port.senders.put(client, flow);
        return flow;
    }

    private void end(EntryFlow flow) {
        if (flows.remove(flow)) {
            flow.port.senders.remove(flow.client);
            flow.association.send(new Message.End(flow.id));
        }
    }

    @Override
    public void received(EntryAssociation from, Message.Data data) {
        EntryFlow flow = flows.get(from, data.flow());
        if (flow == null || flow.service != data.service()) {
            context.drop("flow-ended");
            from.send(new Message.End(data.flow()));
            return;
        }
        flow.answered = true;
        flow.first = null;
        flow.count(context.entered, false, data.payload().remaining(), network.nanos());
        if (!flow.port.clients.send(flow.client, data.payload())) {
            context.drop("queue-full");
        }
    }

    @Override
    public void refused(EntryAssociation from, Message.Refused message) {
        String text = network.label(from.peer) + ": " + message.refusal().text();
        FlowFailure failure = new FlowFailure(FlowFailure.reason(message.refusal()), text);
        fail(
                flows.of(from).stream()
                        .filter(flow -> flow.service == message.service())
                        .toList(),
                failure);
    }

    @Override
    public void failed(EntryAssociation association, FlowFailure failure) {
        fail(flows.of(association), failure);
    }

    @Override
    public void moved(EntryAssociation association, @Nullable FlowRoute before) {
        network.report(RouteEvents.moved(association, before));
        recordChoice(association, association.routes().current());
    }

    private void recordChoice(EntryAssociation association, @Nullable FlowRoute route) {
        if (association.pinned == null) {
            Choice choice = route == null
                    ? null
                    : new Choice(route.route(), association.routes().reason(), network.nanos());
            context.ranking.recordChoice(association.peer, TrafficClass.DATAGRAMS, choice);
        }
    }

    private void close(EntryAssociation association) {
        association.close();
        recordChoice(association, null);
    }

    /**
     * Reports that flows do not reach their service, and moves each to another service if its forward has a better
     * one. Otherwise the flow stays, and works again as soon as the service does.
     */
    private void fail(List<EntryFlow> failed, FlowFailure failure) {
        long now = network.nanos();
        for (EntryFlow flow : failed) {
            report(flow.destination, flow.client, failure, now);
            flow.destination.avoidedNanos = now + AVOID_NANOS;
            Destination next = choose(flow.port, flow.client, now);
            if (next == null
                    || (next == flow.destination
                            && flow.association.peer.equals(next.exit)
                            && Objects.equals(flow.association.pinned, next.pinned))) {
                continue;
            }
            end(flow);
            if (flow.first != null && now - next.avoidedNanos >= 0) {
                forward(flow.port, flow.client, flow.first, now);
            }
        }
    }

    private void report(Destination destination, InetSocketAddress client, FlowFailure failure, long now) {
        if (now - destination.reportedNanos >= 0) {
            destination.reportedNanos = now + REPORT_NANOS;
            network.failed(destination.exit, text(client), destination.target, failure);
        }
    }

    private static String text(InetSocketAddress client) {
        return client.getPort() == 0
                ? client.toString()
                : Endpoint.of(client.getAddress(), client.getPort()).toString();
    }

    Collection<EntryAssociation> associations() {
        return associations.keySet();
    }

    boolean isIdle() {
        return associations.isEmpty();
    }

    void maintain(long now) {
        boolean sweep = now - sweepNanos >= 0;
        sweepNanos = sweep ? now + SECOND : sweepNanos;
        for (EntryAssociation association : List.copyOf(associations.keySet())) {
            association.maintain(now);
            if (sweep) {
                sweep(association, now);
            }
        }
    }

    private void sweep(EntryAssociation association, long now) {
        boolean denied = context.denies(association.peer);
        for (EntryFlow flow : flows.of(association)) {
            if (denied || now - flow.usedNanos >= FlowTable.SILENCE_NANOS) {
                end(flow);
            }
        }
        if (flows.hasFlows(association)) {
            associations.put(association, now);
            if (now - association.heardNanos() >= UNREACHABLE_NANOS) {
                // A new flow gets its own time to wait, and an idle one has not failed.
                List<EntryFlow> waiting = flows.of(association).stream()
                        .filter(flow -> now - flow.beganNanos >= UNREACHABLE_NANOS
                                && now - flow.usedNanos < 2 * UNREACHABLE_NANOS)
                        .toList();
                fail(waiting, association.whySilent());
            }
        } else if (denied || now - associations.getOrDefault(association, now) >= LINGER_NANOS) {
            associations.remove(association);
            close(association);
        }
    }

    void close() {
        flows.all().forEach(this::end);
        associations.keySet().forEach(this::close);
        associations.clear();
    }

    /** Returns the flows whose exit is not heard on any route. */
    List<WaitingStream> waiting(long now) {
        List<WaitingStream> all = new ArrayList<>();
        for (EntryAssociation association : associations.keySet()) {
            if (now - association.heardNanos() >= UNREACHABLE_NANOS) {
                GlobalId exit = association.peer;
                String name = network.name(exit);
                String reason = String.valueOf(association.whySilent().getMessage());
                flows.of(association)
                        .forEach(flow ->
                                all.add(new WaitingStream(flow.serialNumber, true, exit.toString(), name, reason)));
            }
        }
        return all;
    }

    List<CarriedFlows.Flow> snapshot() {
        List<CarriedFlows.Flow> all = new ArrayList<>();
        for (EntryAssociation association : associations.keySet()) {
            String exit = association.peer.toString();
            long roundTrip = association.roundTripNanos();
            long direct = association.directNanos();
            flows.of(association)
                    .forEach(flow -> all.add(flow.snapshot("entry", text(flow.client), exit, roundTrip, direct)));
        }
        return all;
    }
}
