package egoist.sim.report.csv;

import egoist.protocol.metric.Metrics;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.measure.PathQuantiles;
import egoist.sim.report.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Builds the rows of the result file {@code paths.csv}, which holds the distribution of the best-path costs in an
 * overlay at the end of its simulation. Each row is one quantile over all ordered pairs of peers: the column
 * {@code level} is a share of the pairs, and {@code path_cost} is the cost that their paths do not exceed. If too few
 * pairs are connected to reach that share, {@code path_cost} is empty. In large overlays, the distribution is estimated
 * from a sample of the pairs.
 */
final class PathFile {

    private PathFile() {}

    static List<List<String>> rows(SimulationResult result) {
        Simulation simulation = result.simulation();
        PathAlgebra algebra =
                Metrics.widerIsBetter(simulation.metric()) ? PathAlgebra.BOTTLENECK : PathAlgebra.ADDITIVE;
        long[] quantiles = Objects.requireNonNullElseGet(
                result.pathQuantiles(), () -> PathQuantiles.of(result.overlay(), algebra, result.mostRelays()));
        double[] levels = PathQuantiles.levels();
        List<List<String>> rows = new ArrayList<>();
        for (int i = 0; i < quantiles.length; i++) {
            boolean none = algebra == PathAlgebra.ADDITIVE && quantiles[i] == algebra.unreachable();
            rows.add(List.of(NumberText.text(levels[i]), none ? "" : NumberText.thousandths(quantiles[i])));
        }
        return rows;
    }
}
