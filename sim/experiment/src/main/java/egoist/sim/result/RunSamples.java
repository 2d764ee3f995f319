package egoist.sim.result;

import egoist.sim.game.EpochSample;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The time series of one simulation, from which its standard results, such as the mean path cost, are computed. Each
 * sample holds the overlay's costs at one time, and the number of link changes since the previous sample.
 *
 * @param all one sample per epoch in mode {@code game}, and otherwise one per observation
 * @param priced the samples over which costs are averaged
 * @param counted the samples in which link changes are counted: those after the warm-up
 * @param perEpoch the number of samples per epoch, which converts changes per sample to changes per epoch
 * @param bitsPerSecond the protocol traffic per present peer; NaN in mode {@code game}
 * @param converged whether the peers stopped changing links, in mode {@code game}
 * @param cycleEpochs the period with which the links repeat, in mode {@code game}; 0 if they do not
 */
public record RunSamples(
        List<EpochSample> all,
        List<EpochSample> priced,
        List<EpochSample> counted,
        double perEpoch,
        double bitsPerSecond,
        boolean converged,
        int cycleEpochs) {
    /** Creates the samples of a run that is not known to cycle, that is, to return to the same links periodically. */
    public RunSamples(
            List<EpochSample> all,
            List<EpochSample> priced,
            List<EpochSample> counted,
            double perEpoch,
            double bitsPerSecond,
            boolean converged) {
        this(all, priced, counted, perEpoch, bitsPerSecond, converged, 0);
    }

    /** Returns the mean of a result over the samples in which it is not NaN. */
    public static double mean(List<EpochSample> samples, ToDoubleFunction<EpochSample> figure) {
        return samples.stream()
                .mapToDouble(figure)
                .filter(value -> !Double.isNaN(value))
                .average()
                .orElse(Double.NaN);
    }

    double cost() {
        return mean(priced, sample -> sample.costs().mean()) / 1000;
    }

    double pathCost() {
        return mean(priced, sample -> sample.costs().pathMean()) / 1000;
    }

    double unreachableShare() {
        return mean(priced, sample -> sample.costs().unreachableShare());
    }

    double penaltyShare() {
        double penalties = mean(priced, sample -> sample.costs().penaltyMean());
        return penalties == 0 ? 0 : penalties / 1000 / cost();
    }

    double penalty() {
        return mean(priced, sample -> sample.costs().penalty()) / 1000;
    }

    double directedLinks() {
        return mean(priced, sample -> sample.costs().directedLinks());
    }

    double efficiency() {
        return mean(priced, sample -> sample.costs().efficiencyMean());
    }

    double changes(ToDoubleFunction<EpochSample> figure) {
        return counted.isEmpty() && converged ? 0 : mean(counted, figure) * perEpoch;
    }

    double unreachablePairs() {
        return all.get(all.size() - 1).costs().unreachablePairs();
    }

    /**
     * Returns 1 if a simulation in mode {@code game} converged, and 0 if not. Returns NaN in the other modes, which
     * always run for their whole duration.
     */
    double atRest() {
        return Double.isNaN(bitsPerSecond) ? converged ? 1 : 0 : Double.NaN;
    }

    /** Returns the first epoch, counted from 1, from which no peer rewired; NaN if the simulation did not converge. */
    double restEpoch() {
        int epoch = all.size();
        while (epoch > 1 && all.get(epoch - 2).rewiredPeers() == 0) {
            epoch--;
        }
        return converged ? epoch : Double.NaN;
    }

    double cycle() {
        return cycleEpochs == 0 ? Double.NaN : cycleEpochs;
    }

    double costRange() {
        DoubleSummaryStatistics costs = counted.stream()
                .mapToDouble(sample -> sample.costs().mean())
                .filter(cost -> !Double.isNaN(cost))
                .summaryStatistics();
        return costs.getCount() == 0 ? Double.NaN : (costs.getMax() - costs.getMin()) / costs.getAverage();
    }
}
