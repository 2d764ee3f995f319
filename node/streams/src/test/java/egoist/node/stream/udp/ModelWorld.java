package egoist.node.stream.udp;

import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.stream.route.Route;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A network of nodes with real flows and real DTLS, in virtual time. Delays are 10 ms one way unless set otherwise. */
final class ModelWorld {
    static final String OVERLAY = "model";
    private static final int TICK_MILLIS = 100;
    /** Creating a key and its TLS context is slow, so all tests share them. */
    private static final Map<String, Credentials> CREDENTIALS = new ConcurrentHashMap<>();

    final List<ModelNode> nodes = new ArrayList<>();
    /** Every datagram that a node has sent. */
    final List<Datagram> wire = new ArrayList<>();

    Predicate<Datagram> passes = datagram -> true;

    SplittableRandom random = new SplittableRandom(1);
    /** The most by which a datagram is delayed at random, so that datagrams overtake each other. */
    int jitterMillis;

    private final Map<Set<ModelNode>, Integer> delays = new HashMap<>();
    private final Set<Set<ModelNode>> cuts = new HashSet<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));
    /** The share of datagrams that are lost, by sender and receiver. */
    private final Map<List<ModelNode>, Double> losses = new HashMap<>();
    /** The bytes per millisecond that streams carry, by sender and receiver. */
    private final Map<List<ModelNode>, Integer> rates = new HashMap<>();

    private long millis;
    private long order;

    private record Event(long millis, long order, Runnable action) {}

    record Datagram(ModelNode sender, InetSocketAddress from, InetSocketAddress to, boolean toExit, byte[] bytes) {}

    ModelWorld() {
        tick();
    }

    static Credentials credentials(String name) {
        return CREDENTIALS.computeIfAbsent(name, key -> {
            try {
                return Credentials.insecure(Identity.selfSigned(name, OVERLAY), DenyList.empty());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    static InetSocketAddress address(int net, int host, int port) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(new byte[] {(byte) net, 18, 0, (byte) host}), port);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    ModelNode add(String name) {
        ModelNode node = new ModelNode(this, name, nodes.size() + 1);
        nodes.add(node);
        return node;
    }

    ModelNode node(GlobalId id) {
        return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow();
    }

    long millis() {
        return millis;
    }

    long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    void after(long delayMillis, Runnable action) {
        events.add(new Event(millis + delayMillis, order++, action));
    }

    private void tick() {
        nodes.forEach(node -> node.flows.maintain());
        after(TICK_MILLIS, this::tick);
    }

    void run(long durationMillis) {
        long end = millis + durationMillis;
        while (events.element().millis <= end) {
            Event next = events.remove();
            millis = next.millis;
            next.action.run();
        }
        millis = end;
    }

    /** Runs until a condition holds, and returns the milliseconds that it took. */
    long runUntil(BooleanSupplier condition) {
        long began = millis;
        while (!condition.getAsBoolean()) {
            if (millis - began > 120_000) {
                throw new AssertionError("the condition never holds");
            }
            run(10);
        }
        return millis - began;
    }

    void delay(ModelNode a, ModelNode b, int oneWayMillis) {
        delays.put(Set.of(a, b), oneWayMillis);
    }

    int delay(ModelNode a, ModelNode b) {
        return a == b ? 0 : delays.getOrDefault(Set.of(a, b), 10);
    }

    /** Sets the shares of datagrams that are lost from one node to another, and back. */
    void lose(ModelNode a, ModelNode b, double there, double back) {
        losses.put(List.of(a, b), there);
        losses.put(List.of(b, a), back);
    }

    /** Limits the streams from one node to another. */
    void limit(ModelNode from, ModelNode to, int bytesPerSecond) {
        rates.put(List.of(from, to), bytesPerSecond / 1000);
    }

    private int rate(ModelNode from, ModelNode to) {
        return rates.getOrDefault(List.of(from, to), 10_000);
    }

    /** Drops all datagrams between two nodes, and stalls their streams. */
    void cut(ModelNode a, ModelNode b) {
        cuts.add(Set.of(a, b));
    }

    void repair() {
        cuts.clear();
    }

    boolean isCut(ModelNode a, ModelNode b) {
        return a != b && cuts.contains(Set.of(a, b));
    }

    void send(Datagram datagram) {
        wire.add(datagram);
        for (ModelNode to : nodes) {
            if (to.outer.getAddress().equals(datagram.to.getAddress())
                    && !isCut(datagram.sender, to)
                    && passes.test(datagram)
                    && random.nextDouble() >= losses.getOrDefault(List.of(datagram.sender, to), 0.0)) {
                after(delay(datagram.sender, to) + random.nextInt(jitterMillis + 1), () -> to.arrive(datagram));
            }
        }
    }

    /** Returns the route that a stream would find: the direct one if it works, otherwise one over a relay, or null. */
    Route streamRoute(ModelNode entry, ModelNode exit) {
        if (!isCut(entry, exit) && !(entry.isHidden() && exit.isHidden())) {
            return Route.DIRECT;
        }
        return nodes.stream()
                .filter(relay -> relay.relays && !isCut(entry, relay) && !isCut(relay, exit))
                .min(Comparator.comparingInt(relay -> delay(entry, relay) + delay(relay, exit)))
                .map(relay -> Route.via(relay.id))
                .orElse(null);
    }

    /** Connects a carrier to its exit by a model of a stream, which delivers its bytes in order, in small pieces. */
    void open(ModelNode entry, Carrier carrier, Route pinned) {
        ModelNode exit = node(carrier.peer());
        Route route = pinned != null ? pinned : streamRoute(entry, exit);
        if (route == null) {
            return; // as a stream does, it keeps trying for minutes
        }
        if (!exit.admits(entry.id)) {
            carrier.closed(new FlowFailure(FlowFailure.NOT_EXPOSED, ""));
            return;
        }
        ModelNode via = route.relay() == null ? exit : node(route.relay());
        Carrier accepted = exit.flows.accept(entry.id);
        for (Pipe pipe :
                List.of(new Pipe(carrier, accepted, entry, via, exit), new Pipe(accepted, carrier, entry, via, exit))) {
            pipe.from.attach(pipe);
            pipe.outputReady();
        }
    }

    private final class Pipe implements Carrier.Io {
        private final Carrier from;
        private final Carrier to;
        private final ModelNode entry;
        private final ModelNode via;
        private final ModelNode exit;
        private final int delay;
        private boolean scheduled;
        /** The time at which all that was written will have been sent. */
        private double busyMillis;

        private Pipe(Carrier from, Carrier to, ModelNode entry, ModelNode via, ModelNode exit) {
            this.from = from;
            this.to = to;
            this.entry = entry;
            this.via = via;
            this.exit = exit;
            this.delay = delay(entry, via) + delay(via, exit);
        }

        @Override
        public void outputReady() {
            if (!scheduled) {
                scheduled = true;
                after(0, this::pump);
            }
        }

        private void pump() {
            if (isCut(entry, via) || isCut(via, exit)) {
                after(1000, this::pump);
                return;
            }
            scheduled = false;
            byte[] buffer = new byte[701];
            int rate = from.peer().equals(exit.id)
                    ? Math.min(rate(entry, via), rate(via, exit))
                    : Math.min(rate(exit, via), rate(via, entry));
            for (int count = from.read(buffer, 0, buffer.length);
                    count > 0;
                    count = from.read(buffer, 0, buffer.length)) {
                byte[] piece = Arrays.copyOf(buffer, count);
                busyMillis = Math.max(busyMillis, (double) millis) + (double) count / rate;
                after((long) busyMillis - millis + delay, () -> to.receive(piece, 0, piece.length));
            }
        }

        @Override
        public Route route() {
            return via == exit ? Route.DIRECT : Route.via(via.id);
        }

        @Override
        public void close() {
            after(delay, () -> to.closed(null));
        }
    }
}
