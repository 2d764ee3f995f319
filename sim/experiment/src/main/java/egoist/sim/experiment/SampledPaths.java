package egoist.sim.experiment;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.Measured;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.PathSample;
import egoist.sim.measure.SampledCosts;
import egoist.sim.measure.SilentPeers;
import egoist.sim.measure.Sources;
import egoist.sim.measure.UnreachablePairs;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the path costs of a simulated overlay that is too large for an all-pairs search. It computes only the paths
 * that start at a sample of the online peers.
 *
 * <p>This record is used in the modes {@code protocol} and {@code live}, in which peers exchange messages. Mode
 * {@code game} ({@link egoist.sim.game.WiringGame}) has its own measuring code, but picks the same sample if there is
 * no churn. The results of all three modes can therefore be compared.
 *
 * @param count the number of peers in the sample
 * @param weights for each peer, the weight that it gives to each destination; null if all weights are equal
 */
@SuppressWarnings("ArrayRecordComponent")
record SampledPaths(CostTable direct, int count, int @Nullable [] @Nullable [] weights, long penalty, int mostRelays) {
    /** Returns the costs of an overlay. The pairs without a path are counted exactly where that is cheap. */
    OverlayCosts costs(Overlay overlay, int[] present, SilentPeers silent) {
        OverlayCosts costs = measure(overlay, present, direct.sources(count, present), silent, (source, lengths) -> {});
        OptionalLong exact =
                mostRelays == WiringPolicy.ANY_RELAYS && silent.peers().isEmpty() && present.length > count
                        ? UnreachablePairs.count(overlay, present, count)
                        : OptionalLong.empty();
        return exact.isEmpty() ? costs : withUnreachable(costs, exact.getAsLong());
    }

    private OverlayCosts withUnreachable(OverlayCosts costs, long pairs) {
        int present = costs.perMember().length;
        double share = (double) pairs / present / (present - 1);
        // With preferences, the cost depends on which pairs have no path, so it keeps the sample's.
        boolean priced = weights == null
                && direct.algebra() == PathAlgebra.ADDITIVE
                && !Double.isNaN(costs.pathMean() + costs.penalty());
        return new OverlayCosts(
                priced ? costs.pathMean() * (1 - share) + costs.penalty() * share : costs.mean(),
                costs.perMember(),
                costs.efficiencyMean(),
                pairs,
                costs.pathMean(),
                priced ? costs.penalty() * share : costs.penaltyMean(),
                costs.penalty(),
                costs.directedLinks());
    }

    /** Adds the shape of the final overlay, the distribution of its path costs, and the error of the sample. */
    SimulationResult addTo(SimulationResult run, int[] present, long atMicros, SilentPeers silent) {
        Sources sources = direct.sources(count, present);
        int sampled = sources.ids().length;
        PathSample sample = new PathSample(direct, atMicros, sampled, present);
        OverlayCosts costs = measure(run.overlay(), present, sources, silent, sample);
        PathSample.Figures figures = sample.finish(run.overlay(), present);
        // Without a penalty, a peer that reaches nobody has no cost of its own.
        double[] own = Arrays.stream(costs.perMember())
                .map(cost -> Double.isNaN(cost) ? costs.mean() : cost)
                .toArray();
        double error = sources.standardError(peer -> own[Arrays.binarySearch(present, peer)]);
        return run.withPathQuantiles(figures.quantiles())
                .with(List.of(
                        new Measured(Measured.SAMPLED_SOURCES, sampled),
                        new Measured(Measured.SAMPLING_ERROR, error / 1000)))
                .with(FinalMeasures.measured(figures.shape()));
    }

    private OverlayCosts measure(
            Overlay overlay, int[] present, Sources sources, SilentPeers silent, SampledCosts.Paths reader) {
        PathAlgebra algebra = direct.algebra();
        SampledCosts costs = new SampledCosts(present, algebra, weights, penalty, () -> 1, () -> false);
        return Objects.requireNonNull(
                costs.of(overlay, () -> silent.paths(overlay, algebra, mostRelays), sources.ids(), reader));
    }
}
