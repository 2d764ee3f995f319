package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteChoice;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.tcp.EntryStream;
import egoist.node.stream.tcp.EntryStreams;
import egoist.node.stream.tcp.ExitStream;
import egoist.node.stream.tcp.ExitStreams;
import egoist.node.stream.tcp.Outcome;
import egoist.node.stream.tcp.StreamMemory;
import egoist.node.stream.tcp.StreamRefusal;
import egoist.node.stream.udp.Carrier;
import egoist.node.stream.udp.FlowFailure;
import egoist.node.stream.udp.Flows;
import java.security.SecureRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Opens and accepts the TCP connections (<em>carriers</em>) that two nodes need in order to forward UDP traffic. A
 * carrier transports control messages, and datagrams that cannot travel over UDP. The node handles a carrier like any
 * application's forwarded TCP connection. A carrier can therefore use relays, reach members behind a NAT or firewall,
 * and survive the loss of a route.
 */
final class Carriers {
    private final StreamContext context;
    private final StreamRegistry registry;
    private final CoreLock core;
    private final StreamMemory memory;
    private final EntryStreams entries;
    private final PinnedRelays pins;
    private final SecureRandom numbers = new SecureRandom();

    Carriers(
            StreamContext context,
            StreamRegistry registry,
            CoreLock core,
            StreamMemory memory,
            EntryStreams entries,
            PinnedRelays pins) {
        this.pins = pins;
        this.context = context;
        this.registry = registry;
        this.core = core;
        this.memory = memory;
        this.entries = entries;
    }

    /** The application of a carrier's stream. */
    private class End extends SocketApplication {
        final CarrierSocket socket;

        End(CarrierSocket socket) {
            super(Carriers.this.core, memory, socket);
            this.socket = socket;
        }

        @Override
        void greet() {}
    }

    /** Returns the route that a new stream to that member would try first. */
    Route bestRoute(GlobalId exit) {
        RouteChoice choice = core.call(entries::choices).get(exit);
        return choice == null ? Route.DIRECT : choice.current();
    }

    RouteRanking ranking() {
        return entries.ranking();
    }

    /** Starts the thread that opens a carrier's stream and then sends the carrier's output. */
    void open(Carrier carrier, @Nullable Route pinned) {
        if (!context.threads().begin("carrier", () -> run(carrier, pinned))) {
            carrier.closed(new FlowFailure("busy", "this machine has no thread left"));
        }
    }

    private void run(Carrier carrier, @Nullable Route pinned) {
        FlowFailure failure = null;
        try {
            GlobalId exit = carrier.peer();
            Route route = exit.equals(context.self()) ? Route.DIRECT : pinned;
            End end = new End(new CarrierSocket());
            end.socket.attach(carrier);
            EntryStream.Request request = new EntryStream.Request(exit, Carrier.SERVICE, numbers.nextLong(), route);
            EntryStream stream = core.call(() -> entries.open(request, end));
            end.socket.track(stream);
            failure = failure(end.pump(stream), stream);
        } finally {
            carrier.closed(failure);
        }
    }

    private @Nullable FlowFailure failure(Outcome outcome, EntryStream stream) {
        StreamRefusal refusal = stream.refusal();
        if (outcome == Outcome.REFUSED && refusal != null) {
            StreamFailure why = StreamFailure.of(
                    refusal, context.label(stream.request().exit()), Carrier.SERVICE, context.selfName());
            return new FlowFailure(why.reason().label(), String.valueOf(why.getMessage()));
        }
        return outcome == Outcome.UNREACHABLE ? new FlowFailure("unreachable", pins.unreachable(stream)) : null;
    }

    /**
     * Creates the exit's application for a stream that asks for a carrier.
     *
     * @param admits tests whether any UDP service is exposed to a member, or its tests are allowed
     * @param refusalText returns the text with which a member is refused
     */
    ExitStreams.Service accept(
            GlobalId entry, Flows flows, Predicate<GlobalId> admits, Function<GlobalId, String> refusalText) {
        return new Accepted(entry, flows, admits, refusalText);
    }

    private final class Accepted extends End implements ExitStreams.Service {
        private final GlobalId entry;
        private final Flows flows;
        private final Predicate<GlobalId> admits;
        private final Function<GlobalId, String> refusalText;

        private Accepted(
                GlobalId entry, Flows flows, Predicate<GlobalId> admits, Function<GlobalId, String> refusalText) {
            super(new CarrierSocket());
            this.entry = entry;
            this.flows = flows;
            this.admits = admits;
            this.refusalText = refusalText;
        }

        @Override
        public void connect(ExitStream stream) {
            core.defer(() -> {
                if (!context.threads().begin("carrier", () -> serve(stream))) {
                    core.run(() -> stream.refuse(new StreamRefusal(StreamRefusal.Reason.BUSY, "")));
                }
            });
        }

        private void serve(ExitStream stream) {
            if (!admits.test(entry)) {
                context.hops()
                        .datagrams()
                        .reject(entry, "flow-not-exposed", context.label(entry) + " asks for a UDP service or a test");
                StreamRefusal refusal = new StreamRefusal(StreamRefusal.Reason.NOT_EXPOSED, refusalText.apply(entry));
                act(stream, () -> stream.refuse(refusal));
                return;
            }
            if (registry.isLeaving()) {
                refuse(stream, StreamRefusal.Reason.LEAVING);
                return;
            }
            StreamRegistry.Line line;
            try {
                // A carrier needs as much memory as any stream, so it counts towards their limit.
                line = registry.begin(StreamRegistry.Role.EXIT, entry, Carrier.SERVICE, "");
            } catch (StreamFailure e) {
                refuse(stream, StreamRefusal.Reason.BUSY);
                return;
            }
            Carrier carrier = flows.accept(entry);
            try {
                socket.attach(carrier);
                socket.track(stream);
                act(stream, stream::accept);
                pump(stream);
            } finally {
                core.run(() -> stream.abort(Outcome.RESET));
                registry.end(line);
                carrier.closed(null);
            }
        }

        private void refuse(ExitStream stream, StreamRefusal.Reason reason) {
            act(stream, () -> stream.refuse(new StreamRefusal(reason, "")));
        }
    }
}
