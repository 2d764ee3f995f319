package egoist.benchmarks;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringCost;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.CostTable;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A synthetic overlay for benchmarks in which peers choose their links. It holds the cost of every possible link and
 * each peer's current links, and {@link #turn} lets one peer choose again.
 *
 * <p>If the cost is delay, the peers are random points in a square. A link's delay is then the distance plus the access
 * delays of both peers, with lognormal noise for each direction. The delays can also come from the simulator's
 * geographic model. If the cost is bandwidth, a link has the smaller of the sender's uplink and the receiver's
 * downlink, also with noise for each direction.
 */
public final class Overlays {
    private final PathAlgebra algebra;
    private final int[][] costs;
    private final int degree;
    private final int[] members;
    private final Overlay overlay;
    private final Wiring[] wirings;

    private Overlays(PathAlgebra algebra, int[][] costs, int degree) {
        this.algebra = algebra;
        this.costs = costs;
        this.degree = degree;
        this.members = IntStream.range(0, costs.length).toArray();
        this.overlay = new Overlay(costs.length, degree);
        this.wirings = new Wiring[costs.length];
    }

    /**
     * Creates an overlay with random links for the metric {@code delay} or {@code bandwidth}, or for {@code geographic}, the
     * delays of the simulator's default network.
     */
    public static Overlays of(String metric, int peers, int degree, long seed) {
        return switch (metric) {
            case "delay" -> delay(peers, degree, seed);
            case "bandwidth" -> bandwidth(peers, degree, seed);
            case "geographic" -> geographic(peers, degree, seed);
            default -> throw new IllegalArgumentException("no such metric: " + metric);
        };
    }

    private static Overlays geographic(int peers, int degree, long seed) {
        CostTable network = GameOverlay.geographic(peers, seed);
        int[][] delays = new int[peers][];
        Arrays.setAll(delays, peer -> network.row(peer, 0, new int[peers]));
        return new Overlays(PathAlgebra.ADDITIVE, delays, degree).wireAtRandom(seed);
    }

    /** Creates an overlay with random links between peers that lie in a square whose side is a delay of 100 ms. */
    public static Overlays delay(int peers, int degree, long seed) {
        return new Overlays(PathAlgebra.ADDITIVE, delays(peers, 0.2, seed), degree).wireAtRandom(seed);
    }

    /**
     * Creates an overlay with random links between peers that have uplinks of 10 to 1000 Mbit/s and faster downlinks.
     */
    public static Overlays bandwidth(int peers, int degree, long seed) {
        return new Overlays(PathAlgebra.BOTTLENECK, bandwidths(peers, seed), degree).wireAtRandom(seed);
    }

    /**
     * Generates link delays in microseconds. {@code sigma} is the standard deviation of the logarithm of the noise.
     */
    static int[][] delays(int peers, double sigma, long seed) {
        SplitMix64 random = new SplitMix64(seed);
        double[] x = random.doubles(peers).toArray();
        double[] y = random.doubles(peers).toArray();
        double[] accessMillis = random.doubles(peers, 0.5, 5).toArray();
        int[][] delays = new int[peers][peers];
        for (int from = 0; from < peers; from++) {
            for (int to = 0; to < peers; to++) {
                double millis = accessMillis[from]
                        + accessMillis[to]
                        + 100 * StrictMath.hypot(x[from] - x[to], y[from] - y[to]);
                delays[from][to] = from == to
                        ? PathAlgebra.NO_LINK
                        : (int) Math.round(1000 * millis * StrictMath.exp(sigma * gaussian(random)));
            }
        }
        return delays;
    }

    private static int[][] bandwidths(int peers, long seed) {
        SplitMix64 random = new SplitMix64(seed);
        double[] up =
                random.doubles(peers).map(u -> 10_000 * StrictMath.pow(100, u)).toArray();
        double[] down =
                Arrays.stream(up).map(kbit -> kbit * random.nextDouble(1, 10)).toArray();
        int[][] bandwidths = new int[peers][peers];
        for (int from = 0; from < peers; from++) {
            for (int to = 0; to < peers; to++) {
                double kbit = Math.min(up[from], down[to]) * StrictMath.exp(-0.3 * Math.abs(gaussian(random)));
                bandwidths[from][to] = from == to ? PathAlgebra.NO_LINK : (int) Math.round(kbit);
            }
        }
        return bandwidths;
    }

    /** Draws a standard normal number by the Box-Muller method. */
    private static double gaussian(SplitMix64 random) {
        double radius = StrictMath.sqrt(-2 * StrictMath.log(1 - random.nextDouble()));
        return radius * StrictMath.cos(2 * Math.PI * random.nextDouble());
    }

    private Overlays wireAtRandom(long seed) {
        SplitMix64 random = new SplitMix64(~seed);
        for (int peer : members) {
            int[] neighbours = new int[degree];
            for (int i = 0; i < degree; ) {
                int drawn = random.nextInt(members.length);
                if (drawn != peer && Arrays.stream(neighbours, 0, i).noneMatch(other -> other == drawn)) {
                    neighbours[i++] = drawn;
                }
            }
            install(peer, Wiring.of(neighbours));
        }
        return this;
    }

    /** Removes all links of all peers and returns this object. */
    public Overlays unwired() {
        for (int peer : members) {
            install(peer, Wiring.EMPTY);
        }
        return this;
    }

    /**
     * Adds the peers in the order of their ids. Each peer chooses its best links to the peers that are already
     * present.
     */
    public Overlays join(WiringPolicy policy) {
        PathSums paths = new PathSums(members.length);
        for (int peer : members) {
            int[] present = Arrays.copyOf(members, peer + 1);
            install(peer, PolicyHooks.chooseFirst(policy, problem(peer, present), paths));
            paths.add(overlay, peer);
        }
        return this;
    }

    /** Runs the given number of epochs, in each of which every peer chooses its links once. Returns this object. */
    public Overlays settle(WiringPolicy policy, int epochs) {
        for (int epoch = 0; epoch < epochs; epoch++) {
            for (int peer : members) {
                turn(policy, peer);
            }
        }
        return this;
    }

    /**
     * Like {@link #settle}, but each decision considers only the current neighbours and a number of random candidates.
     */
    public Overlays settleAmong(WiringPolicy policy, int candidates, int epochs) {
        SplitMix64 random = new SplitMix64(candidates);
        for (int turn = 0; turn < epochs * members.length; turn++) {
            int peer = turn % members.length;
            int[] sample = IntStream.concat(
                            random.ints(candidates, 0, members.length), Arrays.stream(wirings[peer].toArray()))
                    .filter(other -> other != peer)
                    .sorted()
                    .distinct()
                    .toArray();
            install(peer, policy.choose(problem(peer).withCandidates(sample)));
        }
        return this;
    }

    /** Lets one peer rewire. Returns true if its links changed. */
    public boolean turn(WiringPolicy policy, int peer) {
        Wiring before = wirings[peer];
        Wiring chosen = policy.choose(problem(peer));
        install(peer, chosen);
        return !chosen.equals(before);
    }

    /** Returns the input from which {@code peer} would choose its links in the current overlay. */
    public WiringProblem problem(int peer) {
        return problem(peer, members);
    }

    private WiringProblem problem(int peer, int[] present) {
        return new WiringProblem(
                new Chooser(peer, degree, algebra),
                Surroundings.of(overlay, costs[peer], present),
                wirings[peer],
                peer,
                Memory.NONE);
    }

    /** Returns an independent copy of this overlay and its peers' links. */
    public Overlays copy() {
        Overlays copy = new Overlays(algebra, costs, degree);
        for (int peer : members) {
            copy.install(peer, wirings[peer]);
        }
        return copy;
    }

    /** Number of peers. */
    public int peers() {
        return members.length;
    }

    /** Returns the current overlay, not a copy. */
    public Overlay overlay() {
        return overlay;
    }

    /** Returns the number of links of each peer. */
    public int degree() {
        return degree;
    }

    /** Returns the current links of {@code peer}. */
    public Wiring wiring(int peer) {
        return wirings[peer];
    }

    /** Replaces the wiring of a peer. */
    public void install(int peer, Wiring wiring) {
        wirings[peer] = wiring;
        overlay.clear(peer);
        for (int i = 0; i < wiring.size(); i++) {
            overlay.add(peer, wiring.neighbour(i), costs[peer][wiring.neighbour(i)]);
        }
    }

    /** Returns the sum of all peers' path costs, in microseconds or kbit/s. */
    public long cost() {
        long sum = 0;
        for (int peer : members) {
            sum += WiringCost.of(problem(peer), wirings[peer]).sum();
        }
        return sum;
    }

    /** A hash of all wirings. */
    public int hash() {
        return Arrays.hashCode(wirings);
    }
}
