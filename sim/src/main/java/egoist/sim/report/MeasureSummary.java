package egoist.sim.report;

import egoist.protocol.annotation.Internal;
import egoist.sim.experiment.Cell;
import egoist.sim.experiment.Replication;
import egoist.sim.measure.Measured;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Summarizes the measurements other than costs. Each combination of policy, setting and measure gets its mean over the
 * seeds, with a confidence interval, and its ratio to the reference policy, paired by seed.
 *
 * @hidden
 */
@Internal
public final class MeasureSummary {
    private MeasureSummary() {}

    /**
     * The summary of one measure for one policy and setting.
     *
     * @param value mean over the seeds in which the measure has a value
     * @param ratio ratio to the reference policy; {@link Interval#NONE} if there is no reference or its value is 0
     * @param point the values of the swept settings
     * @param seeds number of seeds that were run, with or without a value
     * @hidden
     */
    @Internal
    public record Row(
            String policy,
            int degree,
            int peers,
            String metric,
            String measure,
            String at,
            Interval value,
            Interval ratio,
            Point point,
            int seeds) {
        /** Creates a row in which every seed has a value. */
        public Row(
                String policy,
                int degree,
                int peers,
                String metric,
                String measure,
                String at,
                Interval value,
                Interval ratio,
                Point point) {
            this(policy, degree, peers, metric, measure, at, value, ratio, point, value.count());
        }
    }

    private record Setting(Point point, String metric, int peers, int degree) {}

    private record Key(Setting setting, String policy, String measure, String at) {}

    /** Summarizes the replications. Rows are in order of first appearance. */
    public static List<Row> of(Collection<Replication> replications, String reference) {
        Map<Key, Map<Integer, Double>> values = new LinkedHashMap<>();
        for (Replication replication : replications) {
            Cell cell = replication.cell();
            Setting setting = new Setting(cell.point(), cell.metric(), cell.peers(), cell.degree());
            for (Measured measured : replication.measures()) {
                Key key = new Key(setting, cell.label(), measured.name(), measured.at());
                values.computeIfAbsent(key, ignored -> new LinkedHashMap<>()).put(cell.seed(), measured.value());
            }
        }
        List<Row> rows = new ArrayList<>();
        values.forEach((key, bySeed) -> {
            Key base = new Key(key.setting, reference, key.measure, key.at);
            rows.add(row(key, bySeed, values.getOrDefault(base, Map.of())));
        });
        return rows;
    }

    private static Row row(Key key, Map<Integer, Double> bySeed, Map<Integer, Double> base) {
        double[] applied = bySeed.values().stream()
                .filter(value -> !value.isNaN())
                .mapToDouble(Double::doubleValue)
                .toArray();
        double[] ratios = bySeed.entrySet().stream()
                .mapToDouble(entry -> entry.getValue() / base.getOrDefault(entry.getKey(), Double.NaN))
                .filter(Double::isFinite)
                .toArray();
        return new Row(
                key.policy,
                key.setting.degree,
                key.setting.peers,
                key.setting.metric,
                key.measure,
                key.at,
                Interval.of(applied),
                Interval.of(ratios),
                key.setting.point,
                bySeed.size());
    }
}
