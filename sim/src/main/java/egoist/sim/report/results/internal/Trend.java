package egoist.sim.report.results.internal;

import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.Run;
import egoist.sim.report.results.ResultRows.Sample;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A steady change of a treatment's cost that lasts until the end of its run. The second half of each seed's samples is cut into a
 * few blocks, and a Mann-Kendall test over all seeds decides whether their means move in one direction. The cost is that of the
 * paths that exist, because a few penalties would hide any trend.
 *
 * @param change what the cost would gain at its final pace if the run were twice as long; 0 if it has settled or only fluctuates
 * @param inGame whether the run is a game
 */
public record Trend(double change, boolean inGame) {
    public static final Trend NONE = new Trend(0, false);

    private static final int MIN_BLOCKS = 3;

    /** Neighbouring samples resemble each other, so more blocks would overstate the evidence. */
    private static final int MAX_BLOCKS = 6;

    /** The normal quantile for a two-sided level of 1 %. */
    private static final double MIN_Z = 2.58;

    /** The least value of Kendall's tau, at which four in five pairs of blocks follow the trend. */
    private static final double MIN_TAU = 0.6;

    /** Smaller changes, as shares of the cost, do not count. */
    private static final double MIN_CHANGE = 0.01;

    /** A game that changes by this share, without any step back, needs no significance. One short game could never reach it. */
    private static final double STEEP_CHANGE = 0.05;

    /** Returns the trends of the treatments of a run. */
    static Map<Treatment, Trend> in(ResultFolder folder, List<Run> runs) {
        JsonNode faults = folder.manifest().path("fault_seconds");
        Map<Treatment, Map<Integer, List<Sample>>> samples = folder.samples().stream()
                .collect(Collectors.groupingBy(Sample::treatment, Collectors.groupingBy(Sample::seed)));
        Map<Treatment, Trend> trends = new HashMap<>();
        runs.stream().collect(Collectors.groupingBy(Run::treatment)).forEach((treatment, own) -> {
            List<List<Sample>> windows = new ArrayList<>();
            for (Run run : own) {
                List<Sample> all = samples.getOrDefault(treatment, Map.of()).getOrDefault(run.seed(), List.of());
                boolean atRest = run.value(ResultColumn.UNCONVERGED) == 1;
                windows.add(
                        atRest || all.size() < MIN_BLOCKS
                                ? List.of()
                                : window(all, faults.path(treatment.point().toString())));
            }
            // Only a game has no control traffic to count.
            trends.put(treatment, of(windows, Double.isNaN(own.get(0).value(ResultColumn.BITS))));
        });
        return trends;
    }

    /** Returns the samples to judge. They follow the last start or end of a fault, which is meant to change the cost. */
    private static List<Sample> window(List<Sample> all, JsonNode faults) {
        double end = all.get(all.size() - 1).timeSeconds();
        double lastChange = faults.valueStream()
                .flatMap(fault -> List.of(fault.path("from"), fault.path("until")).stream())
                .mapToDouble(time -> time.asDouble(0))
                .filter(time -> time <= end)
                .max()
                .orElse(0);
        return all.stream()
                .skip(Math.min((all.size() - 1) / 2, all.size() - MIN_BLOCKS))
                .filter(sample -> sample.timeSeconds() > lastChange && sample.pathCost() > 0)
                .toList();
    }

    /** @param windows the samples of each seed; none for a seed that is at rest */
    static Trend of(List<List<Sample>> windows, boolean inGame) {
        double score = 0;
        double variance = 0;
        double pairs = 0;
        double change = 0;
        double share = 0;
        for (List<Sample> window :
                windows.stream().filter(each -> each.size() >= MIN_BLOCKS).toList()) {
            double[] costs = blocks(window, Sample::pathCost);
            double[] times = blocks(window, Sample::timeSeconds);
            int last = costs.length - 1;
            score += score(costs);
            variance += last * costs.length * (2 * costs.length + 5) / 18.0;
            pairs += last * costs.length / 2.0;
            double pace = (costs[last] - costs[last / 2]) / (times[last] - times[last / 2]);
            change += pace * times[last] / windows.size();
            share += pace * times[last] / costs[last] / windows.size();
        }
        double agreement = score * Math.signum(change);
        boolean steady = agreement >= MIN_TAU * pairs && agreement >= MIN_Z * Math.sqrt(variance);
        boolean steep = inGame && agreement == pairs && Math.abs(share) >= STEEP_CHANGE;
        return Math.abs(share) >= MIN_CHANGE && (steady || steep) ? new Trend(change, inGame) : NONE;
    }

    private static double[] blocks(List<Sample> window, ToDoubleFunction<Sample> value) {
        int count = Math.min(MAX_BLOCKS, window.size());
        return IntStream.range(0, count)
                .mapToObj(block -> window.subList(block * window.size() / count, (block + 1) * window.size() / count))
                .mapToDouble(block -> block.stream().collect(Collectors.averagingDouble(value)))
                .toArray();
    }

    /** Returns the number of rising pairs of values minus that of falling ones. */
    private static double score(double[] values) {
        double score = 0;
        for (int later = 1; later < values.length; later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                score += Math.signum(values[later] - values[earlier]);
            }
        }
        return score;
    }
}
