package egoist.sim.result;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Declares the columns of {@code groups.csv}, the file in which the simulator reports results separately for each group
 * of peers that a scenario defines. Examples are the group's mean path cost and its number of links. Most columns
 * describe the overlay at the end of the simulation. The exception is the fraction of peer pairs that have no path,
 * which is averaged over time.
 */
public final class GroupColumns {
    public static final ResultColumn PEERS = count("peers");

    public static final ResultColumn PATH_COST_TO = mean("path-cost-to", "path_cost_to_mean", "metric");

    public static final ResultColumn LINKS_OUT = mean("links-out", "links_out", "");

    public static final ResultColumn LINKS_IN = mean("links-in", "links_in", "");

    public static final ResultColumn LINKS_DONATED = mean("links-donated", "links_donated", "");

    public static final ResultColumn PROPAGATION_P50 = mean("propagation-p50-ms", "propagation_p50_ms", "ms");

    public static final ResultColumn PROPAGATION_P90 = mean("propagation-p90-ms", "propagation_p90_ms", "ms");

    public static final ResultColumn RECEPTION_P50 = mean("reception-p50-ms", "reception_p50_ms", "ms");

    public static final ResultColumn RECEPTION_P90 = mean("reception-p90-ms", "reception_p90_ms", "ms");

    /** The number of the group's peers from which paths were measured. */
    public static final ResultColumn SOURCES = count("sources");

    /** All results, in the order of the file. */
    public static final List<ResultColumn> ALL = List.of(
            PEERS,
            ResultColumn.PATH_COST,
            PATH_COST_TO,
            ResultColumn.UNREACHABLE_SHARE,
            ResultColumn.COST,
            LINKS_OUT,
            LINKS_IN,
            LINKS_DONATED,
            PROPAGATION_P50,
            PROPAGATION_P90,
            RECEPTION_P50,
            RECEPTION_P90,
            SOURCES);

    private GroupColumns() {}

    /**
     * Returns whether a group had peers, given its results. If none is online at the end, it has only its share of
     * missing paths, which covers the whole run.
     */
    public static boolean hadPeers(ToDoubleFunction<ResultColumn> figures) {
        return figures.applyAsDouble(PEERS) > 0 || !Double.isNaN(figures.applyAsDouble(ResultColumn.UNREACHABLE_SHARE));
    }

    /** Returns the result with the given name or column. */
    public static Optional<ResultColumn> called(String word) {
        return ALL.stream().filter(column -> column.isCalled(word)).findFirst();
    }

    /** Returns the names of all results, separated by commas. */
    public static String names() {
        return String.join(", ", ALL.stream().map(ResultColumn::name).toList());
    }

    private static ResultColumn count(String name) {
        return column(name, name, "", ResultColumn.Form.WHOLE);
    }

    private static ResultColumn mean(String name, String column, String unit) {
        return column(name, column, unit, ResultColumn.Form.NUMBER);
    }

    private static ResultColumn column(String name, String column, String unit, ResultColumn.Form form) {
        return new ResultColumn(
                name, column, unit, "", false, form, ResultColumn.OverSeeds.MEAN, name, "", 2, run -> Double.NaN);
    }
}
