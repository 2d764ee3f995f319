package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.metric.DelayMetric;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.random.SplitMix64;
import egoist.sim.harness.Underlay;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.Map;

/**
 * A flooding benchmark with known message counts, for comparing the speed of simulators. Every peer has k = 5 fixed
 * links, and announces them every 20 s of simulated time. A peer that receives an announcement for the first time
 * forwards it on all its links, including any link back to the sender. There is no loss, churn or processing time, so
 * every correct simulator delivers the same number of messages.
 *
 * <p>To reproduce the workload in another simulator, use the random generator SplitMix64 with the initial state 42.
 * Define {@code ni(b) = (next >>> 33) % b}, where {@code next} is the generator's next 64-bit output. Each of the n
 * peers first draws the time of its first announcement as {@code ni(20000)} ms. Then it draws k links. For each link,
 * it draws the neighbour as {@code ni(n)}, and repeats that draw while the result is the peer itself or already a
 * neighbour. It then draws the link's latency as {@code 1 + ni(200)} ms.
 *
 * <p>In the variant with microsecond resolution, few events are simultaneous. That variant adds
 * {@code 7919 * (k * i + j) % 1000} microseconds to the latency of link j of peer i, and {@code 7907 * i % 1000}
 * microseconds to the time of the peer's first announcement.
 */
public final class FloodWorkload implements Underlay, LinkCosts {
    /** Number of links per peer in the standard workload. */
    static final int DEGREE = 5;
    /** Initial state of the random generator in the standard workload. */
    static final long STATE = 42;
    /** Time between two announcements of a peer, in microseconds. */
    public static final long PERIOD_MICROS = 20_000_000;

    /** The virtual time at which the first announcement period starts in the standard workload. */
    public static final long START_MICROS = PERIOD_MICROS;

    /** The virtual time that peers need to open all their links before the first announcement period starts. */
    public static final long OPENING_MICROS = 1_000_000;

    private static final int PHASES = 20_000;
    private static final int LATENCIES = 200;

    private final int peers;
    private final Setting setting;
    final int degree;
    final long startMicros;

    /** The far end of each link: the k links of peer 0 in the order drawn, then those of peer 1, and so on. */
    final int[] neighbours;

    /** The latency of each of these links. */
    final int[] latencyMicros;

    /** The time of each peer's first announcement, relative to {@link #startMicros}. */
    final int[] phaseMicros;

    /**
     * Creates the standard workload.
     *
     * @param fine true for latencies and phases in microseconds, false for whole milliseconds
     */
    public FloodWorkload(int peers, boolean fine) {
        this(peers, DEGREE, STATE, START_MICROS, fine);
    }

    /**
     * Creates a variant of the workload.
     *
     * @param degree k, less than the number of peers
     * @param state initial state of the random generator
     * @param startMicros start of the first period, at least {@link #OPENING_MICROS}
     */
    public FloodWorkload(int peers, int degree, long state, long startMicros, boolean fine) {
        if (peers <= degree) {
            throw new RefusalException(peers + " peers cannot have " + degree + " neighbours each");
        }
        if (startMicros < OPENING_MICROS) {
            throw new RefusalException("floods cannot begin at " + startMicros + " us, before links are open");
        }
        this.peers = peers;
        this.degree = degree;
        this.startMicros = startMicros;
        this.neighbours = new int[peers * degree];
        this.latencyMicros = new int[peers * degree];
        this.phaseMicros = new int[peers];
        SplitMix64 random = new SplitMix64(state);
        for (int peer = 0; peer < peers; peer++) {
            phaseMicros[peer] = 1000 * draw(random, PHASES) + (fine ? (int) (7907L * peer % 1000) : 0);
            for (int link = peer * degree; link < (peer + 1) * degree; link++) {
                neighbours[link] = drawNeighbour(random, peer, link);
                latencyMicros[link] = 1000 * (1 + draw(random, LATENCIES)) + (fine ? (int) (7919L * link % 1000) : 0);
            }
        }
        SimulatorOptions options = SimulatorOptions.DEFAULT.withJoinOver(0);
        this.setting = new Setting(config(degree), peers, this, this, new SeedStreams(1), options);
    }

    private FloodWorkload(FloodWorkload other, boolean quick) {
        this.peers = other.peers;
        this.degree = other.degree;
        this.startMicros = other.startMicros;
        this.neighbours = other.neighbours;
        this.latencyMicros = other.latencyMicros;
        this.phaseMicros = other.phaseMicros;
        Setting made = other.setting;
        SimulatorOptions options = made.options().withQuick(quick);
        this.setting = new Setting(made.config(), peers, this, this, made.seeds(), options);
    }

    private int drawNeighbour(SplitMix64 random, int peer, int link) {
        while (true) {
            int drawn = draw(random, peers);
            boolean known = drawn == peer;
            for (int other = peer * degree; other < link; other++) {
                known |= neighbours[other] == drawn;
            }
            if (!known) {
                return drawn;
            }
        }
    }

    private static int draw(SplitMix64 random, int bound) {
        return (int) ((random.nextLong() >>> 33) % bound);
    }

    @Override
    public int peers() {
        return peers;
    }

    /** Returns the neighbours of a peer. */
    Wiring wiring(int peer) {
        return Wiring.of(Arrays.copyOfRange(neighbours, peer * degree, (peer + 1) * degree));
    }

    /** Returns the inputs for a {@link Simulator} that runs this workload. */
    public Setting setting() {
        return setting;
    }

    /** Returns a copy of this workload with the fast path turned on or off. */
    public FloodWorkload withQuick(boolean quick) {
        return new FloodWorkload(this, quick);
    }

    /** Returns a simulation of this workload in which all peers have joined and are about to open their links. */
    public Simulator beginning() {
        Simulator simulator = new Simulator(setting);
        simulator.run(1);
        for (int peer = 0; peer < peers; peer++) {
            simulator.impose(peer, wiring(peer));
        }
        return simulator;
    }

    /**
     * Returns a simulation of this workload advanced to {@link #startMicros}. All links are open and only
     * announcements follow. The benchmark counts the messages that arrive from then on.
     */
    public Simulator simulator() {
        Simulator simulator = beginning();
        simulator.run(startMicros);
        return simulator;
    }

    /**
     * Returns a network model whose delays are the workload's link latencies. Its peers have no geographic positions.
     */
    public Placement placement() {
        return new Placement() {
            @Override
            public int peers() {
                return peers;
            }

            @Override
            public int oneWayMicros(int from, int to, long atMicros) {
                return from == to ? 0 : FloodWorkload.this.oneWayMicros(from, to, atMicros);
            }
        };
    }

    /**
     * Configures peers that only announce their links and forward announcements. The announce period is deliberately
     * short: {@link #wakeMicros} postpones each timer to the peer's phase, so the first period can start at any time.
     */
    private static PeerConfig config(int degree) {
        Map<String, ?> values = Map.of(
                "announce", "periodic",
                "announce-period", "500ms",
                "flooding", "out",
                "expiry", "7d",
                "remove", "1d",
                "ping", "0s",
                "keep-alive", "0s",
                "epoch", "0s",
                "sync", false);
        Parameters protocol = new Parameters(PeerConfig.parameters(), values);
        return PeerConfig.from(protocol, degree, new KRandom(), new DelayMetric(), Preference.UNIFORM);
    }

    /**
     * Postpones a peer's announce timer to the peer's fixed offset (its phase) within the announce period, and
     * suppresses all other timers.
     */
    @Override
    public long wakeMicros(int peer, Timer timer, long dueMicros) {
        if (timer != Timer.ANNOUNCE) {
            return Long.MAX_VALUE;
        }
        long first = startMicros + phaseMicros[peer];
        long periods = (dueMicros - first + PERIOD_MICROS - 1) / PERIOD_MICROS;
        return first + Math.max(0, periods) * PERIOD_MICROS;
    }

    @Override
    public int cost(int from, int to, long atMicros) {
        return from == to ? PathAlgebra.NO_LINK : oneWayMicros(from, to, atMicros);
    }

    @Override
    public void row(int from, long atMicros, int[] costs) {
        for (int to = 0; to < peers; to++) {
            costs[to] = cost(from, to, atMicros);
        }
    }

    @Override
    public boolean steady() {
        return true;
    }

    /**
     * Returns the latency of the link between two peers, or 1 ms if they have no link. Announcements travel only over
     * links, so that default does not affect the benchmark.
     */
    @Override
    public int oneWayMicros(int from, int to, long atMicros) {
        int first = from * degree;
        for (int link = first; link < first + degree; link++) {
            if (neighbours[link] == to) {
                return latencyMicros[link];
            }
        }
        return 1000;
    }
}
