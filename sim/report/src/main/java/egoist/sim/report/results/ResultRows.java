package egoist.sim.report.results;

import egoist.sim.game.Rewiring;
import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Map;

/**
 * The Java records that represent the rows of the simulator's CSV result files, one type for each file. Costs are in
 * the unit of the link metric, and values that do not apply are NaN.
 */
public final class ResultRows {
    private ResultRows() {}

    /** One row of {@code runs.csv}: the standard results of one simulation. */
    public record Run(Treatment treatment, int seed, Map<ResultColumn, Double> figures, String traceHash) {
        /** Returns the value of a quantity, or NaN if it does not apply. */
        public double value(ResultColumn column) {
            return figures.getOrDefault(column, Double.NaN);
        }
    }

    /**
     * One row of {@code groups.csv}.
     *
     * @param run the simulation, with the results of the group
     */
    public record GroupRun(String group, Run run) {}

    /** One row of {@code timeseries.csv}: an epoch of a simulation. */
    public record Sample(
            Treatment treatment,
            int seed,
            int epoch,
            double timeSeconds,
            double cost,
            double rewiredPeers,
            double linksChanged,
            double efficiency,
            double unreachablePairs,
            double pathCost,
            double unreachableShare) {}

    /**
     * One row of {@code measures-summary.csv}.
     *
     * @param value mean and confidence interval over the seeds that have a value
     */
    public record MeasureMean(Treatment treatment, String measure, String at, Interval value) {}

    /**
     * One row of {@code paths.csv}: the share {@code level} of all pairs has a path that costs at most {@code cost}.
     * The cost is NaN if fewer pairs have a path.
     */
    public record PathLevel(Treatment treatment, int seed, double level, double cost) {}

    /**
     * One row of {@code peers.csv}.
     *
     * @param name name of the peer's location, or empty
     * @param longitude longitude in degrees, or x in the model's plane; NaN if unknown
     * @param latitude latitude in degrees, or y in the model's plane; NaN if unknown
     * @param point the point of the sweep that the network belongs to
     * @param group name of the peer's group; empty if the run has no groups
     */
    public record PeerPlace(
            int seed, int peers, int peer, String name, double longitude, double latitude, Point point, String group) {}

    /**
     * One row of {@code wirings.csv}: a link at the end of a simulation.
     *
     * @param back cost of the reverse direction of a two-way link; otherwise NaN
     */
    public record FinalLink(Treatment treatment, int seed, int peer, Link link, double back) {}

    /**
     * One row of {@code overhead.csv}: the traffic of one kind of message, in bit/s per online peer.
     */
    public record Overhead(Treatment treatment, int seed, String kind, double originatedBits, double forwardedBits) {}

    /**
     * One row of {@code rewirings.csv}: a change of one peer's links.
     *
     * @param back the links in {@code after} with the costs of their reverse direction, if links are two-way;
     *     otherwise empty
     */
    public record RewiringRow(
            Treatment treatment,
            int seed,
            int epoch,
            double timeSeconds,
            int peer,
            String cause,
            List<Link> before,
            List<Link> after,
            double costBefore,
            double costAfter,
            int unreachableBefore,
            int unreachableAfter,
            List<Link> back) {
        /** Returns whether the simulation has computed the peer's paths for this change. */
        public boolean isMeasured() {
            return unreachableBefore != Rewiring.UNMEASURED;
        }

        /** Returns a copy of this row with the given costs for the reverse directions of its two-way links. */
        public RewiringRow withBack(List<Link> others) {
            return copy(epoch, timeSeconds, List.copyOf(others));
        }

        /** Returns a copy that stands for the peer's links after a later epoch, whose time is unknown. */
        public RewiringRow asStateAfter(int later) {
            return copy(later, Double.NaN, back);
        }

        private RewiringRow copy(int atEpoch, double atSeconds, List<Link> withBack) {
            return new RewiringRow(
                    treatment,
                    seed,
                    atEpoch,
                    atSeconds,
                    peer,
                    cause,
                    before,
                    after,
                    costBefore,
                    costAfter,
                    unreachableBefore,
                    unreachableAfter,
                    withBack);
        }
    }
}
