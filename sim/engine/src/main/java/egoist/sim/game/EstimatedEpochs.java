package egoist.sim.game;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.SampledCosts;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Saves time in measuring an overlay's path costs in the simulator's mode {@code game} ({@link WiringGame}). In that
 * mode, peers take turns to choose their links, and the overlay is measured after each round (<em>epoch</em>). This
 * class measures the final rounds exactly, because they give the reported result. For earlier rounds, it estimates the
 * costs from a sample of 100 peers. When an exactly measured round follows estimated ones, this class rescales those
 * estimates, so that the time series has no jump.
 */
final class EstimatedEpochs {
    private static final int SAMPLED_PEERS = 100;

    private final CostTable network;
    private final SampledCosts measure;
    private final int[] sources;
    private final int[] targets;
    private final double[] unknown;

    /** The index of the epoch from which all are measured exactly. */
    private final int exactFrom;

    /** The index of the first epoch after the last exact one. */
    private int unscaledFrom;

    /**
     * Chooses the sample. The second half of the epochs must be measured precisely enough to show whether costs are
     * still changing. An estimate from the paths that start at the sampled peers is too rough for that, because it
     * jumps whenever one of those peers changes its own links.
     *
     * <p>{@link #estimate} cancels this effect by combining the paths that start at one half of the sample with the
     * paths that end at the other half. That takes a search along reversed links, which is valid only if
     * {@code reversible} is true. Otherwise the second half of the epochs is measured exactly.
     *
     * @param reversible whether all pairs weigh the same, and take their best paths with any number of relays
     */
    EstimatedEpochs(GameConfig config, CostTable network, SampledCosts measure, boolean reversible) {
        this.network = network;
        this.measure = measure;
        int[] sample = network.sources(SAMPLED_PEERS).ids();
        this.sources = reversible ? everyOther(sample, 0) : sample;
        this.targets = reversible ? everyOther(sample, 1) : new int[0];
        this.unknown = new double[network.peers()];
        Arrays.fill(unknown, Double.NaN);
        int reportedFrom = config.epochs() - config.measureEpochs();
        this.exactFrom = reversible ? reportedFrom : Math.min(reportedFrom, config.epochs() / 2 - 1);
    }

    private static int[] everyOther(int[] peers, int first) {
        return IntStream.iterate(first, i -> i < peers.length, i -> i + 2)
                .map(i -> peers[i])
                .toArray();
    }

    /**
     * Measures an epoch; returns null if the game was stopped.
     *
     * @param earlier the samples of the earlier epochs, whose estimates this method rescales in an exact epoch
     * @param same whether the overlay is the same as in the previous epoch
     * @param endsEarly whether the game ends early with this epoch
     */
    @Nullable
    OverlayCosts measure(
            Overlay overlay,
            Supplier<SampledCosts.Paths> searches,
            Supplier<OverlayCosts> exact,
            List<EpochSample> earlier,
            boolean same,
            boolean endsEarly) {
        int epoch = earlier.size();
        boolean needsExact = endsEarly || epoch >= exactFrom;
        if (unscaledFrom == epoch && (same || needsExact)) {
            unscaledFrom++;
            return same ? earlier.get(epoch - 1).costs() : exact.get();
        }
        OverlayCosts rough = same ? earlier.get(epoch - 1).costs() : estimate(overlay, searches);
        // The penalties of a few peers can outweigh all paths, so no sample estimates them well.
        if (rough == null || (!needsExact && rough.unreachablePairs() == 0)) {
            return rough;
        }
        OverlayCosts costs = exact.get();
        earlier.subList(unscaledFrom, epoch)
                .replaceAll(sample -> sample.withCosts(
                        sample.costs().equals(rough) ? costs : SampledEpochs.scaled(sample.costs(), costs, rough)));
        unscaledFrom = epoch + 1;
        return costs;
    }

    /**
     * Returns the mean from the sources, times that to the targets, divided by that between the two. Whatever a path's
     * cost owes to only one of its ends cancels out. Returns null if the game was stopped.
     */
    private @Nullable OverlayCosts estimate(Overlay overlay, Supplier<SampledCosts.Paths> searches) {
        SampledPairs between = new SampledPairs();
        OverlayCosts from = measure.of(overlay, searches, sources, between);
        if (from == null || targets.length == 0) {
            return from == null ? null : SampledEpochs.withMembers(from, unknown);
        }
        Overlay reversed = overlay.reversed();
        OverlayCosts to = measure.of(
                reversed,
                () -> SampledCosts.shortest(reversed, network.algebra(), WiringPolicy.ANY_RELAYS),
                targets,
                (target, costs) -> {});
        if (to == null) {
            return null;
        }
        double cost = from.pathMean() * to.pathMean() / (between.cost / between.connected);
        double efficiency =
                from.efficiencyMean() * to.efficiencyMean() / (between.efficiency / sources.length / targets.length);
        long unreachable = Math.max(from.unreachablePairs(), to.unreachablePairs());
        return new OverlayCosts(cost, unknown, efficiency, unreachable, cost, 0, from.penalty(), from.directedLinks());
    }

    /** Sums the paths from the sources to the targets. */
    private final class SampledPairs implements SampledCosts.Paths {
        private double cost;
        private double efficiency;
        private int connected;

        @Override
        public void from(int source, long[] costs) {
            for (int target : targets) {
                if (costs[target] != network.algebra().unreachable()) {
                    cost += costs[target];
                    efficiency += 1000.0 / Math.max(1, costs[target]);
                    connected++;
                }
            }
        }
    }
}
