package egoist.sim.report.figure;

import egoist.sim.report.Treatment;
import egoist.sim.sweep.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values by which a study is ranked. The first charts and the first heat map of a study show these very values, so
 * that no picture contradicts the table of the ranking.
 *
 * @param name the name of the result, as in {@code compare.by}
 * @param id the start of the ids of its charts. They replace the usual charts that have the same id and setting
 * @param overTimeId the id of the chart that shows it over time, which need not exist
 * @param leader the curve that leads in most settings; empty if none leads
 * @param byMetric a series for each metric, because their units differ
 * @param maximised the metrics under which more is better
 */
public record RankedSeries(
        String name,
        String id,
        String overTimeId,
        String leader,
        Map<String, ResultSeries> byMetric,
        Set<String> maximised) {
    /** Stands for the ranking of results that allow none. */
    public static final RankedSeries NONE = new RankedSeries("", "", "", "", Map.of(), Set.of());

    private Stream<ResultSeries.Value> values() {
        return byMetric.values().stream().flatMap(series -> series.values().stream());
    }

    /** Returns the ids of its charts, in the order in which they are shown: against each varied key, then over time. */
    public List<String> chartIds() {
        List<Dimension> dimensions = Dimension.ordered(treatments(point -> true));
        Stream<String> axes =
                dimensions.isEmpty() ? Stream.of("policy") : dimensions.stream().map(Dimension::name);
        return Stream.concat(axes.map(axis -> id + "-" + axis), Stream.of(overTimeId))
                .toList();
    }

    /** Returns the ranked treatments at some points of the sweep. */
    List<Treatment> treatments(Predicate<Point> at) {
        return values().map(ResultSeries.Value::treatment)
                .filter(treatment -> at.test(treatment.point()))
                .distinct()
                .toList();
    }

    /** Returns the series of some ranked treatments that share a metric. */
    ResultSeries of(List<Treatment> treatments) {
        return Objects.requireNonNull(byMetric.get(treatments.get(0).metric())).only(treatments);
    }

    /** Returns another series of the study, in which the policies that cannot win are marked too. */
    ResultSeries judged(ResultSeries other) {
        Set<Treatment> barred = values().filter(value -> value.remark().cannotWin()
                        && value.curve().equals(value.treatment().policy()))
                .map(ResultSeries.Value::treatment)
                .collect(Collectors.toSet());
        return new ResultSeries(
                other.id(),
                other.names(),
                other.values().stream()
                        .map(value -> new ResultSeries.Value(
                                value.curve(),
                                value.treatment(),
                                value.mean(),
                                value.remark().barred(barred.contains(value.treatment()))))
                        .toList());
    }

    /** Returns the policy of each curve. */
    Map<String, String> policies() {
        Map<String, String> policies = new LinkedHashMap<>();
        values().forEach(value -> policies.put(value.curve(), value.treatment().policy()));
        return policies;
    }
}
