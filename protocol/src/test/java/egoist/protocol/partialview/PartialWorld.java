package egoist.protocol.partialview;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.PeerConfig;
import egoist.protocol.StateMachine;
import egoist.protocol.Timer;
import egoist.protocol.VirtualClock;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.metric.DelayMetric;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;

/** Peers with partial views at random points of a plane, on a virtual clock. JGraphT judges the overlay that they build. */
final class PartialWorld {
    static final long SECOND = 1_000_000;
    /** Bounded best response with the lowest budget that a scenario may set at k = 4, which leaves nothing for searches. */
    static final String LOWEST_BUDGET = "bounded-best-response 0.57";

    final SplitMix64 random;
    /** The bytes sent, by kind. */
    final Map<Message.Kind, Long> bytes = new EnumMap<>(Message.Kind.class);

    /** Whether a message from one id to another gets through; the roster is {@link Bootstrap#ID}. */
    BiPredicate<Integer, Integer> passes = (from, to) -> true;

    /** Receives the sender of every message, and the message. */
    BiConsumer<Integer, Message> listener = (from, message) -> {};

    double loss;
    double duplicates;
    int jitterMicros;
    /** The greatest share by which the clock of a peer that joins from now on runs fast or slow. */
    double drift;

    int largestMessage;

    private final VirtualClock clock = new VirtualClock(0);
    private final Map<Integer, StateMachine> running = new HashMap<>();
    private final Workspace workspace = new Workspace();
    private final IntFunction<PeerConfig> configs;
    private final double[] x;
    private final double[] y;

    PartialWorld(int peers, long seed, IntFunction<PeerConfig> configs) {
        this.random = new SplitMix64(seed);
        this.configs = configs;
        this.x = random.doubles(peers).toArray();
        this.y = random.doubles(peers).toArray();
        Host host = new Host(Bootstrap.ID, 1);
        host.begin(new Roster(host, new SplitMix64(random.nextLong())));
    }

    /** Returns a world whose peers all follow one policy with k = 4, and join within ten seconds. */
    static PartialWorld of(String policy, int peers, long seed) {
        PeerConfig config = config(policy(policy), 4);
        return new PartialWorld(peers, seed, id -> config).joinAll();
    }

    /** Returns a policy by its name, which may be followed by a space and a budget in kbit/s. */
    static WiringPolicy policy(String name) {
        String[] words = name.split(" ", -1);
        return WiringPolicies.registry()
                .get(words[0])
                .create(words.length == 1 ? Map.of() : Map.of("budget-kbps", words[1]));
    }

    static PeerConfig config(WiringPolicy policy, int k) {
        return config(policy, k, Map.of());
    }

    static PeerConfig config(WiringPolicy policy, int k, Map<String, String> keys) {
        Map<String, String> all = new HashMap<>(keys);
        all.put("view", "partial");
        Parameters protocol = new Parameters(PeerConfig.parameters(), all);
        return PeerConfig.from(protocol, policy.degree(k, 0), policy, new DelayMetric(), Preference.UNIFORM);
    }

    PartialWorld joinAll() {
        IntStream.range(0, x.length).forEach(id -> after(random.nextLong(10 * SECOND), () -> join(id)));
        return this;
    }

    void join(int id) {
        Host host = new Host(id, 1 + drift * (2 * random.nextDouble() - 1));
        host.begin(new PartialPeer(id, configs.apply(id), host, new SplitMix64(random.nextLong()), workspace));
    }

    void crash(int id) {
        running.remove(id);
    }

    PartialPeer peer(int id) {
        return (PartialPeer) Objects.requireNonNull(running.get(id));
    }

    int degree(int id) {
        return configs.apply(id).degree();
    }

    int[] present() {
        return IntStream.range(0, x.length).filter(running::containsKey).toArray();
    }

    /** Returns the one-way delay, which is the same in both directions. */
    int delay(int from, int to) {
        return from < 0 || to < 0
                ? 20_000
                : 1_000 + (int) (100_000 * StrictMath.hypot(x[from] - x[to], y[from] - y[to]));
    }

    void after(long micros, Runnable action) {
        clock.after(micros, action);
    }

    PartialWorld run(long seconds) {
        clock.run(seconds * SECOND);
        return this;
    }

    /** Floods a message from a random peer at regular times, and reports every copy to its receiver. */
    PartialWorld floodEvery(long micros) {
        after(micros, () -> {
            int[] present = present();
            if (present.length > 0) {
                int source = present[random.nextInt(present.length)];
                flood(clock.created(), source, source, new boolean[x.length]);
            }
            floodEvery(micros);
        });
        return this;
    }

    private void flood(long message, int from, int to, boolean[] seen) {
        if (!running.containsKey(to) || !passes.test(from, to)) {
            return;
        }
        peer(to).delivered(from, message);
        if (!seen[to]) {
            seen[to] = true;
            Arrays.stream(peer(to).carrying().toArray())
                    .filter(next -> next != from)
                    .forEach(next -> after(delay(to, next), () -> flood(message, to, next, seen)));
        }
    }

    Graph<Integer, DefaultWeightedEdge> graph() {
        Graph<Integer, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        Arrays.stream(present()).forEach(graph::addVertex);
        for (int from : present()) {
            for (int to : peer(from).carrying().toArray()) {
                if (running.containsKey(to) && passes.test(from, to)) {
                    graph.setEdgeWeight(graph.addEdge(from, to), delay(from, to));
                }
            }
        }
        return graph;
    }

    /** Returns the number of strongly connected parts. */
    int parts() {
        return new KosarajuStrongConnectivityInspector<>(graph())
                .stronglyConnectedSets()
                .size();
    }

    /** Returns the mean delay of the shortest paths from the first twenty peers, in milliseconds. */
    double meanDelay() {
        DijkstraShortestPath<Integer, DefaultWeightedEdge> paths = new DijkstraShortestPath<>(graph());
        int[] present = present();
        return Arrays.stream(present)
                        .limit(20)
                        .mapToObj(paths::getPaths)
                        .flatMapToDouble(from -> Arrays.stream(present).mapToDouble(from::getWeight))
                        .average()
                        .orElseThrow()
                / 1_000;
    }

    private final class Host extends BasicEnvironment {
        private final int id;
        private final double rate;
        private final Set<Timer> pending = EnumSet.noneOf(Timer.class);
        private final StateMachine[] machine = new StateMachine[1];

        Host(int id, double rate) {
            this.id = id;
            this.rate = rate;
        }

        void begin(StateMachine started) {
            machine[0] = started;
            running.put(id, started);
            started.start();
        }

        @Override
        public long nowMicros() {
            return (long) (clock.now() * rate);
        }

        @Override
        public void send(int to, Message message) {
            listener.accept(id, message);
            if (to >= x.length) {
                return;
            }
            int size = MessageCodec.wireBytes(message);
            bytes.merge(message.kind(), (long) size, Long::sum);
            largestMessage = Math.max(largestMessage, size);
            assertTrue(to != id, "a message to the sender itself");
            int copies = random.nextDouble() < duplicates ? 2 : 1;
            for (int copy = 0; copy < copies && random.nextDouble() >= loss && passes.test(id, to); copy++) {
                after(delay(id, to) + random.nextInt(jitterMicros + 1), () -> {
                    StateMachine receiver = running.get(to);
                    if (receiver != null) {
                        receiver.receive(id, message);
                    }
                });
            }
        }

        @Override
        public void wake(Timer timer, long delayMicros) {
            assertTrue(delayMicros >= 0 && pending.add(timer), timer + " is pending, or its delay is negative");
            after((long) Math.ceil(delayMicros / rate), () -> {
                pending.remove(timer);
                if (machine[0].equals(running.get(id))) {
                    machine[0].expire(timer);
                }
            });
        }

        @Override
        public boolean carriesBack(int opener, boolean own) {
            return PolicyHooks.forPeer(configs.apply(opener).policy(), opener).linkUse()
                    == WiringPolicy.LinkUse.BOTH_WAYS;
        }

        @Override
        public void solve(WiringProblem problem) {
            throw new AssertionError("a peer with a partial view runs its policy itself");
        }

        @Override
        public double localLoad() {
            return 0;
        }
    }
}
