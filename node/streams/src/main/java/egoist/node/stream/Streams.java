package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.io.Labels;
import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.NodeThreads;
import egoist.node.stream.route.LinkGraph;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.Protocol;
import egoist.node.stream.rule.SourceNames;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.stream.tcp.EntryStreams;
import egoist.node.stream.tcp.Outcome;
import egoist.node.stream.tcp.StreamMemory;
import egoist.node.transport.HopConnection;
import egoist.node.transport.HopConnections;
import egoist.node.transport.HopRefused;
import egoist.node.transport.frame.PathRequest;
import egoist.node.view.Carried;
import egoist.node.view.Member;
import egoist.node.view.MissingRoute;
import egoist.node.view.NodeProblem;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import egoist.node.view.WaitingStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The component of a node that forwards applications' TCP connections and UDP datagrams to and from other members, and
 * relays such traffic for them. It creates the parts that do this work, applies the operator's settings such as
 * {@code expose} and {@code forward}, and runs the timers. If none of these features is configured, it opens no port,
 * starts no thread and accepts no forwarded connection.
 */
public final class Streams implements AutoCloseable {
    private static final long TICK_MILLIS = 250;
    /** The file in the data directory that records which member each name refers to. */
    private static final String NAMES = "names";

    final StreamContext context;
    final CoreLock core = new CoreLock();
    private final StreamMemory memory = new StreamMemory(Runtime.getRuntime().maxMemory());
    private final WriterPool writers;
    final StreamRegistry registry;
    private final MemberNames names;
    private final NodeOverlay overlay;
    final EntryStreams entries;
    private final InboundCircuits inbound;
    private final OutboundStreams outbound;
    private final Proxy proxy;
    private final Relay relay;
    private final StreamSnapshots snapshots;
    private final Forwards forwards;
    private final UdpForwards udp;
    private final MissingRoutes missing;

    @GuardedBy("this")
    private NodeThreads.@Nullable Standing housekeeper;

    /** Whether a test of routes is running. It makes even a node without rules carry streams. */
    @GuardedBy("this")
    private boolean testing;

    /** The names and id prefixes in the rules for topics, which share the pins of the stream rules. */
    private volatile Set<String> sourceNames = Set.of();

    /**
     * Creates the streams component of a node.
     *
     * @param excluded tests whether the operator excludes a member as a relay; must not block
     * @param rejection supplies why the other members do not admit this node, if that is so; must not block
     * @param links supplies the current links; must not block
     */
    public Streams(
            StreamContext context,
            Predicate<GlobalId> excluded,
            Supplier<Optional<String>> rejection,
            Supplier<LinkGraph> links) {
        this.context = context;
        this.writers = new WriterPool(context.selfName());
        this.registry = new StreamRegistry(context, memory.capacity());
        NameMemory pinned = new NameMemory(context.settings().dataDirectory().resolve(NAMES));
        this.names = new MemberNames(
                context.members(), context.hops()::certifiedName, pinned, context.hops()::recordedNames);
        this.overlay = new NodeOverlay(context, registry, core, writers, excluded, links);
        this.entries = new EntryStreams(overlay, memory);
        this.relay = new Relay(context.hops(), context.threads(), new Permission(), registry::number);
        this.missing = new MissingRoutes(context, registry, names, core, entries);
        PinnedRelays pins = new PinnedRelays(context, names, excluded, missing);
        this.udp = new UdpForwards(
                context,
                registry,
                names,
                pins,
                new Carriers(context, registry, core, memory, entries, pins),
                relay,
                excluded);
        this.inbound = new InboundCircuits(context, registry, names, overlay, core, memory, udp::accept);
        this.outbound = new OutboundStreams(context, registry, names, pins, core, memory, entries, rejection);
        this.proxy = new Proxy(outbound, registry, context.hops()::nanos);
        this.snapshots = new StreamSnapshots(context, registry, core, entries, relay);
        this.forwards = new Forwards(context.threads());
    }

    private final class Permission implements Relay.Permission {
        @Override
        public boolean relaysFor(GlobalId entry) {
            return !context.denies(entry) && names.admits(registry.rules().relay(), entry);
        }

        @Override
        public boolean isLeaving() {
            return registry.isLeaving();
        }

        @Override
        public boolean denies(GlobalId exit) {
            return context.denies(exit);
        }

        @Override
        public void refused(GlobalId entry, HopRefused.Reason reason) {
            if (reason == HopRefused.Reason.BUSY) {
                registry.limits()
                        .reached("this node refuses to relay more circuits, because it has reached limits.relayed ("
                                + registry.rules().limits().relayed() + "), or a client its share of that");
            }
            registry.refused("relay-" + Labels.of(reason), entry, context.label(entry) + " asked this node to relay");
        }
    }

    /**
     * Applies new stream rules. Open streams that the new rules still allow continue.
     *
     * @return a human-readable message for each problem with the rules
     */
    public synchronized List<String> follow(StreamRules rules) {
        if (rules.equals(registry.rules())) {
            // The rules are unchanged, but retry their ports: a port that was in use earlier may be free now.
            return listen(rules);
        }
        registry.rules(rules);
        relay.limit(rules.limits());
        inbound.enforceRules();
        relay.lookAfter();
        startOrStop();
        boolean cramped = rules.limits().streams() > registry.maxStreams() && !rules.isEmpty();
        String text = "the heap holds only " + registry.maxStreams() + " of the "
                + rules.limits().streams() + " streams that limits.streams allows; raise -Xmx by 128 KiB for each";
        context.reporter()
                .problems(
                        "stream-memory",
                        cramped ? List.of(NodeProblem.warning(NodeProblem.Cause.RESOURCES, text)) : List.of());
        return listen(rules);
    }

    private synchronized boolean isNeeded() {
        return testing || !registry.rules().isEmpty();
    }

    private synchronized void startOrStop() {
        startOrStopHousekeeper();
        advertise();
        if (!isNeeded()) {
            endStreams(Outcome.RULE_GONE);
            registry.limits().clear();
            closeCircuits();
        }
    }

    private synchronized void startOrStopHousekeeper() {
        boolean needed = isNeeded() || !sourceNames.isEmpty();
        if (housekeeper == null && needed) {
            housekeeper = context.threads().standing("streams", this::maintain);
            housekeeper.start();
        } else if (housekeeper != null && !needed) {
            housekeeper.end();
            housekeeper = null;
        }
    }

    /** Pins the names in the rules for topics as soon as they refer to members, like those in the stream rules. */
    public synchronized void pinNames(TopicRules topics) {
        sourceNames = topics.sources().values().stream()
                .flatMap(from -> from.members().stream())
                .collect(Collectors.toUnmodifiableSet());
        if (!registry.isLeaving()) {
            startOrStopHousekeeper();
        }
    }

    public SourceNames sourceNames() {
        return names;
    }

    /**
     * Begins a test of the routes to a member. The result fails with an {@link IOException} whose message says why.
     *
     * @throws IOException if the test cannot begin; the message says why
     */
    public synchronized CompletableFuture<RouteTestResult> test(GlobalId member, RouteTestPlan plan)
            throws IOException {
        if (testing || registry.isLeaving()) {
            throw new IOException(
                    testing ? "this node is running another test; try again in a minute" : "this node is leaving");
        }
        RouteTestRequest test = new RouteTestRequest(context, member);
        test.checkMember();
        setTesting(true);
        boolean begun = false;
        try {
            CompletableFuture<RouteTestResult> result = test.await(udp.test(member, plan), () -> setTesting(false));
            begun = true;
            return result;
        } finally {
            if (!begun) {
                setTesting(false);
            }
        }
    }

    private synchronized void setTesting(boolean running) {
        testing = running;
        if (!registry.isLeaving()) {
            startOrStop();
            udp.follow(registry.rules(), running);
        }
    }

    private synchronized List<String> listen(StreamRules rules) {
        Map<Forwards.Address, Forwards.Use> listeners = new HashMap<>();
        for (Forward forward : rules.forwardedPorts(Protocol.TCP)) {
            listeners.put(
                    new Forwards.Address(forward.listen(), forward.socket()),
                    new Forwards.Use(forward, outbound.handler(forward)));
        }
        if (rules.socks() != null) {
            listeners.put(new Forwards.Address(rules.socks(), null), proxy.use());
        }
        return Stream.concat(forwards.follow(listeners).stream(), udp.follow(rules, testing).stream())
                .toList();
    }

    /**
     * Advertises whether this node exposes services and relays. A node that is leaving stops advertising itself as a
     * relay, which makes other nodes move their streams to other routes.
     */
    private void advertise() {
        StreamRules rules = registry.rules();
        boolean accepts = !rules.expose().isEmpty()
                || !rules.relay().equals(Audience.NOBODY)
                || !rules.allowTests().equals(Audience.NOBODY);
        context.hops().take(roles(rules), rules.limits().relayed(), accepts ? this::accept : null);
    }

    private synchronized int roles(StreamRules rules) {
        boolean relays = !rules.relay().equals(Audience.NOBODY) && !registry.isLeaving();
        int exits = rules.expose().isEmpty() ? 0 : HopConnections.EXITS;
        int offer = relays ? HopConnections.relaying(rules.limits().relayKbits()) | HopConnections.RELAYS_ON_PATHS : 0;
        int tests = rules.allowTests().equals(Audience.NOBODY) ? 0 : HopConnections.TESTS;
        return exits | offer | tests | (rules.isEmpty() && !testing ? 0 : HopConnections.DATAGRAMS);
    }

    /** Advertises the roles that these rules will give this node, before they are applied. */
    public void announce(StreamRules rules) {
        context.hops().take(roles(rules), rules.limits().relayed(), null);
    }

    private void accept(HopConnection hop) {
        PathRequest path = hop.path();
        if (path == null || path.exit().equals(context.self())) {
            inbound.accept(hop);
        } else {
            relay.take(hop, path);
        }
    }

    private void maintain() throws InterruptedException {
        Thread.sleep(TICK_MILLIS);
        core.run(() -> {
            memory.maintain(entries.circuits() + inbound.exits().circuits());
            entries.maintain();
            inbound.exits().maintain();
        });
        writers.retryPostponed();
        proxy.maintain();
        bindNames();
        missing.maintain();
        registry.limits().report();
        outbound.failHopeless();
        inbound.enforceRules();
        relay.lookAfter();
    }

    /** Pins the names in the rules as soon as they refer to members. A certificate needs no pin. */
    private void bindNames() {
        if (context.settings().credentials().admission() != Credentials.Admission.CERTIFICATE) {
            names.bind(registry.rules());
            names.bind(sourceNames);
        }
        names.save();
    }

    /** Returns the rules in force. */
    public StreamRules rules() {
        return registry.rules();
    }

    /** Returns the reason why a name or id prefix currently refers to no member, or empty if it refers to one. */
    public Optional<String> whyNoMember(String word) {
        return names.problem(word);
    }

    /** Returns a snapshot of the open streams, the routes in use and the totals. */
    public Carried now() {
        return NearestRelays.of(nowWithPaths());
    }

    /** Returns a snapshot like {@link #now}, in which each route has the ids of all its relays, separated by spaces. */
    public Carried nowWithPaths() {
        return snapshots.now(udp.snapshot());
    }

    /**
     * Returns the streams and UDP flows that cannot go on, with the reasons.
     */
    public List<WaitingStream> waiting() {
        return Stream.concat(snapshots.waiting(outbound::whyNoRoute), udp.waiting().stream())
                .toList();
    }

    /** Returns the members with {@link Member.Reach#NO_RELAY} for each that needs a relay and has none. */
    public List<Member> withReach(List<Member> members) {
        return missing.mark(members);
    }

    /** Describes those of the members that streams cannot reach. */
    public List<MissingRoute> missingRoutes(List<Member> members) {
        return missing.describe(missing.mark(members));
    }

    /**
     * Forgets which member a name referred to at its first use, so that the name may refer to another member from now
     * on.
     *
     * @return whether a member was remembered for the name
     * @throws IOException if the change cannot be stored
     */
    public boolean forgetName(String name) throws IOException {
        return names.forget(name);
    }

    /**
     * Stops starting new streams, and asks other nodes to move the streams that this node relays to other routes. Open
     * streams continue until {@link #close}.
     */
    public synchronized void leave() {
        registry.leave();
        advertise();
    }

    /** Resets the streams that start or end here, so that their other ends need not wait for them to resume. */
    public void resetAll() {
        endStreams(Outcome.STOPPED);
    }

    private void endStreams(Outcome reason) {
        core.run(() -> {
            entries.finishAll(reason);
            inbound.exits().finishAll(reason);
        });
    }

    private void closeCircuits() {
        core.run(() -> {
            entries.closeCircuits();
            inbound.exits().closeCircuits();
        });
    }

    @Override
    public synchronized void close() {
        registry.leave();
        overlay.close();
        writers.close();
        context.hops().stop();
        forwards.follow(Map.of());
        udp.close();
        resetAll();
        closeCircuits();
        relay.close();
        if (housekeeper != null) {
            housekeeper.end();
        }
    }
}
