package egoist.protocol.fullview;

import static egoist.protocol.fullview.TinyWorld.SECOND;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.Timer;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.Batch;
import egoist.protocol.forwarding.dissemination.DisseminationEnvironment;
import egoist.protocol.forwarding.dissemination.DisseminationLimits;
import egoist.protocol.forwarding.dissemination.Disseminator;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.Message;
import egoist.protocol.message.PathEcho;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A {@link TinyWorld} whose peers spread messages, and are connected as nodes are. There is no bootstrap server. The
 * first peers are open, and a hidden one is reached only over a connection that it has dialled.
 */
public final class NodeWorld {
    /** The longest time between two dials of a hidden node that has no connection. */
    private static final long REDIAL_MICROS = 3 * SECOND;

    /** A node dials {@link #LOST_PER_SEARCH} of the members that it has lost at this interval. */
    private static final long SEARCH_MICROS = 5 * SECOND;

    private static final int LOST_PER_SEARCH = 4;

    /** What a firewall drops on the way from one member to another. */
    public enum Traffic {
        UDP,
        /** A connection needs both directions, so it fails whichever end has dialled. */
        TCP,
        /** New connections only. The other end can still call back. */
        DIALS
    }

    public record Cut(int from, int to, Traffic traffic) {}

    public final Set<Cut> cuts = new HashSet<>();

    public final TinyWorld peers;

    /** The bytes of the disseminators' packets, by the name of their type. */
    public final Map<String, Long> packetBytes = new TreeMap<>();

    private final int open;
    private final ForwardingRule rule;
    private final Node[] nodes;

    /** By member, the bootstrap addresses and the members that it has stored, which outlast a restart. */
    private final BitSet[] stored;

    public NodeWorld(int members, int open, PeerConfig config, long seed) {
        this(members, open, open, config, seed);
    }

    /** Creates a world in which only the first {@code bootstraps} members are known to all in advance. */
    public NodeWorld(int members, int open, int bootstraps, PeerConfig config, long seed) {
        this.peers = new TinyWorld(members, config, seed);
        this.open = open;
        this.rule = ForwardingRules.registry().get("tree").create(Map.of());
        this.nodes = new Node[members];
        this.stored = new BitSet[members];
        for (int id = 0; id < members; id++) {
            int self = id;
            stored[id] = new BitSet();
            stored[id].set(0, bootstraps);
            peers.lens(id, environment -> nodes[self] = new Node(self, environment));
        }
    }

    public void start(int id) {
        peers.join(id);
        nodes[id].redial();
        nodes[id].later(SEARCH_MICROS, nodes[id]::search);
    }

    /** Ends a process. Its partners notice that their connections are closed. */
    public void kill(int id) {
        peers.crash(id);
        for (int other : peers.alive()) {
            if (canConnect(id, other) && !peers.paused(other)) {
                peers.peer(other).receive(id, new LinkClose(true));
                peers.peer(other).receive(id, new LinkClose(false));
            }
        }
    }

    public boolean runs(int id) {
        return peers.peer(id) != null;
    }

    public void publish(int id) {
        if (runs(id)) {
            Disseminator disseminator = nodes[id].disseminator();
            disseminator.publish(disseminator.nextBatch(1, 100), List.of());
        }
    }

    /** Returns when the latest message that a member has got from a source was published, or 0. */
    long latest(int member, int source) {
        return nodes[member].latest[source];
    }

    private boolean isCut(int one, int other, Traffic traffic) {
        return cuts.contains(new Cut(one, other, traffic)) || cuts.contains(new Cut(other, one, traffic));
    }

    private boolean canDial(int from, int to) {
        return to < open && !isCut(from, to, Traffic.TCP) && !cuts.contains(new Cut(from, to, Traffic.DIALS));
    }

    boolean canConnect(int one, int other) {
        return canDial(one, other) || canDial(other, one);
    }

    /** Returns whether a member has the address of another, and can dial it. */
    boolean canFind(int from, int to) {
        return from != to && stored[from].get(to) && canDial(from, to);
    }

    /** Pings travel as datagrams, or else over a connection, like all other messages. */
    private boolean passes(int from, int to, Message message) {
        boolean datagram = message instanceof Ping || message instanceof Pong || message instanceof PathEcho;
        return connect(from, to) || (datagram && from < open && to < open && !isCut(from, to, Traffic.UDP));
    }

    /** Returns whether a packet passes, after dialling or calling back if that is necessary and possible. */
    private boolean connect(int from, int to) {
        if (!canConnect(from, to)) {
            return false;
        }
        if (from < open && to < open) {
            return true;
        }
        Node hidden = nodes[Math.max(from, to)];
        int server = Math.min(from, to);
        if (hidden == null || !runs(server)) {
            return false;
        }
        if (!hidden.isConnected(server) && hidden.runs() && (from != server || hidden.isConnected())) {
            hidden.dial(nodes[server]);
        }
        return hidden.isConnected(server);
    }

    /** One run of a member. */
    private final class Node extends BasicEnvironment implements DisseminationEnvironment {
        private final int id;
        private final Environment world;
        private final Disseminator disseminator;
        private final long[] latest = new long[nodes.length];
        /** The hidden members that have dialled this one, since the start of both. */
        private final Node[] callers = new Node[nodes.length];

        private boolean reachedAny;
        private long wakeMicros;
        private int searched;

        Node(int id, Environment world) {
            this.id = id;
            this.world = world;
            this.disseminator =
                    new Disseminator(id, peers.now(), nowMicros(), rule, DisseminationLimits.DEFAULT, this, id);
        }

        boolean runs() {
            return nodes[id] == this && NodeWorld.this.runs(id);
        }

        void later(long delayMicros, Runnable action) {
            peers.at(id, peers.now() + delayMicros, () -> {
                if (runs()) {
                    action.run();
                }
            });
        }

        IntStream servers() {
            return IntStream.range(0, open).filter(other -> canFind(id, other) && NodeWorld.this.runs(other));
        }

        boolean isConnected() {
            return servers().anyMatch(this::isConnected);
        }

        boolean isConnected(int server) {
            return nodes[server].callers[id] == this;
        }

        void redial() {
            if (id >= open) {
                if (!isConnected()) {
                    servers().limit(1).forEach(server -> dial(nodes[server]));
                }
                later(REDIAL_MICROS, this::redial);
            }
        }

        /** Stores the live members, and dials the next few of the stored ones that are not among them. */
        void search() {
            int[] members = peers.peer(id).status().members();
            Arrays.stream(members).forEach(stored[id]::set);
            int[] lost = stored[id].stream()
                    .filter(other -> other < open && Arrays.binarySearch(members, other) < 0)
                    .toArray();
            for (int i = 0; i < Math.min(LOST_PER_SEARCH, lost.length); i++) {
                int other = lost[searched++ % lost.length];
                if (canDial(id, other) && NodeWorld.this.runs(other) && !peers.paused(other)) {
                    dial(nodes[other]);
                }
            }
            later(SEARCH_MICROS, this::search);
        }

        void dial(Node server) {
            stored[id].set(server.id);
            server.callers[id] = this;
            later(0, () -> peers.peer(id).reached(server.id));
            if (!server.reachedAny) {
                server.reachedAny = true;
                server.later(0, () -> server.send(id, new JoinRequest(true)));
            }
        }

        Disseminator disseminator() {
            disseminator.setNeighbours(peers.peer(id).neighbourSet(neighbour -> true));
            return disseminator;
        }

        @Override
        public void wake(Timer timer, long delayMicros) {
            world.wake(timer, delayMicros);
        }

        @Override
        public void solve(WiringProblem problem) {
            world.solve(problem);
        }

        @Override
        public double localLoad() {
            return world.localLoad();
        }

        @Override
        public long nowMicros() {
            return peers.now();
        }

        @Override
        public void send(int to, Message message) {
            if (to != Bootstrap.ID) {
                if (passes(id, to, message)) {
                    world.send(to, message);
                }
            } else {
                servers().limit(1).forEach(server -> {
                    reachedAny = true;
                    send(server, message);
                });
            }
        }

        @Override
        public void floodTargetsChanged() {
            later(0, this::disseminator);
        }

        @Override
        public void wake(long atMicros) {
            wakeMicros = atMicros;
            later(atMicros - peers.now(), () -> {
                if (wakeMicros == atMicros) {
                    disseminator.expire();
                }
            });
        }

        @Override
        public void send(int to, Packet packet) {
            packetBytes.merge(packet.getClass().getSimpleName(), (long) packet.wireBytes(), Long::sum);
            Node receiver = nodes[to];
            if (connect(id, to)) {
                receiver.later(peers.delayMicros(id, to), () -> receiver.disseminator.receive(id, packet));
            }
        }

        @Override
        public void deliver(Batch batch, List<Object> contents) {
            latest[batch.source()] = batch.publishedMicros();
        }

        @Override
        public void gap(int source, long incarnation, long first, long end) {}

        @Override
        public Topology topology() {
            return peers.peer(id).topology(peers.peer(id).ids(), member -> true);
        }
    }

    /** Returns the settings of a node: those that {@code invite} writes, or the default of one-way links. */
    public static PeerConfig config(boolean bothWays) {
        Map<String, String> policy = bothWays ? Map.of("links", "both-ways") : Map.of();
        return new PeerRecipe(bothWays ? 6 : 5, "best-response", policy, "delay", PeerConfig.nodeDefaults()).config();
    }
}
