package egoist.sim.report.results;

import egoist.sim.measure.Settling;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.Run;
import egoist.sim.report.results.ResultRows.Sample;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import tools.jackson.databind.JsonNode;

/**
 * Finds out whether a measured quantity, such as the path cost, was still changing when the simulations of an
 * experiment ended. This class examines the time series that the simulations have saved. It uses only values that lie
 * both in the second half of a simulation and after the last injected fault.
 */
final class Trends {
    /**
     * @param isRate whether the result is given for each epoch after the warm-up, although its samples may cover other
     *     times
     */
    private record Sampled(ResultColumn figure, ToDoubleFunction<Sample> value, boolean isRate) {}

    /** @param time in the unit of the run's period */
    private record Reading(double time, double value) {}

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
        return lastSample(treatment).map(last -> of(sampled, last)).orElse(Trend.NONE);
    }

    private Trend of(Sampled sampled, Sample last) {
        RunPeriod period = period(last, sampled.isRate);
        Trend trend = trend(
                last.treatment(),
                Outcomes.column(sampled.figure.name(), false),
                period,
                run -> readings(run, sampled, period));
        // A few penalties can hide the trend of all other pairs.
        return trend.change() == 0 && sampled.equals(COST)
                ? new Trend(trend.figure(), of(PATH_COST, last).change(), trend.measured(), period, trend.cutShort())
                : trend;
    }

    /** Returns the trend of a record, given its samples by their time in seconds. */
    Trend ofRecord(Treatment treatment, ResultColumn figure, SortedMap<Double, SeedValues> series) {
        Sample last = lastSample(treatment).orElse(null);
        if (last == null) {
            return Trend.NONE;
        }
        RunPeriod period = period(last, true);
        DoubleUnaryOperator time =
                seconds -> period.inGame() ? Math.rint(seconds / last.timeSeconds() * last.epoch()) : seconds;
        return trend(
                treatment,
                figure,
                period,
                run -> series.entrySet().stream()
                        .map(sample -> new Reading(
                                time.applyAsDouble(sample.getKey()),
                                sample.getValue().at(run.seed())))
                        .toList());
    }

    private Optional<Sample> lastSample(Treatment treatment) {
        return runs(treatment).stream()
                .flatMap(run -> samples(run).stream())
                .max(Comparator.comparingInt(Sample::epoch));
    }

    private RunPeriod period(Sample last, boolean afterWarmup) {
        // Only mode game has no control traffic to count.
        boolean inGame = Double.isNaN(runs(last.treatment()).get(0).value(ResultColumn.BITS));
        return RunPeriod.of(manifest, last, inGame, afterWarmup);
    }

    /**
     * The change is that of the second half of the run, after its last fault. A simulation that has converged adds
     * none.
     */
    private Trend trend(
            Treatment treatment, ResultColumn figure, RunPeriod period, Function<Run, List<Reading>> readings) {
        Map<Integer, double[]> ends = new TreeMap<>();
        Map<Integer, double[]> measured = new TreeMap<>();
        double count = 0;
        for (Run run : runs(treatment)) {
            List<Reading> all = readings.apply(run);
            List<Reading> late = all.stream()
                    .skip(Settling.secondHalf(all.size()))
                    .filter(reading -> reading.time > period.lastFault() && Double.isFinite(reading.value))
                    .toList();
            double[] end = values(late.stream());
            if (end.length >= Settling.MIN_BLOCKS && !isAtRest(run, end, period)) {
                ends.put(run.seed(), end);
            }
            measured.put(run.seed(), measured(all, period));
            count = Math.max(count, period.inGame() ? all.size() / spacing(late, all) : all.size());
        }
        measured.values().removeIf(values -> values.length == 0);
        double further = count * ends.size() / runs(treatment).size();
        boolean cutShort = period.inGame()
                && period.end() < Settling.MIN_BLOCKS
                && runs(treatment).stream().anyMatch(this::endsWhileRewiring);
        return new Trend(
                figure,
                Trend.change(new Series(ends), further, period.inGame()),
                new Series(measured),
                period,
                cutShort);
    }

    /** Returns the number of samples from one of some readings to the next. A large game leaves some of its epochs unmeasured. */
    private static double spacing(List<Reading> some, List<Reading> all) {
        int steps = some.size() - 1;
        return steps > 0 ? (double) (all.indexOf(some.get(steps)) - all.indexOf(some.get(0))) / steps : 1;
    }

    private boolean endsWhileRewiring(Run run) {
        List<Sample> all = samples(run);
        return run.value(ResultColumn.UNCONVERGED) == 0
                && !all.isEmpty()
                && all.get(all.size() - 1).rewiredPeers() > 0;
    }

    /**
     * A simulation in mode {@code game} that has ended early has converged or settled. A simulation also counts as
     * converged while its peers only close links, so the result of one that ran to the end must have stopped changing.
     */
    private boolean isAtRest(Run run, double[] end, RunPeriod period) {
        return (period.inGame() && samples(run).size() < period.end())
                || (run.value(ResultColumn.UNCONVERGED) == 1
                        && Arrays.stream(end).skip(end.length / 2).distinct().count() == 1);
    }

    /** A simulation in mode {@code game} that has stopped early keeps its last value. */
    private static double[] measured(List<Reading> all, RunPeriod period) {
        long skipped = period.inGame() && !all.isEmpty()
                ? Math.round(period.end() - Math.max(period.start(), all.get(all.size() - 1).time))
                : 0;
        return values(Stream.concat(
                all.stream().filter(reading -> reading.time > period.start()),
                Stream.generate(() -> all.get(all.size() - 1)).limit(Math.max(0, skipped))));
    }

    /** Returns the samples of a result in its unit. */
    private List<Reading> readings(Run run, Sampled sampled, RunPeriod period) {
        List<Reading> all = samples(run).stream()
                .map(sample -> new Reading(period.timeOf(sample), sampled.value.applyAsDouble(sample)))
                .toList();
        double factor = sampled.isRate ? run.value(sampled.figure) / StatUtils.mean(measured(all, period)) : 1;
        return Double.isFinite(factor)
                ? all.stream()
                        .map(reading -> new Reading(reading.time, factor * reading.value))
                        .toList()
                : all;
    }

    private static double[] values(Stream<Reading> readings) {
        return readings.mapToDouble(Reading::value).filter(Double::isFinite).toArray();
    }

    private List<Run> runs(Treatment treatment) {
        return runs.getOrDefault(treatment, List.of());
    }

    private List<Sample> samples(Run run) {
        return samples.getOrDefault(run.treatment(), Map.of()).getOrDefault(run.seed(), List.of());
    }
}
