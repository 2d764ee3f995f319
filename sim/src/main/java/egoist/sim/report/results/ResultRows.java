package egoist.sim.report.results;

import egoist.sim.report.Interval;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Map;

/** The rows of the files of a run; figures that do not apply are NaN, costs are in the metric's unit. */
public final class ResultRows {
    private ResultRows() {}

    /** One row of {@code runs.csv}: a replication. */
    public record Run(Treatment treatment, int seed, Map<ResultColumn, Double> figures, String traceHash) {
        /** NaN where the figure does not apply. */
        public double value(ResultColumn column) {
            return figures.getOrDefault(column, Double.NaN);
        }
    }

    /** One row of {@code timeseries.csv}: an epoch of a replication. */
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
            double unreachableShare) {
        /** A row in which the cost of existing paths is known only if every pair has one. */
        public Sample(
                Treatment treatment,
                int seed,
                int epoch,
                double timeSeconds,
                double cost,
                double rewiredPeers,
                double linksChanged,
                double efficiency,
                double unreachablePairs) {
            this(
                    treatment,
                    seed,
                    epoch,
                    timeSeconds,
                    cost,
                    rewiredPeers,
                    linksChanged,
                    efficiency,
                    unreachablePairs,
                    unreachablePairs == 0 ? cost : Double.NaN,
                    unreachablePairs == 0 ? 0 : Double.NaN);
        }
    }

    /**
     * One row of {@code measures-summary.csv}.
     *
     * @param value over the seeds that have one
     */
    public record MeasureMean(Treatment treatment, String measure, String at, Interval value) {}

    /** One row of {@code paths.csv}: this share of the pairs has a path of at most this cost; NaN where they have none. */
    public record PathLevel(Treatment treatment, int seed, double level, double cost) {}

    /**
     * One row of {@code peers.csv}.
     *
     * @param name of its place, may be empty
     * @param longitude in degrees, or a coordinate of a plane; NaN where unknown
     * @param latitude in degrees, or a coordinate of a plane; NaN where unknown
     * @param point of the sweep the world belongs to
     */
    public record PeerPlace(
            int seed, int peers, int peer, String name, double longitude, double latitude, Point point) {}

    /**
     * One row of {@code wirings.csv}: a final link.
     *
     * @param back cost of the other way, where the link is used both ways; else NaN
     */
    public record FinalLink(Treatment treatment, int seed, int peer, Link link, double back) {}

    /** One row of {@code overhead.csv}: the traffic of a kind of message, per present peer and second. */
    public record Overhead(Treatment treatment, int seed, String kind, double originatedBits, double forwardedBits) {}

    /**
     * One row of {@code rewirings.csv}.
     *
     * @param back the other way of the links after, from their far ends, where they are used both ways; else empty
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
        /** The same with other links back. */
        public RewiringRow withBack(List<Link> others) {
            return new RewiringRow(
                    treatment,
                    seed,
                    epoch,
                    timeSeconds,
                    peer,
                    cause,
                    before,
                    after,
                    costBefore,
                    costAfter,
                    unreachableBefore,
                    unreachableAfter,
                    others);
        }
    }
}
