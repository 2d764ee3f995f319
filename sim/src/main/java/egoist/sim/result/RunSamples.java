package egoist.sim.result;

import egoist.sim.game.EpochSample;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What a run offers to compute its figures from.
 *
 * @param all one sample per epoch of a game or observation of a simulation
 * @param priced samples for mean costs
 * @param counted samples for changes of links: those after the warm-up
 * @param perEpoch samples in an epoch, by which changes per sample become changes per epoch
 * @param bitsPerSecond of protocol messages, per present peer; NaN without messages
 * @param converged whether a game came to rest
 * @param cycleEpochs the period of a game that repeats itself; otherwise 0
 */
public record RunSamples(
        List<EpochSample> all,
        List<EpochSample> priced,
        List<EpochSample> counted,
        double perEpoch,
        double bitsPerSecond,
        boolean converged,
        int cycleEpochs) {
    /** A run without a known cycle. */
    public RunSamples(
            List<EpochSample> all,
            List<EpochSample> priced,
            List<EpochSample> counted,
            double perEpoch,
            double bitsPerSecond,
            boolean converged) {
        this(all, priced, counted, perEpoch, bitsPerSecond, converged, 0);
    }

    /** Over the samples in which the figure has a value. */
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

    /** 1 or 0; NaN for a simulation, which only its duration ends. */
    double atRest() {
        return Double.isNaN(bitsPerSecond) ? converged ? 1 : 0 : Double.NaN;
    }

    /** The first epoch, from 1, of the final run of epochs without a change. */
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
