package egoist.sim.result;

import egoist.sim.game.EpochSample;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What a run offers to compute its figures from.
 *
 * @param all one sample per epoch of a game or observation of a simulation
 * @param priced samples for mean costs
 * @param counted samples for changes of links; empty if a game came to rest during its warm-up
 * @param perEpoch samples in an epoch, by which changes per sample become changes per epoch
 * @param bitsPerSecond of protocol messages, per present peer; NaN without messages
 * @param converged whether the last epoch of a game changed nothing
 */
public record RunSamples(
        List<EpochSample> all,
        List<EpochSample> priced,
        List<EpochSample> counted,
        double perEpoch,
        double bitsPerSecond,
        boolean converged) {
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
}
