package egoist.node.stream;

import egoist.node.Endpoint;
import egoist.node.NodeThreads;
import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Circuit;
import egoist.node.stream.relay.Relay;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.way.Way;
import egoist.node.stream.way.WayChoice;
import egoist.node.transport.Leg;
import egoist.node.transport.LegRefused;
import egoist.node.transport.Legs;
import egoist.node.view.Carried;
import egoist.node.view.NodeEvent;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The streams of one node. Without rules, it opens no port, starts no thread and accepts no leg. */
public final class Streams implements AutoCloseable {
    private static final long LOOK_MILLIS = 250;
    /** The file of whom names meant, in the data directory. */
    private static final String NAMES = "names";

    private static final long LATE_NANOS = 2_000_000_000L;

    private final StreamGround ground;
    private final StreamRegistry book;
    private final CircuitPool circuits;
    private final MemberNames names;
    private final InboundCircuits arrivals;
    private final RouteSelector ways;
    private final OutboundStreams departures;
    private final Proxy proxy;
    private final Relay relay;
    private final StreamSnapshots picture;
    private final Forwards forwards;
    private NodeThreads.@Nullable Standing housekeeper;
    private long lookedNanos;

    public Streams(StreamGround ground) {
        this.ground = ground;
        this.book = new StreamRegistry(ground);
        this.circuits = new CircuitPool(ground);
        this.names = new MemberNames(
                ground.members(),
                ground.legs()::certifiedName,
                new NameMemory(ground.settings().dataDirectory().resolve(NAMES)));
        this.arrivals = new InboundCircuits(ground, book, names);
        this.ways = new RouteSelector(ground, circuits, this::changed);
        circuits.watch(ways);
        this.departures = new OutboundStreams(ground, book, names, circuits, ways);
        this.proxy = new Proxy(departures, book);
        this.relay = new Relay(ground.legs(), ground.threads(), new Permission(), book::number);
        this.picture = new StreamSnapshots(ground, book, circuits, ways, relay);
        this.forwards = new Forwards(ground.threads());
    }

    private final class Permission implements Relay.Permission {
        @Override
        public boolean relaysFor(GlobalId entry) {
            return !book.isLeaving()
                    && !ground.denies(entry)
                    && names.admits(book.rules().relay(), entry);
        }

        @Override
        public boolean denies(GlobalId exit) {
            return ground.denies(exit);
        }

        @Override
        public void refused(GlobalId entry, LegRefused.Reason reason) {
            book.refused(
                    "relay-" + reason.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    entry,
                    ground.label(entry) + " asked this node to relay");
        }
    }

    private void changed(GlobalId exit, Way to, long roundTripNanos, long directNanos) {
        String by = to.relay() == null ? "the direct way" : "the way over " + ground.label(to.relay());
        ground.reporter()
                .happened(new NodeEvent(
                        NodeEvent.Kind.WAY,
                        exit.toString(),
                        to.isDirect() ? "direct" : "relayed",
                        "new streams take " + by + ", " + millis(roundTripNanos) + " there and back"
                                + (to.isDirect() ? "" : "; the direct way takes " + millis(directNanos))));
    }

    private static String millis(long nanos) {
        return nanos < 0 ? "an unknown time" : String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }

    /**
     * Applies these rules. Streams that they still allow continue.
     *
     * @return problems with the rules, for people
     */
    public synchronized List<String> follow(StreamRules rules) {
        if (rules.equals(book.rules())) {
            return listen(rules); // a port that was busy may be free now
        }
        book.rules(rules);
        relay.limit(rules.limits());
        arrivals.lookAfter(System.nanoTime());
        relay.lookAfter();
        if (housekeeper == null && !rules.isEmpty()) {
            lookedNanos = System.nanoTime();
            housekeeper = ground.threads().standing("streams", this::lookAfter);
            housekeeper.start();
        }
        int carries =
                (rules.expose().isEmpty() ? 0 : Legs.EXITS) | (rules.relay().equals(Audience.NOBODY) ? 0 : Legs.RELAYS);
        ground.legs().take(carries, carries == 0 ? null : this::take);
        if (housekeeper != null && rules.isEmpty()) {
            housekeeper.end();
            housekeeper = null;
            circuits.closeAll();
            arrivals.close();
        }
        return listen(rules);
    }

    private List<String> listen(StreamRules rules) {
        Map<Endpoint, Forwards.Use> doors = new HashMap<>();
        for (Forward forward : rules.forward()) {
            doors.put(
                    forward.listen(),
                    new Forwards.Use(forward, socket -> departures.carry(socket, forward.to(), null)));
        }
        if (rules.socks() != null) {
            doors.put(rules.socks(), new Forwards.Use("socks", proxy::serve));
        }
        return forwards.follow(doors);
    }

    private void take(Leg leg) {
        if (leg.errand() == Leg.Errand.CALL) {
            arrivals.take(leg);
        } else {
            relay.take(leg);
        }
    }

    private void lookAfter() throws InterruptedException {
        Thread.sleep(LOOK_MILLIS);
        long now = System.nanoTime();
        if (now - lookedNanos > LATE_NANOS) { // this process stood still and received nothing
            circuits.all().forEach(Circuit::excuse);
            arrivals.all().forEach(Circuit::excuse);
        }
        lookedNanos = now;
        circuits.lookAfter(now);
        arrivals.lookAfter(now);
        relay.lookAfter();
        ways.lookAfter(now);
    }

    /** Returns the rules in force. */
    public StreamRules rules() {
        return book.rules();
    }

    /** Returns why a name or id prefix means no member at present; empty if it means one. */
    public Optional<String> whyNoMember(String word) {
        return names.problem(word);
    }

    /** Whether that member can be an exit. */
    public boolean isCarriedBy(GlobalId member) {
        return (ground.legs().carriedBy(member) & Legs.EXITS) != 0;
    }

    /** The way of new streams to that member: {@code direct}, or {@code by n7}. */
    public String wayTo(GlobalId member) {
        WayChoice choice = ways.choice(member);
        GlobalId relay = choice == null ? null : choice.current().relay();
        return relay == null ? "direct" : "by " + ground.label(relay);
    }

    /** The open streams, and the results of others. */
    public Carried now() {
        return picture.now();
    }

    /**
     * Resets a name, so that it may belong to another member at its next use.
     *
     * @return whether it belonged to a member
     * @throws IOException if the change cannot be stored
     */
    public boolean forgetName(String name) throws IOException {
        return names.forget(name);
    }

    /** Number of circuits that start at this node. */
    public int circuits() {
        return circuits.all().size();
    }

    /** The latest failures as text, the newest last. */
    public List<String> failures() {
        return book.failures().stream()
                .map(one -> one.reason() + ": " + one.text())
                .toList();
    }

    /** Starts no more streams. Open ones continue until {@link #close}. */
    public void leave() {
        book.leave();
    }

    @Override
    public synchronized void close() {
        book.leave();
        ground.legs().stop();
        forwards.follow(Map.of());
        circuits.close();
        arrivals.close();
        relay.close();
        if (housekeeper != null) {
            housekeeper.end();
        }
    }
}
