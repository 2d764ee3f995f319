package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Keeps a sample of the path costs that are computed while a large overlay is measured. Statistics such as quantiles of
 * the path cost can then be derived without repeating the shortest-path searches. From each search, the class keeps
 * only the cost to every n-th peer, where n is chosen to bound the sample's size.
 */
public final class PathSample implements SampledCosts.Paths {
    private static final int MAX_PATHS = 250_000;

    private final CostTable direct;
    private final long atMicros;
    private final int[] members;
    private final int step;
    private final LongStream.Builder all = LongStream.builder();
    private final DoubleStream.Builder stretches = DoubleStream.builder();
    private final DoubleStream.Builder worst = DoubleStream.builder();
    private int added;

    /**
     * The statistics of a finished sample.
     *
     * @param quantiles as from {@link PathQuantiles#of}
     */
    public record Figures(OverlayShape shape, long[] quantiles) {}

    /** Creates an empty sample for the paths of {@code sources} sources. */
    public PathSample(CostTable direct, long atMicros, int sources) {
        this(direct, atMicros, sources, IntStream.range(0, direct.peers()).toArray());
    }

    /** Creates an empty sample whose targets are the given peers. */
    public PathSample(CostTable direct, long atMicros, int sources, int[] members) {
        this.members = members;
        this.direct = direct;
        this.atMicros = atMicros;
        this.step = (int) (((long) sources * members.length - 1) / MAX_PATHS + 1);
    }

    @Override
    public void from(int source, long[] costs) {
        PathAlgebra algebra = direct.algebra();
        long longest = algebra.unreachable();
        for (int target : members) {
            boolean counts = target != source && costs[target] != algebra.unreachable();
            if (counts && (longest == algebra.unreachable() || algebra.better(longest, costs[target]))) {
                longest = costs[target];
            }
        }
        if (longest != algebra.unreachable()) {
            worst.add((double) longest);
        }
        for (int rank = added++ % step; rank < members.length; rank += step) {
            int target = members[rank];
            if (target != source) {
                all.add(costs[target]);
                int link = direct.cost(source, target, atMicros);
                if (link > 0 && costs[target] != algebra.unreachable()) {
                    stretches.add((double) costs[target] / link);
                }
            }
        }
    }

    /** Returns the number of sources whose paths have been added. */
    public int sources() {
        return added;
    }

    /** Computes the statistics of the overlay whose paths were added. No paths can be added afterwards. */
    public Figures finish(Overlay overlay, int[] members) {
        long[] paths = all.build().toArray();
        Arrays.sort(paths);
        double[] reached = Arrays.stream(paths)
                .filter(cost -> cost != direct.algebra().unreachable())
                .asDoubleStream()
                .toArray();
        OverlayShape.Paths sample = new OverlayShape.Paths(
                reached, stretches.build().toArray(), worst.build().toArray());
        return new Figures(
                OverlayShape.of(overlay, members, direct.algebra(), sample),
                paths.length == 0 ? paths : PathQuantiles.ofSorted(paths));
    }
}
