package egoist.node.stream.udp;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.stream.tcp.StreamRefusal;
import egoist.node.view.CarriedFlows;
import egoist.node.view.StreamAccess;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the UDP datagrams that other members forward to this node's services, and sends the replies back. It checks
 * that the {@code expose} setting admits the sending member. The traffic between one remote client and one service is a
 * <em>flow</em>. Each flow gets its own socket, so that the service can tell its clients apart.
 */
final class ExitFlows implements ExitAssociation.Listener {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long HELLO_NANOS = 10 * SECOND;
    /**
     * An entry needs one association for the forwards that may take any route, and one for each route that it pins or
     * tests.
     */
    private static final int MAX_ASSOCIATIONS = 16;

    private static final int MAX_DECISIONS = 4096;

    private final FlowContext context;
    private final FlowNetwork network;
    private final FlowTable<ExitAssociation, ExitFlow> flows = new FlowTable<>();
    /** The associations, by the first bytes of the entry's id. */
    private final Map<Long, List<ExitAssociation>> associations = new HashMap<>();
    /** The carriers that have not named their association yet, with the time at which each was accepted. */
    private final Map<Carrier, Long> unnamed = new LinkedHashMap<>();
    /** The rules' decisions in this second. Matching names takes too long to repeat it for each datagram. */
    private final Map<Access, Optional<Endpoint>> decisions = new HashMap<>();

    private final TestLimits tests;
    private long sweepNanos;

    private record Access(GlobalId entry, int service) {}

    ExitFlows(FlowContext context) {
        this.context = context;
        this.network = context.network;
        this.tests = new TestLimits(network);
        this.sweepNanos = network.nanos();
    }

    private final class ExitFlow extends Flow<ExitAssociation> implements FlowNetwork.ServiceListener {
        private final Endpoint at;
        private FlowNetwork.@Nullable ServiceSocket socket;
        /** Whether the latest news from the service was an error. */
        private boolean down;

        private ExitFlow(ExitAssociation association, Message.Data first, Endpoint at, long now) {
            super(association, first.service(), first.flow(), now);
            this.at = at;
        }

        private void deliver(ByteBuffer data, long now) {
            int bytes = data.remaining();
            try {
                if (socket == null) {
                    socket = network.connect(at, this);
                }
                socket.send(data);
                count(context.exited, true, bytes, now);
            } catch (IOException e) {
                context.drop("service-down");
                failed(e);
            }
        }

        @Override
        public void received(ByteBuffer data) {
            synchronized (context) {
                if (data.remaining() > Message.MAX_DATA) {
                    context.drop("too-large");
                } else if (socket != null) {
                    down = false;
                    count(context.exited, false, data.remaining(), network.nanos());
                    association.send(new Message.Data(service, id, data));
                }
            }
        }

        @Override
        public void failed(IOException cause) {
            synchronized (context) {
                down = true;
                String text = cause instanceof PortUnreachableException
                        ? "nothing listens"
                        : String.valueOf(cause.getMessage());
                association.refuse(
                        service,
                        new StreamRefusal(
                                StreamRefusal.Reason.SERVICE_DOWN,
                                text.toLowerCase(Locale.ROOT) + " at " + at + "/udp"));
            }
        }
    }

    /** Waits for the message in which a new carrier names its association. */
    private final class Greeter implements Carrier.Owner {
        @Override
        public void received(Carrier carrier, Message message) throws ProtocolException {
            if (!(message instanceof Message.Hello hello)) {
                throw new ProtocolException("a carrier does not begin by naming its association");
            }
            unnamed.remove(carrier);
            association(carrier.peer(), hello.association()).add(carrier);
        }

        @Override
        public void established(DtlsSession session) {}

        @Override
        public void closed(Carrier carrier, @Nullable FlowFailure failure) {
            unnamed.remove(carrier);
        }
    }

    Carrier accept(GlobalId entry) {
        Carrier carrier = new Carrier(context, entry, false, new Greeter());
        unnamed.put(carrier, network.nanos());
        return carrier;
    }

    private ExitAssociation association(GlobalId entry, long id) {
        List<ExitAssociation> known = associations(entry.high());
        for (ExitAssociation association : known) {
            if (association.id == id && association.peer.equals(entry)) {
                return association;
            }
        }
        if (known.size() >= MAX_ASSOCIATIONS) {
            close(Collections.min(known, (a, b) -> Long.signum(a.heardNanos() - b.heardNanos())), "lost");
        }
        ExitAssociation association = new ExitAssociation(context, entry, id, this);
        associations.computeIfAbsent(entry.high(), key -> new ArrayList<>()).add(association);
        return association;
    }

    List<ExitAssociation> associations(long entryPrefix) {
        return associations.getOrDefault(entryPrefix, List.of());
    }

    private List<ExitAssociation> all() {
        return associations.values().stream().flatMap(List::stream).toList();
    }

    private @Nullable Endpoint exposed(GlobalId entry, int service) {
        if (decisions.size() >= MAX_DECISIONS) {
            decisions.clear();
        }
        return decisions
                .computeIfAbsent(
                        new Access(entry, service), key -> Optional.ofNullable(network.exposed(entry, service)))
                .orElse(null);
    }

    @Override
    public void received(ExitAssociation from, Message.Data data) {
        long now = network.nanos();
        ExitFlow flow = flows.get(from, data.flow());
        if (flow == null) {
            Endpoint at = exposed(from.peer, data.service());
            if (at == null) {
                refuse(from, data.service());
                return;
            }
            while (flows.size() >= Math.max(1, network.maxFlows())) {
                end(flows.victim(), "displaced");
            }
            flow = new ExitFlow(from, data, at, now);
            flows.add(flow);
        }
        if (flow.service == data.service()) {
            flow.deliver(data.payload(), now);
        } else {
            network.reject(from.peer, "flow-malformed", "a flow has changed its service");
        }
    }

    private void refuse(ExitAssociation association, int service) {
        context.drop(FlowFailure.NOT_EXPOSED);
        if (association.refuse(
                service, new StreamRefusal(StreamRefusal.Reason.NOT_EXPOSED, network.refusalText(association.peer)))) {
            network.reject(
                    association.peer,
                    "flow-not-exposed",
                    network.label(association.peer) + " asks for " + service + "/udp");
            log(association, service, CarriedFlows.Counts.NONE, 0, FlowFailure.NOT_EXPOSED);
        }
    }

    @Override
    public void ended(ExitAssociation from, int id) {
        ExitFlow flow = flows.get(from, id);
        if (flow != null) {
            end(flow, "closed");
        }
    }

    @Override
    public boolean admitsLoad(ExitAssociation from) {
        StreamRefusal refusal = tests.admit(from.peer, network.nanos());
        if (refusal != null && from.refuse(Carrier.SERVICE, refusal)) {
            network.reject(from.peer, "flow-test-refused", network.label(from.peer) + " asks for a test of routes");
        }
        return refusal == null;
    }

    private void end(ExitFlow flow, String outcome) {
        flows.remove(flow);
        if (flow.socket != null) {
            flow.socket.close();
            flow.socket = null;
        }
        long nanos = flow.usedNanos - flow.beganNanos;
        log(flow.association, flow.service, flow.counts.snapshot(), nanos, flow.down ? "service-down" : outcome);
    }

    private void log(ExitAssociation association, int service, CarriedFlows.Counts counts, long nanos, String outcome) {
        List<GlobalId> relays = association.route().relays();
        network.accessed(new StreamAccess(
                association.peer.toString(),
                network.name(association.peer),
                service,
                relays.stream().map(network::label).collect(Collectors.joining(", ")),
                counts.sentBytes(),
                counts.receivedBytes(),
                Duration.ofNanos(nanos),
                outcome,
                true));
    }

    private void close(ExitAssociation association, String outcome) {
        flows.of(association).forEach(flow -> end(flow, outcome));
        association.close();
        associations.computeIfPresent(
                association.peer.high(), (key, known) -> known.remove(association) && known.isEmpty() ? null : known);
    }

    boolean isIdle() {
        return associations.isEmpty();
    }

    void maintain(long now) {
        all().forEach(association -> association.punch(now));
        if (now - sweepNanos < 0) {
            return;
        }
        sweepNanos = now + SECOND;
        Map.copyOf(unnamed).forEach((carrier, acceptedNanos) -> {
            if (now - acceptedNanos >= HELLO_NANOS) {
                carrier.close();
            }
        });
        enforceRules();
        for (ExitFlow flow : flows.all()) {
            if (now - flow.usedNanos >= FlowTable.SILENCE_NANOS) {
                end(flow, "closed");
            }
        }
        for (ExitAssociation association : all()) {
            association.sweep(now);
            if (now - association.heardNanos() >= FlowTable.SILENCE_NANOS) {
                close(association, "lost");
            }
        }
    }

    /** Ends the flows that the rules no longer admit, or whose service now has another address. */
    void enforceRules() {
        decisions.clear();
        for (ExitAssociation association : all()) {
            if (context.denies(association.peer)) {
                close(association, "denied");
            } else if (!network.admits(association.peer)) {
                close(association, "rule-gone");
            }
        }
        for (ExitFlow flow : flows.all()) {
            if (!flow.at.equals(exposed(flow.association.peer, flow.service))) {
                end(flow, "rule-gone");
            }
        }
    }

    void close() {
        List.copyOf(unnamed.keySet()).forEach(Carrier::close);
        all().forEach(association -> close(association, "stopped"));
    }

    List<CarriedFlows.Flow> snapshot() {
        String self = context.self.toString();
        return flows.all().stream()
                .map(flow -> flow.snapshot("exit", flow.association.peer.toString(), self, -1, -1))
                .toList();
    }
}
