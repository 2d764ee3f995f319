package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Circuit;
import egoist.node.stream.relay.Relay;
import egoist.node.stream.way.Way;
import egoist.node.stream.way.WayChoice;
import egoist.node.view.Carried;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Draws what a node carries, for those who look at it. */
final class StreamSnapshots {
    private final String self;
    private final StreamRegistry book;
    private final CircuitPool circuits;
    private final RouteSelector ways;
    private final Relay relay;

    StreamSnapshots(StreamGround ground, StreamRegistry book, CircuitPool circuits, RouteSelector ways, Relay relay) {
        this.self = ground.self().toString();
        this.book = book;
        this.circuits = circuits;
        this.ways = ways;
        this.relay = relay;
    }

    Carried now() {
        List<Carried.Stream> streams = new ArrayList<>();
        Map<String, Long> sent = new HashMap<>(book.sentBytes());
        Map<String, Long> received = new HashMap<>(book.receivedBytes());
        for (StreamRegistry.Line line : book.open()) {
            Carried.Stream stream = stream(line);
            streams.add(stream);
            sent.merge(stream.role(), stream.sentBytes(), Long::sum);
            received.merge(stream.role(), stream.receivedBytes(), Long::sum);
        }
        for (Relay.Joint joint : relay.joints()) {
            streams.add(new Carried.Stream(
                    joint.number(),
                    StreamRegistry.Role.RELAY.label(),
                    joint.entry().toString(),
                    joint.exit().toString(),
                    0,
                    self,
                    joint.sinceMillis(),
                    joint.there().sum(),
                    joint.back().sum()));
        }
        sent.put(StreamRegistry.Role.RELAY.label(), relay.bytesThere());
        received.put(StreamRegistry.Role.RELAY.label(), relay.bytesBack());
        int busy = (int) circuits.all().stream().filter(Circuit::isBusy).count();
        Carried.Sums sums = new Carried.Sums(
                book.opened(),
                book.failed(),
                sent,
                received,
                busy,
                circuits.all().size() - busy);
        List<Carried.Failure> failures = book.failures();
        List<Carried.Way> inUse = new ArrayList<>();
        ways.choices().forEach((exit, choice) -> inUse.add(way(exit, choice)));
        return new Carried(streams, failures, inUse, sums);
    }

    private Carried.Stream stream(StreamRegistry.Line line) {
        boolean entry = line.role() == StreamRegistry.Role.ENTRY;
        GlobalId by = line.way().relay();
        return new Carried.Stream(
                line.number(),
                line.role().label(),
                entry ? line.from() : line.peer().toString(),
                entry ? line.peer().toString() : self,
                line.service(),
                by == null ? "" : by.toString(),
                line.sinceMillis(),
                entry ? line.sent() : line.received(),
                entry ? line.received() : line.sent());
    }

    private static Carried.Way way(GlobalId exit, WayChoice choice) {
        Way current = choice.current();
        Map<String, Long> beside = new TreeMap<>();
        for (Way other : choice.inOrder()) {
            if (other.relay() != null && !other.equals(current)) {
                beside.put(other.relay().toString(), micros(choice.roundTripNanos(other)));
            }
        }
        OptionalLong changed = choice.changedNanos();
        return new Carried.Way(
                exit.toString(),
                current.relay() == null ? "" : current.relay().toString(),
                micros(choice.roundTripNanos(current)),
                micros(choice.roundTripNanos(Way.DIRECT)),
                changed.isEmpty()
                        ? -1
                        : System.currentTimeMillis()
                                - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - changed.getAsLong()),
                beside);
    }

    private static long micros(long nanos) {
        return nanos < 0 ? -1 : TimeUnit.NANOSECONDS.toMicros(nanos);
    }
}
