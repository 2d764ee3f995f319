package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Circuit;
import egoist.node.stream.circuit.Refusal;
import egoist.node.stream.circuit.Splice;
import egoist.node.stream.rule.Exposure;
import egoist.node.stream.way.Way;
import egoist.node.transport.Leg;
import egoist.node.transport.SeenNumbers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The circuits that end at this node, and the services that they lead to. */
final class InboundCircuits implements Circuit.Owner {
    private static final int CONNECT_MILLIS = 5000;

    private final StreamGround ground;
    private final StreamRegistry book;
    private final MemberNames names;
    private final CircuitHandshake proof;
    private final ExitRecords records;
    /** An entry may send the same request by two ways. */
    private final SeenNumbers seen = new SeenNumbers(Duration.ofMinutes(1), System::nanoTime);

    private final Set<Circuit> all = ConcurrentHashMap.newKeySet();
    private final Map<Circuit, Served> served = new ConcurrentHashMap<>();

    private record Served(int service, Splice splice) {}

    InboundCircuits(StreamGround ground, StreamRegistry book, MemberNames names) {
        this.ground = ground;
        this.book = book;
        this.names = names;
        this.proof = new CircuitHandshake(ground);
        this.records = new ExitRecords(ground, names);
    }

    /** Serves a circuit whose exit is this node, until it ends. */
    void take(Leg leg) {
        try {
            Way way = leg.next().equals(leg.about()) ? Way.DIRECT : new Way(leg.next());
            Circuit circuit = new Circuit(leg, proof.toEntry(leg), leg.about(), way, this);
            all.add(circuit);
            circuit.run();
        } catch (IOException e) {
            book.refused("circuit", leg.next(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void opened(Circuit circuit, int service, long number) {
        try {
            long began = System.nanoTime();
            Refusal refusal = open(circuit, service, number);
            if (refusal != null) {
                if (refusal.reason() != Refusal.Reason.REPEATED) {
                    String outcome =
                            refusal.reason().name().toLowerCase(Locale.ROOT).replace('_', '-');
                    records.ended(circuit.other(), service, circuit.way(), 0, 0, System.nanoTime() - began, outcome);
                }
                circuit.refuse(refusal);
            }
        } catch (IOException e) {
            circuit.close();
        }
    }

    private @Nullable Refusal open(Circuit circuit, int service, long number) throws IOException {
        GlobalId entry = circuit.other();
        if (!seen.isNew(entry, number)) {
            return new Refusal(Refusal.Reason.REPEATED, "");
        }
        Optional<Exposure> exposure = exposed(entry, service);
        if (exposure.isEmpty()) {
            book.refused("not-exposed", entry, ground.label(entry) + " asks for " + service);
            return new Refusal(Refusal.Reason.NOT_EXPOSED, "");
        }
        if (book.isLeaving()) {
            return new Refusal(Refusal.Reason.LEAVING, "");
        }
        StreamRegistry.Line line = book.begin(StreamRegistry.Role.EXIT, entry, service, "", circuit.way());
        if (line == null) {
            return new Refusal(Refusal.Reason.BUSY, "");
        }
        Socket socket = new Socket();
        try {
            socket.connect(
                    new InetSocketAddress(
                            exposure.get().at().host(), exposure.get().at().port()),
                    CONNECT_MILLIS);
            records.writeHeader(exposure.get(), entry, line.number(), socket);
            Splice splice = new Splice(socket);
            line.carries(splice, circuit);
            served.put(circuit, new Served(service, splice));
            circuit.accept(splice);
            if (!ground.threads().begin("stream " + line.number(), () -> serve(circuit, splice, line))) {
                splice.breakOff("no-thread");
                circuit.reset(splice);
                book.end(line);
            }
            return null;
        } catch (IOException e) {
            socket.close();
            book.end(line);
            if (served.remove(circuit) != null) {
                throw e;
            }
            return new Refusal(
                    Refusal.Reason.SERVICE_DOWN,
                    String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT) + " at "
                            + exposure.get().at());
        }
    }

    private Optional<Exposure> exposed(GlobalId entry, int service) {
        return names.exposure(book.rules(), entry, service);
    }

    private void serve(Circuit circuit, Splice splice, StreamRegistry.Line line) {
        long began = System.nanoTime();
        try {
            splice.pump(circuit, splice, false);
        } finally {
            String outcome = Objects.requireNonNullElse(splice.broken(), "closed");
            long nanos = System.nanoTime() - began;
            records.ended(line.peer(), line.service(), line.way(), line.received(), line.sent(), nanos, outcome);
            served.remove(circuit, new Served(line.service(), splice));
            book.end(line);
        }
    }

    @Override
    public void free(Circuit circuit) {
        // The entry reports the end.
    }

    @Override
    public void closed(Circuit circuit, boolean cut) {
        all.remove(circuit);
        served.remove(circuit);
    }

    /** Closes circuits that are dead or of denied nodes, and ends streams whose rule was removed. */
    void lookAfter(long nowNanos) {
        for (Circuit circuit : all) {
            GlobalId relay = circuit.way().relay();
            boolean denied = ground.denies(circuit.other()) || (relay != null && ground.denies(relay));
            if (denied || circuit.isSilent(nowNanos)) {
                circuit.close();
            }
        }
        served.forEach((circuit, one) -> {
            if (exposed(circuit.other(), one.service).isEmpty()) {
                one.splice.breakOff("rule-gone");
            }
        });
    }

    Set<Circuit> all() {
        return all;
    }

    void close() {
        all.forEach(Circuit::close);
    }
}
