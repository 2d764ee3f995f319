package egoist.protocol.fullview;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.MessageText;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.VirtualClock;
import egoist.protocol.message.Chirp;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A minimal driver for whole overlays, with one priority queue, delays by distance in a plane, and a predicate for cut
 * links. It is simple and slow, and keeps the peer's tests independent of the simulator.
 */
public final class TinyWorld {

    private record Change(WiringPolicy policy, long number) {}

    static final long SECOND = 1_000_000;
    private static final long DECISION_MICROS = 20_000;
    private static final long ROSTER_MICROS = 30_000;

    private final VirtualClock clock = new VirtualClock(1);
    private final SplittableRandom random;
    private final PeerConfig config;
    private final double[] x;
    private final double[] y;
    private int @Nullable [][] delays;
    private final int[] incarnations;
    private final Peer[] peers;
    private final long[] pausedUntil;
    private final Bootstrap bootstrap;
    private final Map<Integer, UnaryOperator<Environment>> lenses = new HashMap<>();
    private final Map<Peer, Change> changes = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private final long[] sentByKind = new long[Message.Kind.values().length];

    private long changesMade;
    private double loss;
    private BiPredicate<Integer, Integer> cut = (from, to) -> false;
    private boolean rosterUp = true;
    private boolean logging;

    public TinyWorld(int ids, PeerConfig config, long seed) {
        this.random = new SplittableRandom(seed);
        this.config = config;
        this.x = random.doubles(ids).toArray();
        this.y = random.doubles(ids).toArray();
        this.incarnations = new int[ids];
        this.peers = new Peer[ids];
        this.pausedUntil = new long[ids];
        this.bootstrap = new Bootstrap(new World(Bootstrap.ID, 0), random.split());
        bootstrap.start();
    }

    /** The environment of one run of a peer, from start to stop, or of the bootstrap server. */
    private final class World extends BasicEnvironment {
        private final int id;
        private final int incarnation;

        World(int id, int incarnation) {
            this.id = id;
            this.incarnation = incarnation;
        }

        private boolean alive() {
            return id == Bootstrap.ID || (incarnations[id] == incarnation && peers[id] != null);
        }

        @Override
        public long nowMicros() {
            return clock.now();
        }

        @Override
        public void send(int to, Message message) {
            sentByKind[message.kind().ordinal()]++;
            if (logging) {
                log.add(clock.now() + " " + id + " -> " + to + " " + MessageText.of(message));
            }
            if (random.nextDouble() < loss || (id >= 0 && to >= 0 && cut.test(id, to))) {
                return;
            }
            boolean roster = id == Bootstrap.ID || to == Bootstrap.ID;
            at(to, clock.now() + (roster ? ROSTER_MICROS : delayMicros(id, to)), () -> deliver(id, to, message));
        }

        @Override
        public void wake(Timer timer, long delayMicros) {
            if (delayMicros < 0) {
                throw new AssertionError(timer + " in " + delayMicros);
            }
            at(id, clock.now() + delayMicros, () -> {
                if (alive()) {
                    if (id == Bootstrap.ID) {
                        bootstrap.expire(timer);
                    } else {
                        peers[id].expire(timer);
                        forgetIfGone(id);
                    }
                }
            });
        }

        @Override
        public void solve(WiringProblem problem) {
            Peer asking = peers[id];
            Change asked = changes.get(asking);
            Wiring answer = (asked == null ? config.policy() : asked.policy).choose(problem);
            at(id, clock.now() + DECISION_MICROS, () -> {
                if (alive() && Objects.equals(asked, changes.get(asking))) {
                    peers[id].adopt(answer);
                }
            });
        }

        @Override
        public double localLoad() {
            return id < 0 ? 0 : 0.1 + x[id];
        }
    }

    void at(long micros, Runnable action) {
        clock.at(micros, action);
    }

    /** Schedules an input of a peer, which waits while that peer is paused. */
    void at(int id, long micros, Runnable action) {
        at(micros, () -> {
            if (paused(id)) {
                at(id, pausedUntil[id], action);
            } else {
                action.run();
            }
        });
    }

    /** Suspends a peer's process. */
    public void pause(int id, int seconds) {
        pausedUntil[id] = clock.now() + seconds * SECOND;
    }

    public boolean paused(int id) {
        return id >= 0 && id < peers.length && clock.now() < pausedUntil[id];
    }

    private void deliver(int from, int to, Message message) {
        if (to == Bootstrap.ID) {
            if (rosterUp) {
                bootstrap.receive(from, message);
            }
        } else if (to < peers.length && peers[to] != null) {
            Message arriving = message instanceof Chirp chirp ? chirp.withEstimate(bandwidthKbps(from, to)) : message;
            peers[to].receive(from, arriving);
        }
    }

    public int delayMicros(int from, int to) {
        int[][] given = delays;
        if (given != null) {
            return given[from][to];
        }
        return (int) (1000 + 100_000 * StrictMath.hypot(x[from] - x[to], y[from] - y[to]));
    }

    int bandwidthKbps(int from, int to) {
        return 1000 + (int) (100_000 * Math.abs(x[from] - y[to]));
    }

    /** Replaces the delays in the plane with a matrix of one-way delays in microseconds. */
    void delays(int[][] micros) {
        delays = micros;
    }

    void loss(double share) {
        loss = share;
    }

    void cut(BiPredicate<Integer, Integer> pairs) {
        cut = pairs;
    }

    void rosterUp(boolean up) {
        rosterUp = up;
    }

    void logging(boolean on) {
        logging = on;
    }

    List<String> log() {
        return log;
    }

    public long sent(Message.Kind kind) {
        return sentByKind[kind.ordinal()];
    }

    long now() {
        return clock.now();
    }

    public Peer peer(int id) {
        return peers[id];
    }

    /** Wraps the peer's environment in a {@link Lens}, starting with its next incarnation. */
    void lens(int id, UnaryOperator<Environment> lens) {
        lenses.put(id, lens);
    }

    /** Starts the peer with fresh state, as after a restart of its process. */
    Peer join(int id) {
        incarnations[id]++;
        Environment seen = lenses.getOrDefault(id, UnaryOperator.identity()).apply(new World(id, incarnations[id]));
        peers[id] = new Peer(id, config, seen, random.split());
        peers[id].start();
        return peers[id];
    }

    void changePolicy(int id, WiringPolicy policy, int degree) {
        changes.put(peers[id], new Change(policy, changesMade++));
        peers[id].changePolicy(policy, degree);
    }

    public void joinAll() {
        for (int id = 0; id < peers.length; id++) {
            join(id);
        }
    }

    public void leave(int id) {
        leave(id, false);
    }

    /** Starts a graceful departure. The peer stays online until the others have had time to find new paths. */
    public void leave(int id, boolean restarts) {
        peers[id].leave(restarts);
        forgetIfGone(id);
    }

    private void forgetIfGone(int id) {
        if (peers[id].gone()) {
            peers[id] = null;
        }
    }

    /** Stops the peer without any message. */
    public void crash(int id) {
        peers[id] = null;
    }

    /** Lets {@code seconds} pass. */
    public void run(double seconds) {
        clock.run((long) (seconds * SECOND));
    }

    /** Returns the ids of the peers that are online. */
    public int[] alive() {
        int[] ids = new int[peers.length];
        int count = 0;
        for (int id = 0; id < peers.length; id++) {
            if (peers[id] != null) {
                ids[count++] = id;
            }
        }
        return Arrays.copyOf(ids, count);
    }

    /** Returns whether every online peer reaches every other over open links. */
    boolean connected() {
        int[] alive = alive();
        int[][] links = new int[peers.length][];
        for (int id : alive) {
            links[id] = peers[id].wiring().toArray();
        }
        for (int start : alive) {
            boolean[] seen = new boolean[peers.length];
            List<Integer> reached = new ArrayList<>(List.of(start));
            seen[start] = true;
            for (int i = 0; i < reached.size(); i++) {
                for (int next : links[reached.get(i)]) {
                    if (peers[next] != null && !seen[next]) {
                        seen[next] = true;
                        reached.add(next);
                    }
                }
            }
            if (reached.size() < alive.length) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the mean true delay of the shortest paths over open links between all online peers. Unreachable pairs
     * count as 10 s.
     */
    double meanCostMicros() {
        return meanCostMicros(alive());
    }

    /** Like {@link #meanCostMicros()}, for pairs of the given peers. Their paths may pass through other peers. */
    double meanCostMicros(int[] among) {
        int[] alive = alive();
        double sum = 0;
        for (int start : among) {
            long[] distance = new long[peers.length];
            Arrays.fill(distance, 10 * SECOND);
            distance[start] = 0;
            boolean[] done = new boolean[peers.length];
            for (int round = 0; round < alive.length; round++) {
                int nearest = -1;
                for (int id : alive) {
                    if (!done[id] && (nearest < 0 || distance[id] < distance[nearest])) {
                        nearest = id;
                    }
                }
                done[nearest] = true;
                for (int next : peers[nearest].wiring().toArray()) {
                    if (peers[next] != null) {
                        distance[next] = Math.min(distance[next], distance[nearest] + delayMicros(nearest, next));
                    }
                }
            }
            for (int id : among) {
                sum += distance[id];
            }
        }
        return sum / among.length / (among.length - 1);
    }
}
