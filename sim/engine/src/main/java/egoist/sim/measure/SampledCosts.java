package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.overlay.SweepingPaths;
import egoist.protocol.policy.WiringPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the mean path costs ({@link OverlayCosts}) of a large overlay by searching for the best paths from only a
 * sample of the peers. The searches run on several threads. Their results are added in a fixed order, so the estimate
 * does not depend on the number of threads.
 */
public final class SampledCosts {
    private final int[] members;
    private final PathAlgebra algebra;
    private final int @Nullable [] @Nullable [] weights;
    private final long penalty;
    private final IntSupplier threads;
    private final BooleanSupplier stopped;
    private final List<long[]> lengths = new ArrayList<>();

    /**
     * Writes or reads the costs of the paths from one source.
     */
    public interface Paths {
        /** @param costs the cost of the path to each peer */
        void from(int source, long[] costs);
    }

    /**
     * Prepares to measure overlays.
     *
     * @param members the ids of the peers present, ascending
     * @param weights for each peer its row of preference weights, or null for uniform preferences
     * @param stopped polled between searches
     */
    public SampledCosts(
            int[] members,
            PathAlgebra algebra,
            int @Nullable [] @Nullable [] weights,
            long penalty,
            IntSupplier threads,
            BooleanSupplier stopped) {
        this.members = members;
        this.algebra = algebra;
        this.weights = weights;
        this.penalty = penalty;
        this.threads = threads;
        this.stopped = stopped;
    }

    /** Returns a search for the paths that {@link OverlayCosts#of} measures, for use on one thread. */
    public static Paths shortest(Overlay overlay, PathAlgebra algebra, int mostRelays) {
        boolean sweeps = mostRelays == WiringPolicy.ANY_RELAYS && overlay.peers() >= SweepingPaths.MIN_PEERS;
        ShortestPaths search = sweeps ? new SweepingPaths() : ShortestPaths.over(mostRelays);
        return (source, costs) -> search.from(overlay, algebra, source, ShortestPaths.NOBODY, costs);
    }

    /** Returns a search for the paths that {@link OverlayCosts#routed} measures, for use on one thread. */
    public static Paths routed(Overlay believed, Overlay truth, PathAlgebra algebra, BitSet silent) {
        Overlay view = believed.copy();
        RoutedPaths search = new RoutedPaths();
        return (source, costs) -> {
            OverlayCosts.copyLinks(truth, view, source);
            search.from(view, truth, algebra, source, silent, costs);
            OverlayCosts.copyLinks(believed, view, source);
        };
    }

    /**
     * Measures an overlay; returns null if stopped.
     *
     * @param searches creates the search of each thread
     * @param reader receives the paths of each source, in order and on the calling thread
     */
    public @Nullable OverlayCosts of(Overlay overlay, Supplier<Paths> searches, int[] sources, Paths reader) {
        OverlayCosts.Tally tally = new OverlayCosts.Tally(members, algebra, penalty);
        List<Paths> workers = new ArrayList<>();
        for (int done = 0; done < sources.length; ) {
            if (stopped.getAsBoolean()) {
                return null;
            }
            int batch = Math.min(threads.getAsInt(), sources.length - done);
            while (workers.size() < batch) {
                workers.add(searches.get());
            }
            while (lengths.size() < batch) {
                lengths.add(new long[overlay.peers()]);
            }
            int first = done;
            IntStream.range(0, batch).parallel().forEach(i -> workers.get(i).from(sources[first + i], lengths.get(i)));
            for (int i = 0; i < batch; i++, done++) {
                int source = sources[done];
                long[] costs = lengths.get(i);
                tally.add(tally.sums(
                        Arrays.binarySearch(members, source), weights == null ? null : weights[source], costs));
                reader.from(source, costs);
            }
        }
        return tally.result(overlay);
    }
}
