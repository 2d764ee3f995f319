package egoist.node.rig;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeLimits;
import egoist.node.NodeSettings;
import egoist.node.PartialViewSettings;
import egoist.node.Underlay;
import egoist.node.config.NodeFormat;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.OverlayKeys;
import egoist.node.view.Link;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeListener;
import egoist.node.view.StreamAccess;
import egoist.protocol.Environment;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * An overlay of real nodes in this process, with TLS and with emulated delays and partitions. Events are recorded and printed
 * when a wait fails.
 */
public final class LocalOverlay implements AutoCloseable {
    public static final String NAME = "test";
    public static final String SECRET = "a key that only this test knows";
    public static final OverlayKeys KEY = OverlayKeys.of(SECRET);

    private final Path directory;
    private final IntFunction<Endpoint> allocator;
    private final Map<Integer, Endpoint> endpoints = new ConcurrentHashMap<>();
    /** The configuration of the nodes that are started next. */
    public PeerRecipe recipe;

    public final List<Node> nodes = new ArrayList<>();
    public final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final Map<Endpoint, Integer> index = new ConcurrentHashMap<>();
    private final Map<Endpoint, Set<Endpoint>> cut = new ConcurrentHashMap<>();
    public final List<StreamAccess> accesses = new CopyOnWriteArrayList<>();

    private final Map<Integer, Identity> identities = new HashMap<>();
    public volatile int[][] delaysMicros = new int[0][];
    /** The offset of each node's clock from the real time. */
    public final Map<Endpoint, Long> clockAheadMillis = new ConcurrentHashMap<>();

    public final TestNameServer nameServer = new TestNameServer();
    public volatile boolean datagrams = true;
    /** The rate at which each node sends published messages, or 0 for no limit. */
    public volatile long uplinkBitsPerSecond;
    /** The number of writes of published messages that the network will lose. */
    public final AtomicInteger messageLosses = new AtomicInteger();
    /** The nodes whose outgoing datagrams are dropped, each by its first advertised endpoint. */
    public final Set<Endpoint> muted = ConcurrentHashMap.newKeySet();
    /** The LAN of each node that is behind a NAT. Only nodes on the same LAN can dial it. */
    public final Map<Endpoint, String> lans = new ConcurrentHashMap<>();

    private final long startNanos = System.nanoTime();

    /** Creates an overlay whose nodes listen on different ports of 127.0.0.1. */
    public LocalOverlay(Path directory, PeerRecipe recipe) {
        this(directory, number -> Loopback.freeEndpoint(), recipe);
    }

    /**
     * Creates an overlay whose nodes have separate addresses, 127.net.x.y, so that limits per address apply to each. Only for
     * tests tagged {@code live}: macOS does not have these addresses.
     */
    public LocalOverlay(Path directory, int net, PeerRecipe recipe) {
        this(
                directory,
                number -> new Endpoint("127." + net + "." + number / 200 + "." + (number % 200 + 1), Loopback.PORT),
                recipe);
    }

    private LocalOverlay(Path directory, IntFunction<Endpoint> allocator, PeerRecipe recipe) {
        this.directory = directory;
        this.allocator = allocator;
        this.recipe = recipe;
    }

    /** Returns the configuration of a best-response peer with a node's default protocol settings. With {@code -Degoist.view=partial}, it is that of {@link #partial}. */
    public static PeerRecipe usual(int degree) {
        PeerRecipe recipe = PeerRecipe.bestResponse(degree);
        for (Map.Entry<String, String> own : NodeFormat.OWN_DEFAULTS.entrySet()) {
            recipe = recipe.with(own.getKey(), own.getValue());
        }
        return "partial".equals(System.getProperty("egoist.view")) ? partial(recipe) : recipe;
    }

    /** Returns a recipe's timers with a partial view and its default policy, which opens half of k links. */
    public static PeerRecipe partial(PeerRecipe recipe) {
        return recipe.hasPartialView()
                ? recipe
                : new PeerRecipe(2 * recipe.degree(), PartialViewSettings.POLICY, Map.of(), "delay", recipe.protocol())
                        .with("view", "partial")
                        .with("shuffle", "1s");
    }

    /** Returns a configuration with timers ten times faster than the defaults, for overlays on measured delays. */
    public static PeerRecipe quick(int degree) {
        return usual(degree)
                .with("boot-delay", "500ms")
                .with("ping", "3s")
                .with("ping-timeout", "1s")
                .with("keep-alive", "2s")
                .with("announce-interval", "1s")
                .with("epoch", "6s")
                .with("path-probe", "1s");
    }

    /** Returns a configuration with timers 20 to 100 times faster than the defaults. */
    public static PeerRecipe fast(int degree) {
        return usual(degree)
                .with("boot-delay", "300ms")
                .with("join-retry", "300ms")
                .with("join-retry-max", "3s")
                .with("ping", "2s")
                .with("ping-timeout", "1s")
                .with("keep-alive", "500ms")
                .with("keep-alive-donated", "250ms")
                .with("epoch", "3s")
                .with("refresh", "20s")
                .with("expiry", "60s")
                .with("remove", "2s")
                .with("announce-interval", "500ms")
                .with("path-probe", "2s");
    }

    /** Returns {@link #fast} with the view {@code full} or {@code partial}. */
    public static PeerRecipe fast(int degree, String view) {
        return view.equals("partial") ? partial(fast(degree)) : fast(degree);
    }

    /** The number of decisions that the policy of each node has completed, by the node's name. */
    public final Map<String, Integer> decisions = new ConcurrentHashMap<>();

    private final Semaphore turns = Underlay.sharedTurns();
    private final int allTurns = turns.availablePermits();

    private final Underlay underlay = new Underlay() {
        @Override
        public long delayMicros(Endpoint from, Endpoint to) {
            Integer i = index.get(from);
            Integer j = index.get(to);
            boolean known = i != null && j != null && i < delaysMicros.length && j < delaysMicros.length;
            return known ? delaysMicros[i][j] : 0;
        }

        @Override
        public long transitMicros(Endpoint from, Endpoint to, String kind) {
            boolean lost = kind.equals("messages") && messageLosses.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
            return lost ? -1 : delayMicros(from, to);
        }

        @Override
        public long uplinkBitsPerSecond(Endpoint node) {
            return uplinkBitsPerSecond;
        }

        @Override
        public boolean datagramsPass(Endpoint from, Endpoint to) {
            return datagrams && !muted.contains(from);
        }

        @Override
        public boolean dialsPass(Endpoint from, Endpoint to) {
            String lan = lans.get(to);
            return lan == null || lan.equals(lans.get(from));
        }

        @Override
        public Semaphore handshakeTurns() {
            return turns;
        }

        @Override
        public boolean hasSpareTurn() {
            return turns.availablePermits() > allTurns / 2;
        }

        @Override
        public InetAddress[] lookUp(String host) throws UnknownHostException {
            return host.endsWith(".example") ? nameServer.lookUp(host) : Underlay.super.lookUp(host);
        }

        @Override
        public long wallMillis(Endpoint node) {
            return System.currentTimeMillis() + clockAheadMillis.getOrDefault(node, 0L);
        }

        @Override
        public boolean passes(Endpoint from, Endpoint to) {
            return !cut.getOrDefault(from, Set.of()).contains(to);
        }
    };

    public Endpoint endpoint(int number) {
        return endpoints.computeIfAbsent(number, allocator::apply);
    }

    /** Returns the path of a node's deny list, which initially does not exist. */
    public Path denied(int number) {
        return directory.resolve("n" + number + ".denied");
    }

    public NodeSettings settings(int number) throws GeneralSecurityException {
        try {
            return settings(number, number, KEY, DenyList.from(denied(number)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the settings of a node with the key of node {@code number} and the address and data directory of node
     * {@code at}.
     */
    public NodeSettings settings(int number, int at, OverlayKeys keys, DenyList denied)
            throws GeneralSecurityException {
        Identity identity = identities.get(number);
        if (identity == null) {
            identity = Identity.selfSigned("n" + number, NAME);
            identities.put(number, identity);
        }
        index.put(endpoint(at), at);
        return NodeSettings.of(
                        NAME,
                        endpoint(at),
                        directory.resolve("n" + at),
                        Credentials.sharedKey(identity, keys, denied),
                        recipe)
                .withUnderlay(underlay)
                .withBootstraps(List.of(endpoint(0)))
                .withLimits(NodeLimits.DEFAULT.withConnections(1024, 256, 256));
    }

    /** Makes the next node started with that number use a new key. */
    public void forgetIdentity(int number) {
        identities.remove(number);
    }

    public Node start(NodeSettings settings) throws IOException {
        return start(settings, UnaryOperator.identity());
    }

    /**
     * Starts a node that a test can make misbehave: the function {@code lens} wraps the interface through which the
     * node's peer sends messages.
     */
    public Node start(NodeSettings settings, UnaryOperator<Environment> lens) throws IOException {
        String name = settings.credentials().identity().name();
        NodeListener keep = new NodeListener() {
            @Override
            public void decided(long micros) {
                decisions.merge(name, 1, Integer::sum);
            }

            @Override
            public void accessed(StreamAccess access) {
                accesses.add(access);
            }

            @Override
            public void happened(NodeEvent event) {
                if (event.kind() != NodeEvent.Kind.IN_LINK_OPENED && event.kind() != NodeEvent.Kind.IN_LINK_CLOSED) {
                    log.add((System.nanoTime() - startNanos) / 1_000_000 + " " + name + " " + event);
                }
            }
        };
        Node node = Node.startIn(lens::apply, settings, keep);
        nodes.add(node);
        return node;
    }

    public Node bootstrap() throws IOException, GeneralSecurityException {
        return start(settings(0).withRole(NodeSettings.Role.BOOTSTRAP).withBootstraps(List.of()));
    }

    public Node member(int number) throws IOException, GeneralSecurityException {
        return start(settings(number));
    }

    /**
     * Starts a member that never asks others to check whether it is hidden. Those checks cause threads and connections
     * at unpredictable times, which disturb tests that count them.
     */
    public Node openMember(int number) throws IOException, GeneralSecurityException {
        return start(settings(number).withHidden(NodeSettings.Hidden.FALSE));
    }

    /** Returns the members that the test has not closed. */
    public List<Node> members() {
        return nodes.stream()
                .filter(node -> node.settings().role() == NodeSettings.Role.MEMBER)
                .toList();
    }

    public void crash(Node node) {
        nodes.remove(node);
        node.crash();
    }

    /** Blocks all traffic between two endpoints in both directions. */
    public void cut(Endpoint one, Endpoint other) {
        cut.computeIfAbsent(one, key -> ConcurrentHashMap.newKeySet()).add(other);
        cut.computeIfAbsent(other, key -> ConcurrentHashMap.newKeySet()).add(one);
    }

    public void heal() {
        cut.clear();
    }

    /**
     * Changes secret files, makes a node read them, and returns what it reported. The result of {@link Node#readSecrets}
     * would be empty if the node's periodic check came first.
     */
    public String changeSecrets(Node node, FileChange change) throws Exception {
        List<String> reports = new CopyOnWriteArrayList<>();
        node.listen(event -> {
            if (event.kind() == NodeEvent.Kind.CREDENTIALS) {
                reports.add(event.detail());
            }
        });
        change.write();
        node.readSecrets();
        return String.join("\n", reports);
    }

    public interface FileChange {
        void write() throws Exception;
    }

    /** Waits for a condition and returns the milliseconds taken. On a timeout, fails with the recorded events. */
    public long await(String what, Duration limit, BooleanSupplier condition) throws InterruptedException {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - began > limit.toNanos()) {
                throw new AssertionError(what + " did not happen in " + limit + "\n" + snapshot() + lastLines());
            }
            Thread.sleep(25);
        }
        return (System.nanoTime() - began) / 1_000_000;
    }

    private String lastLines() {
        synchronized (log) {
            return String.join("\n", log.subList(Math.max(0, log.size() - 120), log.size()));
        }
    }

    public String snapshot() {
        StringBuilder text = new StringBuilder();
        for (Node node : nodes) {
            text.append(node.status().name())
                    .append(' ')
                    .append(node.status().notReady())
                    .append(" peer ")
                    .append(node.status().peer())
                    .append(" rejected ")
                    .append(node.traffic().rejected())
                    .append(" handshakes ")
                    .append(node.traffic().handshakes())
                    .append('\n');
        }
        return text.toString();
    }

    /**
     * Returns whether every member is ready, sees all others as alive, and can reach them over the overlay's links.
     */
    public boolean whole() {
        return acquainted() && reachable(members()) == members().size();
    }

    /** Returns whether every member is ready and sees all others as alive. */
    public boolean acquainted() {
        List<Node> members = members();
        for (Node node : members) {
            long alive = node.members().stream()
                    .filter(m -> m.state() == Member.State.ALIVE)
                    .count();
            if (!node.status().ready() || alive != members.size()) {
                return false;
            }
        }
        return true;
    }

    /** Returns how many members the first one can reach over the current links. */
    public static int reachable(List<Node> members) {
        Map<String, Node> byId = new HashMap<>();
        members.forEach(node -> byId.put(node.id().toString(), node));
        Set<String> seen = new HashSet<>();
        List<String> open = new ArrayList<>(List.of(members.get(0).id().toString()));
        while (!open.isEmpty()) {
            String id = open.remove(open.size() - 1);
            Node node = byId.get(id);
            if (node != null && seen.add(id)) {
                for (Link link : node.links()) {
                    if (link.out() || node.hasPartialView()) {
                        open.add(link.peer());
                    }
                }
            }
        }
        return seen.size();
    }

    @Override
    public void close() {
        nodes.forEach(Node::crash);
    }
}
