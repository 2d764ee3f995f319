package egoist.benchmarks;

import egoist.protocol.overlay.JGraphTDijkstra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Compares the speed of three implementations of a peer's search for the links that give it the shortest paths. The
 * first is Egoist's optimized search. The second is a naive search that computes paths with the graph library JGraphT.
 * The third is {@link AllPairsSwapSearch}, which combines all-pairs shortest paths with a k-medoids algorithm. All
 * three choose the same links. The first two are also timed on the algorithm of the original client, which replaces
 * at most one link in a decision.
 *
 * <p>One operation is one peer's choice of five links, in an overlay whose peers have already optimized their links.
 * Every invocation repeats the same {@value #DECISIONS} choices.
 *
 * <p>Run: {@code java -jar benchmarks/target/egoist-benchmarks.jar DefinitionBenchmark -prof egoist.benchmarks.CpuTime}
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 1, time = 3)
@Measurement(iterations = 3, time = 500, timeUnit = TimeUnit.MILLISECONDS)
public class DefinitionBenchmark extends LauncherForks {
    /** The number of decisions is small because JGraphT takes about a second for each in an overlay of 1,000 peers. */
    private static final int DECISIONS = 10;

    @Param({"50", "295", "1000"})
    int peers;

    private final WiringPolicy engine = new BestResponse();
    private final WiringPolicy definition = BestResponse.byDefinition(JGraphTDijkstra::new);
    private final WiringPolicy allPairs = new AllPairsSwapSearch();
    private final WiringPolicy oneSwap = oneSwap("fast");
    private final WiringPolicy plainOneSwap = oneSwap("plain");
    private WiringProblem[] problems = {};

    private static WiringPolicy oneSwap(String search) {
        return WiringPolicies.registry().get("best-response-one-swap").create(Map.of("search", search));
    }

    @Setup
    public void settle() {
        problems = SettledOverlays.problems("delay", peers);
    }

    private Wiring decide(WiringPolicy policy) {
        Wiring last = Wiring.EMPTY;
        for (int i = 0; i < DECISIONS; i++) {
            last = policy.choose(problems[i % problems.length]);
        }
        return last;
    }

    @Benchmark
    @OperationsPerInvocation(DECISIONS)
    public Wiring engine() {
        return decide(engine);
    }

    @Benchmark
    @OperationsPerInvocation(DECISIONS)
    public Wiring jgrapht() {
        return decide(definition);
    }

    @Benchmark
    @OperationsPerInvocation(DECISIONS)
    public Wiring allPairs() {
        return decide(allPairs);
    }

    @Benchmark
    @OperationsPerInvocation(DECISIONS)
    public Wiring oneSwapEngine() {
        return decide(oneSwap);
    }

    @Benchmark
    @OperationsPerInvocation(DECISIONS)
    public Wiring oneSwapJgrapht() {
        return decide(plainOneSwap);
    }
}
