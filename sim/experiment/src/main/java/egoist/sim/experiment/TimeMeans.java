package egoist.sim.experiment;

import egoist.sim.measure.MissingPaths;
import egoist.sim.result.ResultColumn;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/**
 * Corrects the results of a simulation for short outages, during which some pairs of peers have no path through the
 * overlay. Path costs are measured only occasionally, so those measurements can miss an outage. {@link PathChecker}
 * therefore counts the pairs without a path much more often.
 *
 * <p>This class recomputes the mean cost over all pairs as {@code pathCost * (1 - fraction) + penalty * fraction}. Here
 * {@code pathCost} is the mean cost of the paths that exist, {@code penalty} is the cost charged for a missing path,
 * and {@code fraction} is the fraction of pairs without a path, averaged over time. The other results that depend on
 * {@code fraction} are corrected too.
 */
final class TimeMeans {
    private TimeMeans() {}

    /** Replaces the share of missing paths in the summary values of a run's samples, unless no check had two peers. */
    static void correct(Map<ResultColumn, Double> figures, MissingPaths missing) {
        ToDoubleFunction<ResultColumn> sampled = column -> Objects.requireNonNull(figures.get(column));
        double sampledShare = sampled.applyAsDouble(ResultColumn.UNREACHABLE_SHARE);
        if (Double.isNaN(missing.share()) || missing.share() + sampledShare == 0) {
            return;
        }
        double penalty = sampled.applyAsDouble(ResultColumn.PENALTY);
        double paths = sampled.applyAsDouble(ResultColumn.PATH_COST);
        double cost = cost(paths, penalty, missing.weighted(), sampled.applyAsDouble(ResultColumn.COST));
        double penalties = Double.isNaN(penalty) ? 0 : penalty * missing.weighted();
        double efficiency = sampled.applyAsDouble(ResultColumn.EFFICIENCY);
        figures.put(ResultColumn.COST, cost);
        figures.put(ResultColumn.PENALTY_SHARE, penalties == 0 ? 0 : penalties / cost);
        figures.put(ResultColumn.UNREACHABLE_SHARE, missing.share());
        figures.put(ResultColumn.EFFICIENCY, efficiency(efficiency, sampledShare, missing.share()));
    }

    /**
     * Returns the cost if a weighted share of the paths is missing. If the samples have measured no path, then paths count
     * as free beside the penalty. If they have no cost either, it stays unknown.
     *
     * @param penalty NaN if the cost leaves out the missing paths
     */
    static double cost(double paths, double penalty, double missing, double sampledCost) {
        if (Double.isNaN(penalty)) {
            return paths;
        }
        return Double.isNaN(sampledCost) || Double.isNaN(missing)
                ? sampledCost
                : (Double.isNaN(paths) ? 0 : paths) * (1 - missing) + penalty * missing;
    }

    /** Converts an efficiency, in which a missing path counts 0, from one share of missing paths to another. */
    static double efficiency(double sampled, double sampledShare, double share) {
        return sampled == 0 ? 0 : sampled * (1 - share) / (1 - sampledShare);
    }
}
