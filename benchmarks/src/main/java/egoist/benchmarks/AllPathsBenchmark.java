package egoist.benchmarks;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.overlay.internal.MultiSourcePaths;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/**
 * Computes the shortest paths between all peers of the default network, in batches and with one search for each source.
 * The links are random, or those of bounded best response.
 *
 * <p>Run: {@code java -jar benchmarks/target/egoist-benchmarks.jar AllPathsBenchmark -prof egoist.benchmarks.CpuTime}
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 4, time = 1)
@Fork(1)
public class AllPathsBenchmark {
    @Param({"300", "3000"})
    int peers;

    @Param({"bounded", "random"})
    String links = "";

    private Overlay overlay = new Overlay(0, 1);

    @Setup
    public void play() {
        overlay = new GameOverlay(peers, "both-ways", links).problems(1)[0].overlay();
    }

    @Benchmark
    public void batches(Blackhole sink) {
        int[] all = IntStream.range(0, peers).toArray();
        MultiSourcePaths.search(
                overlay, PathAlgebra.ADDITIVE, all, ShortestPaths.NOBODY, (index, costs) -> sink.consume(costs));
    }

    @Benchmark
    public void oneByOne(Blackhole sink) {
        ShortestPaths search = new PrimitiveDijkstra();
        long[] costs = new long[peers];
        for (int source = 0; source < peers; source++) {
            search.from(overlay, PathAlgebra.ADDITIVE, source, ShortestPaths.NOBODY, costs);
            sink.consume(costs);
        }
    }
}
