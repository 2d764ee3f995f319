package egoist.node.stream.tcp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.LinkGraph;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.TrafficClass;
import egoist.node.transport.HopRefused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Simulates a client's node (entry), a service's node (exit) and two relays in virtual time. The entry and the exit
 * run the real stream protocol.
 */
final class ModelNetwork {
    static final GlobalId ENTRY = new GlobalId(1, 1);
    static final GlobalId EXIT = new GlobalId(2, 2);
    static final Route NEAR = Route.via(new GlobalId(3, 3));
    static final Route FAR = Route.via(new GlobalId(4, 4));
    static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    static final long AMPLE_HEAP = 1L << 30;
    /** A heap size so small that streams can keep no sent data for retransmission. */
    static final long NO_HEAP = 1;

    private static final int STEPS_PER_TICK = 5;
    private static final int STEPS_PER_SECOND = 20;
    private static final int APP_BUFFER = 64_000;
    private static final long RETRANSMISSION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    final Node entry;
    final Node exit;
    final EntryStreams entries;
    final ExitStreams exits;
    final List<Route> relays = new ArrayList<>(List.of(NEAR, FAR));
    /** Routes on which packets are dropped. */
    final Set<Route> down = new HashSet<>();
    /** The routes whose relay is not running. */
    final Set<Route> dead = new HashSet<>();
    /** The routes whose relay is leaving and no longer offers to relay. */
    final Set<Route> leaving = new HashSet<>();
    /** The routes on which existing connections work, but new ones get no answer. */
    final Set<Route> firewalled = new HashSet<>();
    /** The rate limit of each limited route, in bytes per second. */
    final Map<Route, Integer> rates = new HashMap<>();
    /** What one connection on a route achieves towards the entry, in bytes per second. No node is told. */
    final Map<Route, Integer> downRates = new HashMap<>();
    /** The same towards the exit. */
    final Map<Route, Integer> upRates = new HashMap<>();
    /** The share of frames towards the entry that arrive only after a retransmission. */
    final Map<Route, Double> downLoss = new HashMap<>();
    /** The same towards the exit. */
    final Map<Route, Double> upLoss = new HashMap<>();
    /** The one-way delay of each route's new connections, in simulation steps. */
    final Map<Route, Integer> delays = new HashMap<>(Map.of(Route.DIRECT, 3, NEAR, 1, FAR, 2));
    /** The routes that the entry has announced as its choice, in order. */
    final List<Route> changes = new ArrayList<>();

    /**
     * If set, randomly makes the simulated reading threads skip steps, as real threads fall behind on a busy machine.
     */
    Random scheduler;

    /** The links that the entry knows. All their members relay on paths. */
    LinkGraph links = LinkGraph.EMPTY;

    /** The size of the send buffer and of the receive buffer of new circuits. */
    int circuitBuffer = 200_000;
    /** Whether entry and exit are both hidden. The relay nearest to the entry is then far from the exit. */
    boolean hidden;

    /** The service of new streams, or -1 if each has its own. */
    int servicePort = -1;

    /** The number of circuits at which a relay refuses more. */
    int maxRelayed = Integer.MAX_VALUE;

    boolean outage;
    int connectSeconds;
    int maxStreams = 1024;
    long routeWaitSeconds = 900;
    int maxDials;
    long now;

    private final Map<ModelTcp, Route> circuits = new LinkedHashMap<>();
    private final List<ModelTcp> connections = new ArrayList<>();
    private final List<ModelCircuit> circuitEnds = new ArrayList<>();
    private final List<ModelSocket> sockets = new ArrayList<>();
    private final List<ModelApp> apps = new ArrayList<>();
    private final List<Pair> pairs = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::dueNanos).thenComparingInt(Event::order));
    private final Random losses = new Random(1);
    private int eventCount;
    private int dials;
    private long steps;

    private record Event(long dueNanos, int order, Runnable action) {}

    private static final class Direction {
        private long moved;
        private long movedNanos;

        void check(ModelSocket from, ModelSocket to, long now) {
            long sent = from.stream.sentBytes();
            long received = to.stream.receiving.position();
            boolean holds = from.outcome == null && to.outcome == null && sent > received;
            long position = sent + received + from.stream.sending.acknowledged();
            if (!holds || position != moved) {
                moved = position;
                movedNanos = now;
            } else if (now - movedNanos > TimeUnit.SECONDS.toNanos(10)) {
                assertTrue(
                        from.stream.progress.stall() != null,
                        () -> "a stream stands still without a reason at " + now / 1e9 + " s; the other end has "
                                + to.stream.progress.stall());
            }
        }
    }

    /** A client and its service. */
    static final class Pair {
        final ModelApp client;
        final ModelApp service;
        ModelSocket atEntry;
        ModelSocket atExit;
        private final Direction up = new Direction();
        private final Direction down = new Direction();

        private Pair(ModelApp.Plan clientPlan, ModelApp.Plan servicePlan) {
            client = new ModelApp(clientPlan);
            service = new ModelApp(servicePlan);
        }

        boolean isDone() {
            return client.isDone() && (service.isDone() || !service.isConnected());
        }

        /** Fails if a direction has held data for over 10 s without moving, and its sender does not say why. */
        private void checkStalls(long now) {
            if (atEntry != null && atExit != null) {
                up.check(atEntry, atExit, now);
                down.check(atExit, atEntry, now);
            }
        }

        Route route() {
            return atEntry.stream.route();
        }
    }

    ModelNetwork(long heapBytes) {
        entry = new Node(new StreamMemory(heapBytes));
        exit = new Node(new StreamMemory(heapBytes));
        entries = new EntryStreams(entry, entry.memory);
        exits = new ExitStreams(exit, exit.memory, (from, port) -> service(), () -> maxStreams);
    }

    private int delaySteps(Route route) {
        return delays.getOrDefault(route, delays.get(FAR));
    }

    // The methods below create the simulated applications.

    private Pair pair(ModelApp.Plan client, ModelApp.Plan service) {
        Pair pair = new Pair(client, service);
        pairs.add(pair);
        apps.addAll(List.of(pair.client, pair.service));
        return pair;
    }

    private ModelTcp connection(int delaySteps, int buffer, BooleanSupplier isUp) {
        ModelTcp tcp = new ModelTcp(now, delaySteps * STEP_NANOS, buffer, isUp);
        connections.add(tcp);
        return tcp;
    }

    /** Connects two applications without any node between them. */
    Pair plain(ModelApp.Plan client, ModelApp.Plan service) {
        Pair pair = pair(client, service);
        ModelTcp tcp = connection(delaySteps(Route.DIRECT), APP_BUFFER, () -> !outage);
        pair.client.connect(tcp.left, now);
        pair.service.connect(tcp.right, now);
        return pair;
    }

    Pair forward(ModelApp.Plan client, ModelApp.Plan service) {
        return forward(client, service, null);
    }

    Pair forward(ModelApp.Plan client, ModelApp.Plan service, boolean directOnly) {
        return forward(client, service, directOnly ? Route.DIRECT : null);
    }

    Pair forward(ModelApp.Plan client, ModelApp.Plan service, Route pinned) {
        Pair pair = pair(client, service);
        ModelTcp tcp = connection(0, APP_BUFFER, () -> true);
        pair.client.connect(tcp.left, now);
        pair.atEntry = new ModelSocket(tcp.right);
        int number = pairs.size() - 1;
        EntryStream.Request request =
                new EntryStream.Request(EXIT, servicePort < 0 ? number : servicePort, number, pinned);
        pair.atEntry.stream = entries.open(request, pair.atEntry);
        sockets.add(pair.atEntry);
        return pair;
    }

    private ExitStreams.Service service() {
        ModelTcp tcp = connection(0, APP_BUFFER, () -> true);
        class Connection extends ModelSocket implements ExitStreams.Service {
            Connection() {
                super(tcp.left);
            }

            @Override
            public void connect(ExitStream opening) {
                Pair pair = pairs.get((int) opening.number);
                stream = opening;
                pair.atExit = this;
                after(connectSeconds, () -> {
                    pair.service.connect(tcp.right, now);
                    opening.accept();
                    sockets.add(this);
                });
            }
        }
        return new Connection();
    }

    // The methods below inject failures.

    /** Kills a relay with its circuits. */
    void kill(Route relay) {
        dead.add(relay);
        circuits.forEach((tcp, route) -> {
            if (route.equals(relay)) {
                tcp.kill();
            }
        });
    }

    /**
     * Simulates a change of address: all packets of existing connections are dropped forever, while new connections
     * work.
     */
    void changeAddress() {
        circuits.keySet().forEach(ModelTcp::blackHole);
    }

    /** Ends a node's process, and with it all circuits. */
    void kill(Node node) {
        node.running = false;
        circuits.keySet().forEach(ModelTcp::kill);
    }

    long circuitsOver(Route route) {
        return circuits.values().stream().filter(route::equals).count();
    }

    /** Returns the circuits that count towards a relay's limit. A relay closes a circuit as soon as its entry does. */
    int relayed(Route route) {
        return (int) circuits.entrySet().stream()
                .filter(one ->
                        one.getValue().equals(route) && !one.getKey().left.isClosed())
                .count();
    }

    // The methods below advance virtual time.

    void after(double seconds, Runnable action) {
        events.add(new Event(now + (long) (seconds * 1e9), eventCount++, action));
    }

    void run(double seconds) {
        for (int i = 0; i < seconds * STEPS_PER_SECOND; i++) {
            step();
        }
    }

    /** Runs the simulation until the condition holds, and fails if that takes longer than the given seconds. */
    void await(String what, int seconds, BooleanSupplier condition) {
        for (int i = 0; i < seconds * STEPS_PER_SECOND && !condition.getAsBoolean(); i++) {
            step();
        }
        assertTrue(condition.getAsBoolean(), what + " within " + seconds + " s");
    }

    private boolean isScheduled() {
        return scheduler == null || scheduler.nextInt(3) > 0;
    }

    private void step() {
        now += STEP_NANOS;
        while (!events.isEmpty() && events.peek().dueNanos <= now) {
            events.remove().action.run();
        }
        apps.forEach(app -> app.step(now));
        connections.forEach(tcp -> tcp.step(now));
        for (ModelCircuit circuit : circuitEnds) {
            if (isScheduled()) {
                circuit.read();
            }
        }
        for (boolean progress = true; progress; ) {
            progress = false;
            for (ModelSocket socket : sockets) {
                progress |= isScheduled() && socket.pump();
            }
            for (ModelCircuit circuit : circuitEnds) {
                progress |= circuit.write();
            }
        }
        if (++steps % STEPS_PER_TICK == 0) {
            entry.memory.maintain(entries.circuits());
            entries.maintain();
            exit.memory.maintain(exits.circuits());
            exits.maintain();
            pairs.forEach(pair -> pair.checkStalls(now));
            apps.removeIf(ModelApp::isDone);
            sockets.removeIf(socket -> socket.outcome != null);
            circuitEnds.removeIf(ModelCircuit::isDone);
            connections.removeIf(ModelTcp::isClosed);
            circuits.keySet().removeIf(ModelTcp::isClosed);
        }
    }

    // The code below simulates the nodes.

    private boolean isUp(Route route) {
        return !outage && !down.contains(route);
    }

    /** Opens a simulated connection to the service's node, registers it there, and returns the connection. */
    ModelTcp connect(GlobalId from, Route route) {
        ModelTcp tcp = connection(delaySteps(route), circuitBuffer, () -> isUp(route));
        tcp.left.shape(() -> rate(route, upRates), () -> retransmissionNanos(route, upLoss));
        tcp.right.shape(() -> rate(route, downRates), () -> retransmissionNanos(route, downLoss));
        circuits.put(tcp, route);
        ModelCircuit atExit = new ModelCircuit(tcp.right);
        atExit.end = exits.add(from, route, atExit);
        circuitEnds.add(atExit);
        return tcp;
    }

    private double rate(Route route, Map<Route, Integer> ofDirection) {
        int rate = Math.min(
                rates.getOrDefault(route, Integer.MAX_VALUE), ofDirection.getOrDefault(route, Integer.MAX_VALUE));
        return rate == Integer.MAX_VALUE ? Double.POSITIVE_INFINITY : rate;
    }

    private long retransmissionNanos(Route route, Map<Route, Double> loss) {
        boolean lost = loss.containsKey(route) && losses.nextDouble() < loss.get(route);
        return lost ? 2 * delaySteps(route) * STEP_NANOS + RETRANSMISSION_NANOS : 0;
    }

    private void finishDial(Route route, Overlay.Dial callback) {
        if (!route.isDirect() && isUp(route) && relayed(route) >= maxRelayed) {
            dials--;
            callback.failed(new Overlay.DialFailure(
                    Overlay.DialFailure.Kind.REJECTED,
                    HopRefused.Reason.BUSY,
                    "full",
                    route.relays().get(0)));
            return;
        }
        boolean answers = isUp(route) && !firewalled.contains(route);
        boolean excluded = route.relays().stream().anyMatch(exit::excludes);
        Overlay.DialFailure.Kind failure = !answers || excluded || !entry.running
                ? Overlay.DialFailure.Kind.TRANSIENT
                : hidden && route.isDirect()
                        ? Overlay.DialFailure.Kind.REJECTED
                        : dead.contains(route) || !exit.running
                                ? Overlay.DialFailure.Kind.NOT_LISTENING
                                : leaving.contains(route) ? Overlay.DialFailure.Kind.REJECTED : null;
        if (failure == null) {
            dials--;
            ModelCircuit atEntry = new ModelCircuit(connect(ENTRY, route).left);
            circuitEnds.add(atEntry);
            atEntry.end = callback.connected(atEntry);
        } else {
            after(answers ? 0 : 5, () -> {
                dials--;
                callback.failed(new Overlay.DialFailure(failure, HopRefused.Reason.NO_WAY, failure.name()));
            });
        }
    }

    /** A simulated node, as the stream protocol sees it. */
    final class Node implements Overlay {
        final StreamMemory memory;
        final Set<GlobalId> excluded = new HashSet<>();
        boolean running = true;
        long incarnation;

        private Node(StreamMemory memory) {
            this.memory = memory;
        }

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public long routeWaitNanos() {
            return TimeUnit.SECONDS.toNanos(routeWaitSeconds);
        }

        @Override
        public List<GlobalId> relays() {
            return relays.stream().map(Route::relay).toList();
        }

        @Override
        public long relayRate(GlobalId member) {
            Route route = Route.via(member);
            return leaving.contains(route) ? 0 : rates.getOrDefault(route, Integer.MAX_VALUE);
        }

        @Override
        public int maxRelayed(GlobalId relay) {
            return maxRelayed;
        }

        @Override
        public DialFailure refusedForShare(EntryStream.Request request, GlobalId relay) {
            return new DialFailure(DialFailure.Kind.REJECTED, HopRefused.Reason.BUSY, "backlog", relay);
        }

        @Override
        public LinkGraph links() {
            return links;
        }

        @Override
        public boolean relaysOnPaths(GlobalId member) {
            return !links.neighbours(member).isEmpty() || relayRate(member) > 0;
        }

        @Override
        public boolean needsRelay(GlobalId member) {
            return hidden;
        }

        @Override
        public boolean denies(GlobalId member) {
            return false;
        }

        @Override
        public boolean excludes(GlobalId member) {
            return excluded.contains(member);
        }

        @Override
        public long incarnation(GlobalId member) {
            return member.equals(ENTRY) ? entry.incarnation : exit.incarnation;
        }

        @Override
        public long roundTripMicros(GlobalId member) {
            long oneWay = delaySteps(member.equals(EXIT) ? Route.DIRECT : Route.via(member)) * STEP_NANOS / 1000;
            return member.equals(EXIT) ? 2 * oneWay : oneWay;
        }

        @Override
        public void askRoundTrips(GlobalId member, List<GlobalId> about, Consumer<Map<GlobalId, Long>> answer) {
            Map<GlobalId, Long> micros = new HashMap<>();
            about.forEach(relay -> micros.put(relay, member.equals(NEAR.relay()) ? 1_000_000 : roundTripMicros(relay)));
            after(0.3, () -> answer.accept(micros));
        }

        @Override
        public void routeChanged(GlobalId to, Choice choice, long roundTripNanos, long directNanos) {
            changes.add(choice.route());
        }

        @Override
        public void bulkRouteChanged(GlobalId to, TrafficClass traffic, Route route, double rate, double previousRate) {
            changes.add(route);
        }

        @Override
        public void dial(GlobalId to, Route route, Dial callback) {
            maxDials = Math.max(maxDials, ++dials);
            after(4.0 * delaySteps(route) / STEPS_PER_SECOND, () -> finishDial(route, callback));
        }

        @Override
        public void probe(GlobalId member, Runnable ifRefused) {
            if (!entry.running || dead.contains(Route.DIRECT)) {
                after(0.3, ifRefused);
            }
        }
    }
}
