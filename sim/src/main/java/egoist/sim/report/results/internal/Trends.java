package egoist.sim.report.results.internal;

import egoist.sim.report.results.ResultRows.Run;
import egoist.sim.report.results.ResultRows.Sample;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import tools.jackson.databind.JsonNode;

/** Finds the trends in the time series of a run. */
final class Trends {
    /** @param isRate whether the figure is given for each epoch after the warm-up, although its samples may cover other times */
    private record Sampled(ResultColumn figure, ToDoubleFunction<Sample> value, boolean isRate) {}

    private static final Sampled COST = new Sampled(ResultColumn.COST, Sample::cost, false);
    private static final Sampled PATH_COST = new Sampled(ResultColumn.PATH_COST, Sample::pathCost, false);
    private static final List<Sampled> OTHERS = List.of(
            PATH_COST,
            new Sampled(ResultColumn.EFFICIENCY, Sample::efficiency, false),
            new Sampled(ResultColumn.UNREACHABLE_SHARE, Sample::unreachableShare, false),
            new Sampled(ResultColumn.REWIRED, Sample::rewiredPeers, true),
            new Sampled(ResultColumn.LINKS, Sample::linksChanged, true));

    private final JsonNode manifest;
    private final Map<Treatment, List<Run>> runs;
    private final Map<Treatment, Map<Integer, List<Sample>>> samples;

    Trends(JsonNode manifest, List<Run> runs, List<Sample> samples) {
        this.manifest = manifest;
        this.runs = runs.stream().collect(Collectors.groupingBy(Run::treatment));
        this.samples =
                samples.stream().collect(Collectors.groupingBy(Sample::treatment, Collectors.groupingBy(Sample::seed)));
    }

    /** Returns the trend of an outcome, or that of the cost if the outcome has no samples. */
    Trend of(Treatment treatment, String outcome) {
        Sampled sampled = OTHERS.stream()
                .filter(each -> each.figure.isCalled(outcome))
                .findAny()
                .orElse(COST);
        List<Run> own = runs.getOrDefault(treatment, List.of());
        Optional<Sample> last =
                own.stream().flatMap(run -> samples(run).stream()).max(Comparator.comparingInt(Sample::epoch));
        if (last.isEmpty()) {
            return Trend.NONE;
        }
        // Only a game has no control traffic to count.
        boolean inGame = Double.isNaN(own.get(0).value(ResultColumn.BITS));
        RunPeriod period = RunPeriod.of(manifest, last.get(), inGame, sampled.isRate);
        double change = change(own, sampled, period, last.get().epoch());
        if (change == 0 && sampled.equals(COST)) {
            // A few penalties can hide the trend of all other pairs.
            change = change(own, PATH_COST, period, last.get().epoch());
        }
        Map<Integer, double[]> measured = new TreeMap<>();
        own.forEach(run -> measured.put(run.seed(), inUnit(measured(run, sampled, period), run, sampled, period)));
        measured.values().removeIf(values -> values.length == 0);
        return new Trend(sampled.figure, change, new Series(measured), period);
    }

    /** Judges the second half of the run, after its last fault. A game at rest adds no change. */
    private double change(List<Run> own, Sampled sampled, RunPeriod period, int count) {
        Map<Integer, double[]> ends = new TreeMap<>();
        for (Run run : own) {
            List<Sample> all = samples(run);
            double[] end = values(
                    sampled,
                    all.stream()
                            .skip(Math.max(0, Math.min((all.size() - 1) / 2, all.size() - Trend.MIN_BLOCKS)))
                            .filter(sample -> period.timeOf(sample) > period.lastFault()));
            if (end.length >= Trend.MIN_BLOCKS && !isAtRest(run, end, period)) {
                ends.put(run.seed(), inUnit(end, run, sampled, period));
            }
        }
        return Trend.change(new Series(ends), (double) count * ends.size() / own.size(), period.inGame());
    }

    /** The results also call a game at rest whose peers only close links, so its figure must have stopped too. */
    private boolean isAtRest(Run run, double[] end, RunPeriod period) {
        return run.value(ResultColumn.UNCONVERGED) == 1
                && (samples(run).size() < period.end()
                        || Arrays.stream(end).skip(end.length / 2).distinct().count() == 1);
    }

    /** A game that has stopped early keeps its final state. */
    private double[] measured(Run run, Sampled sampled, RunPeriod period) {
        List<Sample> all = samples(run);
        long skipped =
                period.inGame() && !all.isEmpty() ? Math.round(period.end() - Math.max(period.start(), all.size())) : 0;
        return values(
                sampled,
                Stream.concat(
                        all.stream().filter(sample -> period.timeOf(sample) > period.start()),
                        Stream.generate(() -> all.get(all.size() - 1)).limit(Math.max(0, skipped))));
    }

    private double[] inUnit(double[] values, Run run, Sampled sampled, RunPeriod period) {
        double factor = sampled.isRate ? run.value(sampled.figure) / StatUtils.mean(measured(run, sampled, period)) : 1;
        return Double.isFinite(factor)
                ? Arrays.stream(values).map(value -> factor * value).toArray()
                : values;
    }

    private static double[] values(Sampled sampled, Stream<Sample> samples) {
        return samples.mapToDouble(sampled.value).filter(Double::isFinite).toArray();
    }

    private List<Sample> samples(Run run) {
        return samples.getOrDefault(run.treatment(), Map.of()).getOrDefault(run.seed(), List.of());
    }
}
