package egoist.sim.changes;

import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.jspecify.annotations.Nullable;

/** A seeded network with hubs, and the plain definition of its best change. It uses none of the code under test. */
public final class PlainChanges {
    public static final long PENALTY = 10_000_000;

    /** The mean cost over all peers, with bandwidths negated, and the ordered pairs without a path. */
    public record Score(long missing, double cost) {
        boolean beats(Score other) {
            return missing != other.missing ? missing < other.missing : cost < other.cost - 1e-7;
        }
    }

    /** The cost of each possible link; negative if it is unknown. */
    public final int[][] costs;

    public final boolean[][] linked;
    final int peers;
    final boolean bothWays;
    PathAlgebra algebra = PathAlgebra.ADDITIVE;
    int @Nullable [] @Nullable [] weights;
    int mostLinks = Integer.MAX_VALUE;
    int mostInLinks = Integer.MAX_VALUE;

    /** The peers with a lower id accept no links. */
    int refusing;

    /** Peers link to earlier ones of their island, preferably to those with many links. */
    public PlainChanges(int peers, boolean bothWays, int islands, double unknown, long seed) {
        this.peers = peers;
        this.bothWays = bothWays;
        this.costs = new int[peers][peers];
        this.linked = new boolean[peers][peers];
        Random random = new Random(seed);
        double[] x = random.doubles(peers).toArray();
        double[] y = random.doubles(peers).toArray();
        int[][] ends = IntStream.range(0, islands).mapToObj(i -> new int[] {i}).toArray(int[][]::new);
        for (int peer = islands; peer < peers; peer++) {
            int[] own = ends[peer % islands];
            int earlier = own.length;
            for (int link = random.nextInt(3); link >= 0; link--) {
                int other = own[random.nextInt(earlier)];
                linked[peer][other] = true;
                linked[other][peer] |= bothWays || random.nextInt(3) > 0;
                own = IntStream.concat(Arrays.stream(own), IntStream.of(peer, other))
                        .toArray();
            }
            ends[peer % islands] = own;
        }
        for (int from = 0; from < peers; from++) {
            for (int to = 0; to < peers; to++) {
                boolean known = from != to && (linked[from][to] || random.nextDouble() >= unknown);
                double distance = Math.hypot(x[from] - x[to], y[from] - y[to]);
                costs[from][to] = known ? (int) (2000 + 100_000 * distance) + random.nextInt(3000) : -1;
            }
        }
    }

    /** Returns the cost of every path by JGraphT's Dijkstra; infinite if there is none. */
    public double[][] dijkstra() {
        Graph<Integer, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        IntStream.range(0, peers).forEach(graph::addVertex);
        for (int from = 0; from < peers; from++) {
            for (int to = 0; to < peers; to++) {
                if (linked[from][to]) {
                    graph.setEdgeWeight(graph.addEdge(from, to), costs[from][to]);
                }
            }
        }
        return IntStream.range(0, peers)
                .mapToObj(new DijkstraShortestPath<>(graph)::getPaths)
                .map(paths ->
                        IntStream.range(0, peers).mapToDouble(paths::getWeight).toArray())
                .toArray(double[][]::new);
    }

    /** Floyd and Warshall's algorithm, which also finds widest paths. */
    double[][] paths() {
        double[][] paths = new double[peers][peers];
        for (int from = 0; from < peers; from++) {
            for (int to = 0; to < peers; to++) {
                paths[from][to] = linked[from][to] ? length(from, to) : Double.POSITIVE_INFINITY;
            }
            paths[from][from] = algebra == PathAlgebra.ADDITIVE ? 0 : Double.NEGATIVE_INFINITY;
        }
        for (int via = 0; via < peers; via++) {
            for (double[] row : paths) {
                for (int to = 0; to < peers; to++) {
                    row[to] = Math.min(row[to], joined(row[via], paths[via][to]));
                }
            }
        }
        return paths;
    }

    private double length(int from, int to) {
        return algebra == PathAlgebra.ADDITIVE ? costs[from][to] : -costs[from][to];
    }

    private double joined(double first, double second) {
        return algebra == PathAlgebra.ADDITIVE ? first + second : Math.max(first, second);
    }

    private double[][] with(double[][] paths, int start, int end) {
        double[][] shorter = new double[peers][peers];
        for (int from = 0; from < peers; from++) {
            double toEnd = joined(paths[from][start], length(start, end));
            for (int to = 0; to < peers; to++) {
                shorter[from][to] = Math.min(paths[from][to], joined(toEnd, paths[end][to]));
            }
        }
        return shorter;
    }

    public Score score(double[][] paths) {
        long missing = 0;
        double sum = 0;
        for (int from = 0; from < peers; from++) {
            double own = 0;
            double weight = 0;
            for (int to = 0; to < peers; to++) {
                if (to != from) {
                    boolean none = paths[from][to] == Double.POSITIVE_INFINITY;
                    int[] row = weights == null ? null : weights[from];
                    int preference = row == null ? 1 : row[to];
                    missing += none ? 1 : 0;
                    own += preference * (!none ? paths[from][to] : algebra == PathAlgebra.ADDITIVE ? PENALTY : 0);
                    weight += preference;
                }
            }
            sum += own / weight;
        }
        return new Score(missing, sum / peers);
    }

    static boolean disconnects(double[][] before, double[][] after) {
        return IntStream.range(0, before.length)
                .anyMatch(from -> IntStream.range(0, before.length)
                        .anyMatch(to ->
                                after[from][to] == Double.POSITIVE_INFINITY && before[from][to] < after[from][to]));
    }

    /** Sets a link, in both directions if links are two-way. Does nothing if {@code other} is negative. */
    void set(int peer, int other, boolean exists) {
        if (other >= 0) {
            linked[peer][other] = exists;
            linked[other][peer] = bothWays ? exists : linked[other][peer];
        }
    }

    private long partners(int peer) {
        return IntStream.range(0, peers)
                .filter(other -> linked[peer][other] || linked[other][peer])
                .count();
    }

    /** Returns whether a change is possible, and takes no peer beyond a limit or further beyond it. */
    boolean allows(int peer, int added, int removed) {
        if (linked[peer][added]
                || costs[peer][added] < 0
                || (bothWays ? costs[added][peer] < 0 || Math.max(peer, added) < refusing : added < refusing)) {
            return false;
        }
        long own = partners(peer);
        long others = partners(added);
        set(peer, removed, false);
        set(peer, added, true);
        boolean fits = partners(peer) <= Math.max(own, mostLinks)
                && partners(added) <= Math.max(others, mostLinks)
                && (bothWays || Arrays.stream(linked).filter(row -> row[added]).count() <= mostInLinks);
        set(peer, added, false);
        set(peer, removed, true);
        return fits;
    }

    /** Tries every change, and returns the best as its peer and the added and removed neighbours; empty if none gains. */
    int[] bestChange(boolean moves) {
        double[][] before = paths();
        Score least = score(before);
        int[] best = {};
        for (int peer = 0; peer < peers; peer++) {
            boolean[] own = linked[peer];
            for (int removed :
                    moves ? IntStream.range(0, peers).filter(i -> own[i]).toArray() : new int[] {-1}) {
                set(peer, removed, false);
                double[][] rest = moves ? paths() : before;
                set(peer, removed, true);
                for (int added = moves || !bothWays ? 0 : peer; added < peers; added++) {
                    if (allows(peer, added, removed)) {
                        double[][] after = with(rest, peer, added);
                        after = bothWays ? with(after, added, peer) : after;
                        Score score = score(after);
                        if (score.beats(least) && !disconnects(before, after)) {
                            least = score;
                            best = new int[] {peer, added, removed};
                        }
                    }
                }
            }
        }
        return best;
    }

    void apply(int peer, int added, int removed) {
        set(peer, removed, false);
        set(peer, added, true);
    }
}
