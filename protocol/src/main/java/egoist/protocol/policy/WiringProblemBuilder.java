package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.OverlayGraphView;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy.LinkUse;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jspecify.annotations.Nullable;

/**
 * Builds the input of a neighbour selection policy, a {@link WiringProblem}, from a matrix of delays. Use it to call a
 * policy from your own program or test, without the simulator. The rows and columns of the matrix are the peers
 * 0 to n - 1. This example chooses two neighbours for peer 0, given a graph of the existing links:
 *
 * <pre>{@code
 * WiringProblem problem = new WiringProblemBuilder(delaysMillis).links(graph).self(0).degree(2).build();
 * Wiring neighbours = new BestResponse().choose(problem);
 * }</pre>
 *
 * <p>Each method copies its argument, and throws an {@link IllegalArgumentException} that names the argument if it is
 * invalid. One builder can be reused to build the input for each peer in turn. It is not thread-safe.
 */
public final class WiringProblemBuilder {
    private static final int DEFAULT_DEGREE = 5;
    private static final int MAX_WEIGHT_SUM = 1 << 30;
    private static final int MICROS_PER_MILLI = 1000;
    private static final int MAX_DELAY_MILLIS = PathAlgebra.MAX_LINK_COST / MICROS_PER_MILLI;

    private final int peers;
    private final int[][] delaysMicros;
    /** Each edge in the directions that the graph gives it. */
    private Overlay oneWay;
    /** Each edge from its source to its target. */
    private Overlay opened;
    /** Each edge in both directions, as far as the matrix allows them. */
    private Overlay carrying;

    private boolean bothWays;
    private int self;
    private int degree;
    private int @Nullable [] weights;
    private int @Nullable [] candidates;
    private long seed;

    /**
     * Begins a problem without links. Its costs are the delays, rounded to whole <em>microseconds</em>.
     *
     * @param delaysMillis a square matrix with the delay from each row's peer to each column's, in milliseconds. NaN or
     *     positive infinity means that no link is possible. The diagonal is ignored
     */
    public WiringProblemBuilder(double[][] delaysMillis) {
        peers = Objects.requireNonNull(delaysMillis, "delaysMillis").length;
        if (peers < 2) {
            throw new IllegalArgumentException(
                    "delaysMillis needs rows of delays in milliseconds for at least 2 peers, but has " + peers);
        }
        delaysMicros = new int[peers][];
        for (int from = 0; from < peers; from++) {
            delaysMicros[from] = micros(from, delaysMillis[from], peers);
        }
        opened = new Overlay(peers, 1);
        oneWay = opened;
        carrying = opened;
        degree = Math.min(DEFAULT_DEGREE, peers - 1);
    }

    private static int[] micros(int from, double @Nullable [] row, int peers) {
        if (row == null || row.length != peers) {
            throw new IllegalArgumentException("delaysMillis[" + from + "] needs " + peers
                    + " delays in milliseconds, one for each peer, but has " + (row == null ? 0 : row.length));
        }
        int[] micros = new int[peers];
        for (int to = 0; to < peers; to++) {
            if (to == from || Double.isNaN(row[to]) || row[to] == Double.POSITIVE_INFINITY) {
                micros[to] = PathAlgebra.NO_LINK;
            } else if (row[to] < 0 || row[to] > MAX_DELAY_MILLIS) {
                throw new IllegalArgumentException("delaysMillis[" + from + "][" + to + "] is " + row[to]
                        + "; give 0 to " + MAX_DELAY_MILLIS + " milliseconds, or NaN if no link is possible");
            } else {
                micros[to] = (int) Math.round(row[to] * MICROS_PER_MILLI);
            }
        }
        return micros;
    }

    /** Sets the deciding peer; 0 by default. */
    public WiringProblemBuilder self(int peer) {
        requirePeer("self", peer);
        self = peer;
        return this;
    }

    /**
     * Sets the number of links that the deciding peer opens; by default 5, or n - 1 if that is less. With one-way links, this
     * is the k of a scenario or a node. A two-way link counts twice there, so it is k / 2; see
     * {@link WiringPolicy#degree(int, int, int)}.
     */
    public WiringProblemBuilder degree(int links) {
        if (links < 1 || links >= peers) {
            throw new IllegalArgumentException("degree is " + links + "; give 1 to " + (peers - 1) + " links");
        }
        degree = links;
        return this;
    }

    /** Sets the present links like {@link #links(Graph)}. The matrix gives their delays, not the overlay's costs. */
    public WiringProblemBuilder links(Overlay links) {
        return links(new OverlayGraphView(Objects.requireNonNull(links, "links")));
    }

    /**
     * Sets the present links of all peers. Those of the deciding peer are its {@linkplain WiringProblem#current current
     * wiring}. The matrix gives their delays, not the graph's weights.
     *
     * @param links a graph whose vertices are some or all of the peers. An undirected edge is a link in each direction,
     *     and parallel edges count once. See {@link #bothWays} for two-way links
     */
    public WiringProblemBuilder links(Graph<Integer, ?> links) {
        Objects.requireNonNull(links, "links").vertexSet().forEach(peer -> requirePeer("links", peer));
        Overlay present = Overlay.sorted(peers, 1);
        for (int from : links.vertexSet()) {
            for (int to : Graphs.successorListOf(links, from)) {
                if (from == to) {
                    throw new IllegalArgumentException("links has a link from peer " + from + " to itself");
                }
                if (delaysMicros[from][to] == PathAlgebra.NO_LINK) {
                    throw new IllegalArgumentException("links has a link from peer " + from + " to " + to
                            + ", so delaysMillis[" + from + "][" + to + "] needs a delay in milliseconds");
                }
                add(present, from, to);
            }
        }
        oneWay = present;
        readBothWays(links);
        return this;
    }

    private <E> void readBothWays(Graph<Integer, E> links) {
        opened = Overlay.sorted(peers, 1);
        links.edgeSet().forEach(edge -> add(opened, links.getEdgeSource(edge), links.getEdgeTarget(edge)));
        // Some policies draw links by their index, so a peer's own links come first, as in a game.
        carrying = new Overlay(peers, 1);
        for (int peer = 0; peer < peers; peer++) {
            for (int partner : targets(opened, peer)) {
                add(carrying, peer, partner);
            }
        }
        for (int peer = 0; peer < peers; peer++) {
            for (int partner : targets(opened, peer)) {
                add(carrying, partner, peer);
            }
        }
    }

    private void add(Overlay links, int from, int to) {
        if (delaysMicros[from][to] != PathAlgebra.NO_LINK && links.cost(from, to) == PathAlgebra.NO_LINK) {
            links.add(from, to, delaysMicros[from][to]);
        }
    }

    /**
     * Makes the {@linkplain #links(Graph) links} carry traffic in both directions, unless the matrix has no delay for the way
     * back. The source of each edge is the peer that opened the link, and only that peer may replace it. In an undirected
     * graph, the source is the first argument of {@code addEdge}, and each edge needs both delays.
     *
     * <p>If two peers have each opened a link to the other, neither sees an in-link, as in a game or on a node. Otherwise
     * both could drop their links at once.
     *
     * <p>Built-in two-way policies read the links in this way even without this call. Your own policy needs it.
     */
    public WiringProblemBuilder bothWays() {
        bothWays = true;
        return this;
    }

    /** Sets how much the path to each peer counts, as numbers from 0 that sum to at most 2^30; by default all are 1. */
    public WiringProblemBuilder weights(int... byPeer) {
        if (Objects.requireNonNull(byPeer, "weights").length != peers) {
            throw new IllegalArgumentException(
                    "weights needs " + peers + " numbers, one for each peer, but has " + byPeer.length);
        }
        var range = Arrays.stream(byPeer).summaryStatistics();
        if (range.getMin() < 0 || range.getSum() > MAX_WEIGHT_SUM) {
            throw new IllegalArgumentException("weights must be at least 0 and sum to at most " + MAX_WEIGHT_SUM
                    + ", but the least is " + range.getMin() + " and the sum is " + range.getSum());
        }
        weights = byPeer.clone();
        return this;
    }

    /** Sets the peers to which the deciding peer may link, in any order; by default all. */
    public WiringProblemBuilder candidates(int... ids) {
        Arrays.stream(Objects.requireNonNull(ids, "candidates")).forEach(peer -> requirePeer("candidates", peer));
        candidates = SortedIds.union(ids);
        return this;
    }

    /** Sets the seed of the policy's random numbers; 0 by default. Each deciding peer derives its own seed from it. */
    public WiringProblemBuilder seed(long value) {
        seed = value;
        return this;
    }

    /** Returns the problem, which later calls of this builder do not change. */
    public WiringProblem build() {
        int[] members = IntStream.range(0, peers).toArray();
        Wiring current = Wiring.of(targets(oneWay, self));
        Surroundings others = new TwoWayReading(
                Surroundings.of(oneWay.copy(), delaysMicros[self].clone(), members)
                        .withCandidates(candidates),
                carrying.copy(),
                current,
                Wiring.of(targets(opened, self)));
        long ownSeed = new SplitMix64(seed * peers + self).nextLong();
        WiringProblem problem = new WiringProblem(
                new Chooser(self, degree, PathAlgebra.ADDITIVE, weights), others, current, ownSeed, Memory.NONE);
        return problem.forLinks(bothWays ? LinkUse.BOTH_WAYS : LinkUse.ONE_WAY);
    }

    private static int[] targets(Overlay links, int peer) {
        return Arrays.copyOfRange(links.targets(), links.first(peer), links.first(peer) + links.degree(peer));
    }

    private void requirePeer(String argument, int peer) {
        if (peer < 0 || peer >= peers) {
            throw new IllegalArgumentException(argument + " names peer " + peer
                    + ", but the rows of delaysMillis are the peers 0 to " + (peers - 1));
        }
    }
}
