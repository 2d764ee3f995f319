package egoist.benchmarks;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.landmark.Workers;
import egoist.protocol.policy.bounded.BoundedBestResponse;
import egoist.protocol.policy.bounded.BoundedSearch;
import egoist.protocol.policy.bounded.SearchContext;
import egoist.protocol.policy.bounded.TableSearchContext;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the two steps of the policy {@code bounded-best-response}, in which a peer chooses links that shorten its
 * distances to a few reference peers. The method {@code decision} times one peer's choice of links. The method
 * {@code round} times one round of the distance-vector computation, in which all peers update those distances from
 * their neighbours.
 *
 * <p>Both methods run on one thread, with four directed links per peer and the policy's default parameters. Every peer
 * has chosen its links five times before the measurement.
 *
 * <p>Run: {@code java -jar benchmarks/target/egoist-benchmarks.jar BoundedBenchmark -prof egoist.benchmarks.CpuTime}.
 * Add {@code -jvmArgsAppend -XX:-UseSuperWord} to see a decision without SIMD instructions.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@SuppressWarnings("NullAway.Init") // JMH calls the setup method before any benchmark.
public class BoundedBenchmark extends LauncherForks {
    private static final int OPENED = 2;
    private static final int EPOCHS = 5;
    private static final int MEAN_DELAY_MICROS = 27_000;
    private static final BoundedBestResponse RULE = new BoundedBestResponse(64, 40, 7, 0.003, 0);

    @Param({"1000", "10000", "100000"})
    int peers;

    private LinkTable links;
    private LandmarkVectors vectors;
    private SearchContext network;
    private BoundedSearch search;
    private int[] landmarks;
    private long turn;
    private boolean converged = true;

    @Setup
    public void play() {
        PlaneNetwork plane = new PlaneNetwork(peers);
        links = new LinkTable(peers, RULE.limit());
        vectors = new LandmarkVectors(peers, Math.min(peers, RULE.landmarks()));
        landmarks = LandmarkVectors.elect(vectors.landmarks(), peers, peer -> peer, 0);
        search = new BoundedSearch(RULE, vectors.words(), OPENED);
        network = new TableSearchContext(links, vectors) {
            @Override
            public int randomPeer(int bits) {
                return below(peers, bits);
            }

            @Override
            public int ping(int self, int other) {
                return plane.cost(self, other, 0);
            }

            @Override
            public boolean hasRoom(int peer) {
                return links(peer) < RULE.limit();
            }
        };
        for (int epoch = 0; epoch <= EPOCHS; epoch++) {
            vectors.spread(links, landmarks, MEAN_DELAY_MICROS, Workers.ONE);
            vectors.rank(links, landmarks[0], Workers.ONE);
            for (int peer = 0; epoch < EPOCHS && peer < peers; peer++) {
                BoundedSearch.Change change = decision();
                if (change != null) {
                    links.replace(peer, change.closed(), change.opened(), change.length());
                }
            }
        }
    }

    /** Each operation is the decision of the next peer. The links stay as they are. */
    @Benchmark
    public BoundedSearch.@Nullable Change decision() {
        long seed = turn++;
        return search.decide(network, (int) (seed % peers), OPENED, seed);
    }

    /** Each operation is the next round. After the last one the vectors start again, so the result is a mean round. */
    @Benchmark
    public boolean round() {
        if (converged) {
            vectors.start(landmarks, MEAN_DELAY_MICROS, Workers.ONE);
        }
        converged = !vectors.round(links, Workers.ONE);
        return converged;
    }
}
