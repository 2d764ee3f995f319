package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteChoice;
import egoist.node.stream.route.Transport;
import egoist.node.stream.tcp.EntryStream;
import egoist.node.stream.tcp.EntryStreams;
import egoist.node.stream.tcp.Stall;
import egoist.node.stream.udp.Carrier;
import egoist.node.view.Carried;
import egoist.node.view.CarriedFlows;
import egoist.node.view.WaitingStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes snapshots of a node's forwarded TCP connections for its operator. A snapshot lists the open connections, their
 * routes, recent failures and traffic totals. This class also lists the stalled connections, each with an explanation.
 */
final class StreamSnapshots {
    private final StreamContext context;
    private final String self;
    private final LongSupplier clock;
    private final StreamRegistry registry;
    private final CoreLock core;
    private final EntryStreams entries;
    private final Relay relay;

    StreamSnapshots(StreamContext context, StreamRegistry registry, CoreLock core, EntryStreams entries, Relay relay) {
        this.context = context;
        this.self = context.self().toString();
        this.clock = context.hops()::nanos;
        this.registry = registry;
        this.core = core;
        this.entries = entries;
        this.relay = relay;
    }

    Carried now(CarriedFlows flows) {
        List<Carried.Stream> streams = new ArrayList<>();
        Map<String, Long> sent = new HashMap<>(registry.sentBytes());
        Map<String, Long> received = new HashMap<>(registry.receivedBytes());
        for (StreamRegistry.Line line : registry.open()) {
            if (line.service() == Carrier.SERVICE) {
                continue; // its flows are listed instead
            }
            Carried.Stream stream = stream(line);
            streams.add(stream);
            sent.merge(stream.role(), stream.sentBytes(), Long::sum);
            received.merge(stream.role(), stream.receivedBytes(), Long::sum);
        }
        for (Relay.Joint joint : relay.joints()) {
            streams.add(new Carried.Stream(
                    joint.number(),
                    StreamRegistry.Role.RELAY.label(),
                    joint.path().entry().toString(),
                    joint.path().exit().toString(),
                    0,
                    self,
                    joint.sinceMillis(),
                    joint.there().sum(),
                    joint.back().sum()));
        }
        sent.put(StreamRegistry.Role.RELAY.label(), relay.bytesThere());
        received.put(StreamRegistry.Role.RELAY.label(), relay.bytesBack());
        Carried.Sums sums = core.call(() -> {
            int busy = entries.circuitsInUse();
            return new Carried.Sums(
                    registry.opened(), registry.failed(), sent, received, busy, entries.circuits() - busy);
        });
        List<Carried.Failure> failures = registry.failures();
        List<Carried.Way> inUse = new ArrayList<>();
        Map<GlobalId, Route> detours = core.call(entries::detours);
        core.call(entries::choices).forEach((exit, choice) -> inUse.add(route(exit, choice, detours.get(exit))));
        return new Carried(
                streams,
                failures,
                inUse,
                sums,
                flows,
                MeasuredRoutes.of(entries.ranking().report(clock.getAsLong()), detours));
    }

    /** Returns the streams that cannot go on, oldest first. */
    Stream<WaitingStream> waiting(Function<EntryStream, String> whyNoRoute) {
        List<StreamRegistry.Line> lines = registry.open();
        Map<StreamRegistry.Line, Stall> stalls = new LinkedHashMap<>();
        core.run(() -> lines.forEach(line -> Stream.ofNullable(line.stream())
                .flatMap(stream -> Stream.ofNullable(stream.progress().stall()))
                .forEach(stall -> stalls.put(line, stall))));
        return stalls.entrySet().stream().map(one -> waiting(one.getKey(), one.getValue(), whyNoRoute));
    }

    private WaitingStream waiting(StreamRegistry.Line line, Stall stall, Function<EntryStream, String> whyNoRoute) {
        boolean entry = line.role() == StreamRegistry.Role.ENTRY;
        String other = context.label(line.peer());
        String reason = switch (stall) {
            case ROUTE ->
                line.stream() instanceof EntryStream own ? whyNoRoute.apply(own) : other + " has not resumed it";
            case PREVIOUS_ROUTE -> "data from " + other + " are stuck on the previous route";
            case DELIVERY ->
                "the route to " + other
                        + " is too slow; an Internet connection or a relay's limits.relay-rate may be full";
            case SECOND_CIRCUIT ->
                "acknowledgements wait behind unread data, and no second connection with " + other + " opens";
            case CONNECTING -> "the service has not accepted the connection";
            case LOCAL_READER -> entry ? "the client does not read" : "the service does not read";
            case REMOTE_READER -> entry ? "the service does not read" : "the client does not read";
        };
        return new WaitingStream(
                line.number(), entry && stall.isInNetwork(), line.peer().toString(), context.name(line.peer()), reason);
    }

    private Carried.Stream stream(StreamRegistry.Line line) {
        boolean entry = line.role() == StreamRegistry.Role.ENTRY;

        return new Carried.Stream(
                line.number(),
                line.role().label(),
                entry ? line.from() : line.peer().toString(),
                entry ? line.peer().toString() : self,
                line.service(),
                line.route().relayIds(),
                line.sinceMillis(),
                entry ? line.sent() : line.received(),
                entry ? line.received() : line.sent(),
                line.isPinned());
    }

    private Carried.Way route(GlobalId exit, RouteChoice choice, @Nullable Route detour) {
        Route current = detour == null ? choice.current() : detour;
        Map<String, Long> beside = new TreeMap<>();
        for (Route other : choice.inOrder()) {
            if (other.relay() != null && !other.equals(current)) {
                beside.put(other.relay().toString(), micros(exit, other));
            }
        }
        OptionalLong changed = choice.changedNanos();
        return new Carried.Way(
                exit.toString(),
                current.relayIds(),
                micros(exit, current),
                micros(exit, Route.DIRECT),
                changed.isEmpty() || detour != null
                        ? -1
                        : System.currentTimeMillis()
                                - TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - changed.getAsLong()),
                beside);
    }

    private long micros(GlobalId exit, Route route) {
        long nanos = entries.ranking().roundTripNanos(exit, route, Transport.TCP);
        return nanos < 0 ? -1 : TimeUnit.NANOSECONDS.toMicros(nanos);
    }
}
