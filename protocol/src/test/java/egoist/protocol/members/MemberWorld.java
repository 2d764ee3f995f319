package egoist.protocol.members;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.Timer;
import egoist.protocol.VirtualClock;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.message.ViewMessage;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.GraphTests;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.jspecify.annotations.Nullable;

/**
 * Nodes' peers with partial views at random points of a plane, on a virtual clock. As on a node, pings, shuffles and
 * surveys are datagrams that may be lost, and all other messages wait for the handshake of a connection.
 */
final class MemberWorld {
    static final long SECOND = 1_000_000;
    private static final long START_MICROS = 1_800_000_000 * SECOND;
    private static final long IDLE_MICROS = 30 * SECOND;
    private static final long DIAL_TIMEOUT_MICROS = 5 * SECOND;

    interface Cut {
        boolean separates(int one, int other);
    }

    interface Listener {
        void sent(int from, int to, Message message);
    }

    private static final class Connection {
        private long readyMicros;
        private long usedMicros;
    }

    final SplitMix64 random;
    Cut cut = (one, other) -> false;

    /** Drops what one member sends to another. A connection then opens in neither direction, but an open one still carries the other. */
    Cut oneWay = (from, to) -> false;

    Listener listener = (from, to, message) -> {};
    Predicate<Message> filter = message -> true;
    IntPredicate hidden = id -> false;
    IntBinaryOperator delay;
    double loss;

    /** The time that a handshake takes beyond its two round trips. */
    long handshakeMicros;

    /** The time that a call of the policy takes. */
    long policyMicros = 1_000;

    long dials;
    private PeerConfig config;
    private final VirtualClock clock = new VirtualClock(START_MICROS);
    private final @Nullable Host[] running;
    private final long[] keys;
    private final long[] pausedUntil;

    MemberWorld(int ids, long seed, PeerRecipe recipe) {
        this.random = new SplitMix64(seed);
        this.running = new Host[ids];
        this.pausedUntil = new long[ids];
        this.keys = random.longs(ids).toArray();
        this.config = recipe.config().withRing(id -> keys[id]);
        double[] x = random.doubles(ids).toArray();
        double[] y = random.doubles(ids).toArray();
        this.delay = (from, to) -> {
            double across = x[from] - x[to];
            double down = y[from] - y[to];
            return 1_000 + (int) (100_000 * Math.sqrt(across * across + down * down));
        };
    }

    /** Returns the settings of a node with k = 6. */
    static PeerRecipe recipe(String policy) {
        return new PeerRecipe(6, policy, Map.of(), "delay", PeerConfig.nodeDefaults()).with("view", "partial");
    }

    /** Returns a world whose members have joined, and have had a minute to settle. */
    static MemberWorld of(String policy, int members, long seed) {
        return new MemberWorld(members, seed, recipe(policy))
                .joinWithin(members, 10)
                .run(70);
    }

    /** Lets the first members join at even intervals. */
    MemberWorld joinWithin(int members, long seconds) {
        IntStream.range(0, members).forEach(id -> after(id * seconds * SECOND / members, () -> join(id)));
        return this;
    }

    void join(int id) {
        Host host = new Host(id);
        running[id] = host;
        host.peer.start();
    }

    /** Gives the id of a former member to a stranger. */
    void reuse(int id) {
        keys[id] = random.nextLong();
    }

    void crash(int id) {
        running[id] = null;
    }

    /** Freezes a member. Its timers wait, and what is sent to it meanwhile is lost. */
    void pause(int id, long seconds) {
        pausedUntil[id] = clock.now() + seconds * SECOND;
    }

    boolean isPaused(int id) {
        return clock.now() < pausedUntil[id];
    }

    boolean drops(int from, int to) {
        return cut.separates(from, to) || oneWay.separates(from, to) || isPaused(to);
    }

    /** Gives every node another policy, as a deployment does. */
    void deploy(PeerRecipe recipe) {
        deploy(recipe, present());
    }

    void deploy(PeerRecipe recipe, int... members) {
        config = recipe.config().withRing(config.ring());
        for (int id : members) {
            Objects.requireNonNull(running[id]).deployments++;
            peer(id).changePolicy(config.policy(), config.degree());
        }
    }

    /** Lets each member stay and be absent for exponential times. */
    void churn(int id, double sessionSeconds, double absenceSeconds, double crashes, long untilMicros) {
        boolean present = isPresent(id);
        long wait = (long)
                (-StrictMath.log(1 - random.nextDouble()) * (present ? sessionSeconds : absenceSeconds) * SECOND);
        // An absence outlasts the draining.
        long micros = wait + (present ? 0 : 4 * SECOND);
        if (clock.now() + micros < untilMicros) {
            after(micros, () -> {
                if (!present) {
                    join(id);
                } else if (random.nextDouble() < crashes) {
                    crash(id);
                } else {
                    peer(id).leave(false);
                }
                churn(id, sessionSeconds, absenceSeconds, crashes, untilMicros);
            });
        }
    }

    long now() {
        return clock.now();
    }

    long key(int id) {
        return keys[id];
    }

    PartialNodePeer peer(int id) {
        return Objects.requireNonNull(running[id]).peer;
    }

    boolean isPresent(int id) {
        Host host = running[id];
        return host != null && !host.peer.leaving();
    }

    int[] present() {
        return IntStream.range(0, running.length).filter(this::isPresent).toArray();
    }

    /** Returns the members whose lists differ from the members that run on their side of the cut. */
    int[] withWrongLists() {
        return wrongLists().toArray();
    }

    private IntStream wrongLists() {
        int[] present = present();
        return Arrays.stream(present)
                .filter(id -> !Arrays.equals(
                        peer(id).status().members(),
                        Arrays.stream(present)
                                .filter(other -> !cut.separates(id, other))
                                .toArray()));
    }

    /** Returns how often any running member has counted another as failed. */
    long deaths() {
        return Arrays.stream(present())
                .mapToLong(id -> peer(id).status().counts().deaths())
                .sum();
    }

    void after(long micros, Runnable action) {
        clock.after(micros, action);
    }

    MemberWorld run(long seconds) {
        clock.run(seconds * SECOND);
        return this;
    }

    /** Runs until all lists are right, and returns the seconds that this took, to the next step. */
    long secondsUntilListsAreRight(long step, long most) {
        for (long seconds = 0; seconds <= most; seconds += step) {
            if (wrongLists().findFirst().isEmpty()) {
                return seconds;
            }
            run(step);
        }
        throw new AssertionError(withWrongLists().length + " lists are still wrong after " + most + " s");
    }

    private Graph<Integer, DefaultWeightedEdge> graph() {
        Graph<Integer, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        Arrays.stream(present()).forEach(graph::addVertex);
        for (int from : present()) {
            for (int to : peer(from).carrying().toArray()) {
                if (isPresent(to) && !cut.separates(from, to)) {
                    graph.setEdgeWeight(graph.addEdge(from, to), delay.applyAsInt(from, to));
                }
            }
        }
        return graph;
    }

    /** Returns the number of parts between which no link leads in either direction. */
    int parts() {
        return new ConnectivityInspector<>(graph()).connectedSets().size();
    }

    /** Returns whether a path leads from each member to each other one. */
    boolean hasAllPaths() {
        return GraphTests.isStronglyConnected(graph());
    }

    /** Returns the mean delay of the shortest paths from the first hundred members, in milliseconds. */
    double meanDelay() {
        DijkstraShortestPath<Integer, DefaultWeightedEdge> paths = new DijkstraShortestPath<>(graph());
        int[] present = present();
        return Arrays.stream(present)
                        .limit(100)
                        .mapToObj(paths::getPaths)
                        .flatMapToDouble(from -> Arrays.stream(present).mapToDouble(from::getWeight))
                        .filter(micros -> micros > 0 && Double.isFinite(micros))
                        .average()
                        .orElseThrow()
                / 1_000;
    }

    private final class Host extends BasicEnvironment {
        private final int id;
        private final PartialNodePeer peer;
        private final Set<Timer> pending = EnumSet.noneOf(Timer.class);
        private final Map<Host, Connection> connections = new HashMap<>();

        /** When this node last sent a datagram to each other one, if it is hidden. */
        private final Map<Integer, Long> mappedMicros = new HashMap<>();

        private long policyWakeUps;
        private int deployments;
        private int solving = -1;

        Host(int id) {
            this.id = id;
            this.peer = new PartialNodePeer(
                    id, config, this, new SplitMix64(random.nextLong()), member -> !hidden.test(member));
        }

        private boolean runs() {
            return equals(running[id]) && !peer.gone();
        }

        private void later(long micros, Runnable input) {
            after(micros, () -> {
                if (isPaused(id)) {
                    later(pausedUntil[id] - clock.now(), input);
                } else if (runs()) {
                    input.run();
                }
            });
        }

        @Override
        public void send(int addressee, Message message) {
            int to = addressee == Bootstrap.ID ? anyContact() : addressee;
            assertTrue(addressee != id, "a message to the sender itself");
            if (to < 0 || !filter.test(message)) {
                return;
            }
            listener.sent(id, to, message);
            if (message instanceof Ping
                    || message instanceof Pong
                    || (message instanceof ViewMessage view && view.isDatagram())) {
                sendDatagram(to, message);
            } else {
                sendFrame(to, message);
            }
        }

        private int anyContact() {
            int[] contacts = Arrays.stream(present())
                    .filter(other -> other != id && !hidden.test(other) && !drops(id, other) && !drops(other, id))
                    .toArray();
            return contacts.length == 0 ? -1 : contacts[random.nextInt(contacts.length)];
        }

        private void sendDatagram(int to, Message message) {
            Host far = running[to];
            if (hidden.test(id)) {
                mappedMicros.put(to, clock.now());
            }
            if (far == null || drops(id, to) || (loss > 0 && random.nextDouble() < loss)) {
                return;
            }
            if (!hidden.test(to)
                    || clock.now() - far.mappedMicros.getOrDefault(id, 0L) < IDLE_MICROS
                    || open(far) != null) {
                far.later(delay.applyAsInt(id, to), () -> far.peer.receive(id, message));
            }
        }

        private @Nullable Connection open(@Nullable Host far) {
            Connection connection = connections.get(far);
            return connection != null && clock.now() - connection.usedMicros < IDLE_MICROS ? connection : null;
        }

        private void sendFrame(int to, Message message) {
            Host far = running[to];
            Connection connection = open(far);
            if (far == null || drops(id, to) || (connection == null && drops(to, id))) {
                return;
            }
            if (connection == null && hidden.test(to)) {
                later(DIAL_TIMEOUT_MICROS, () -> {
                    peer.receive(to, new LinkClose(true));
                    peer.receive(to, new LinkClose(false));
                });
                return;
            }
            int oneWay = delay.applyAsInt(id, to);
            if (connection == null) {
                dials++;
                connection = new Connection();
                connection.readyMicros = clock.now() + 4L * oneWay + handshakeMicros;
                connections.values().removeIf(old -> clock.now() - old.usedMicros >= IDLE_MICROS);
                connections.put(far, connection);
                far.connections.put(this, connection);
            }
            connection.usedMicros = Math.max(clock.now(), connection.readyMicros);
            far.later(connection.usedMicros - clock.now() + oneWay, () -> far.peer.receive(id, message));
        }

        @Override
        public void wake(Timer timer, long delayMicros) {
            if (timer == Timer.POLICY) {
                long number = ++policyWakeUps;
                later(delayMicros, () -> {
                    if (number == policyWakeUps) {
                        peer.expire(timer);
                    }
                });
                return;
            }
            assertTrue(delayMicros >= 0 && pending.add(timer), "a timer is pending, or its delay is negative");
            later(delayMicros, () -> {
                pending.remove(timer);
                peer.expire(timer);
            });
        }

        @Override
        public void solve(WiringProblem problem) {
            assertTrue(solving != deployments, "a second problem before the first result");
            int deployment = deployments;
            solving = deployment;
            later(policyMicros, () -> {
                if (deployment == deployments) {
                    solving = -1;
                    answer(problem);
                }
            });
        }

        private void answer(WiringProblem problem) {
            Decision decision;
            try {
                decision = Decision.of(config.policy(), problem);
            } catch (UnsupportedOperationException brokenPolicy) {
                peer.decisionFailed(problem.current());
                return;
            }
            peer.decided(decision);
        }

        @Override
        public boolean screen(WiringProblem problem, int requester) {
            Wiring closed = Wiring.of(
                    Objects.requireNonNull(config.policy().inLinkRule()).close(problem, requester));
            later(policyMicros, () -> peer.screened(requester, closed));
            return true;
        }

        @Override
        public long nowMicros() {
            return clock.now();
        }

        @Override
        public double localLoad() {
            return 0;
        }
    }
}
