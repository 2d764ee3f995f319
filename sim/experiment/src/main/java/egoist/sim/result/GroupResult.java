package egoist.sim.result;

import java.util.Map;

/**
 * The results of one group of peers in one simulation, which form one row of {@code groups.csv}.
 *
 * @param figures the values of {@link GroupColumns}, with costs in the metric's display unit
 */
public record GroupResult(String group, Map<ResultColumn, Double> figures) {
    /** Returns the value of a result, or NaN if it does not apply. */
    public double value(ResultColumn column) {
        return figures.getOrDefault(column, Double.NaN);
    }
}
