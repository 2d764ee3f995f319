package egoist.sim.report.figure;

import egoist.io.DurationText;
import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.Sample;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Builds the charts that show how a simulated overlay changes over time, such as its path cost, its link changes and
 * its unreachable pairs of peers. If a simulation ended early, its curves continue with their last values. If there
 * are more than {@value #MAX_POINTS} samples, each point of a curve averages several samples.
 */
final class TimeFigures {
    static final int MAX_POINTS = 300;

    /** The labels of the axes of time, with the seconds in their units. */
    static final Map<String, Double> SECONDS = Map.of("time (s)", 1.0, "time (min)", 60.0);

    /** The length in seconds from which a run's axis is in minutes. */
    private static final double LONG_RUN = 300;

    private static final String COST_ID = "cost-time";

    private static final String CONTINUED = " A simulation that ended early is continued with its last value.";

    private record Quantity(String id, String title, String caption, String label, ToDoubleFunction<Sample> value) {}

    private TimeFigures() {}

    /**
     * Returns the charts of each setting.
     *
     * @param warmupSeconds length of the warm-up; NaN if the results do not record it
     * @param game whether the samples come from mode {@code game}, which takes one after each epoch. In the other
     *     modes, the time between samples is unrelated to the peers' epochs.
     * @param baselines the treatments that keep the links of the key {@code start}, with which the others begin
     * @param cost the column of the {@link CostSeries}
     */
    static List<Figure> of(
            List<Sample> samples, double warmupSeconds, boolean game, Set<Treatment> baselines, ResultColumn cost) {
        List<Figure> figures = new ArrayList<>();
        for (Map.Entry<Treatment.Setting, List<Sample>> group :
                Figures.groups(samples, sample -> sample.treatment().setting()).entrySet()) {
            String metric = group.getKey().metric();
            ToDoubleFunction<Sample> value = cost.equals(ResultColumn.COST) ? Sample::cost : Sample::pathCost;
            CostSeries.Kind kind = group.getValue().stream()
                    .map(sample -> CostSeries.Kind.of(
                            metric, value.applyAsDouble(sample), sample.pathCost(), sample.unreachablePairs() > 0))
                    .reduce(CostSeries.Kind.ALL_PAIRS, CostSeries.Kind::and);
            List<Sample> start = group.getValue().stream()
                    .filter(sample -> sample.epoch() == 1 && baselines.contains(sample.treatment()))
                    .toList();
            for (Quantity subject : subjects(metric, kind, value, game)) {
                figures.addAll(figure(subject, group.getKey(), group.getValue(), start, warmupSeconds, game));
            }
        }
        return figures;
    }

    private static String when(boolean game) {
        return game ? "at the end of each epoch" : "at each sample";
    }

    private static List<Quantity> subjects(
            String metric, CostSeries.Kind kind, ToDoubleFunction<Sample> cost, boolean game) {
        String when = when(game);
        return List.of(
                new Quantity(
                        COST_ID,
                        Figures.quantity(metric) + kind.words() + " over time",
                        "Mean over peers and seeds, with the links that exist " + when + ".",
                        kind.axisLabel(metric),
                        cost),
                new Quantity(
                        "rewired-time",
                        "Rewirings over time",
                        "Peers that changed at least one link "
                                + (game ? "in the epoch." : "since the previous sample."),
                        "peers that rewired",
                        Sample::rewiredPeers),
                new Quantity(
                        "efficiency-time",
                        "Efficiency over time",
                        "Mean over ordered pairs of present peers of 1/delay, with 0 for a pair without a path: how"
                                + " much of the overlay churn leaves usable.",
                        metric.equals("delay") ? "efficiency (1/ms)" : "efficiency",
                        Sample::efficiency),
                new Quantity(
                        "unreachable-time",
                        "Pairs without a path over time",
                        "Ordered pairs of present peers that no overlay path connects " + when + ".",
                        "pairs without a path",
                        Sample::unreachablePairs));
    }

    private static List<Figure> figure(
            Quantity subject,
            Treatment.Setting setting,
            List<Sample> samples,
            List<Sample> start,
            double warmupSeconds,
            boolean game) {
        List<Figure.Series> series = new ArrayList<>();
        boolean any = false;
        int epochs = samples.stream().mapToInt(Sample::epoch).max().orElse(0);
        String xLabel = xLabel(samples, epochs, game);
        double step = SECONDS.containsKey(xLabel) ? epochSeconds(samples) / SECONDS.getOrDefault(xLabel, 1.0) : 1;
        for (Map.Entry<String, List<Sample>> policy :
                Figures.groups(samples, sample -> sample.treatment().policy()).entrySet()) {
            Figure.Series curve = curve(subject.value, policy.getKey(), policy.getValue(), epochs, step);
            for (double y : curve.y()) {
                any |= y != 0 && !Double.isNaN(y);
            }
            curve = fromStart(curve, countsRewirings(subject) ? sample -> 0 : subject.value, start);
            if (subject.id.equals(COST_ID)) {
                Figure.Series missing =
                        curve(Sample::unreachableShare, policy.getKey(), policy.getValue(), epochs, step);
                double[] shares =
                        fromStart(missing, Sample::unreachableShare, start).y();
                curve = new Figure.Series(
                        curve.name(),
                        curve.x(),
                        curve.y(),
                        curve.half(),
                        curve.policy(),
                        DoubleStream.of(shares)
                                .mapToObj(share ->
                                        new Remark(Remark.NO_PATH + " " + when(game), 100 * share, false, false))
                                .toList());
            }
            series.add(curve);
        }
        if (!any || epochs < (start.isEmpty() ? 2 : 1)) {
            return List.of();
        }
        double warmupEpochs = warmupSeconds / epochSeconds(samples);
        return List.of(new Figure(
                subject.id,
                Figure.Kind.LINES,
                new Figure.Words(
                        subject.title,
                        subject.caption + (endsWhileRewiring(samples, epochs) ? CONTINUED : ""),
                        xLabel,
                        subject.label),
                setting,
                List.of(),
                series,
                warmupEpochs >= 1 ? warmupEpochs * step : Double.NaN));
    }

    /** Returns whether a simulation ends before the chart does, although its peers still change their links. */
    private static boolean endsWhileRewiring(List<Sample> samples, int epochs) {
        return Figures.groups(samples, sample -> List.of(sample.treatment(), sample.seed())).values().stream()
                .anyMatch(run -> run.size() < epochs && run.get(run.size() - 1).rewiredPeers() > 0);
    }

    private static double epochSeconds(List<Sample> samples) {
        return samples.get(0).timeSeconds() / samples.get(0).epoch();
    }

    /** Returns whether a text is one that {@link #xLabel} returns. */
    static boolean isTimeLabel(String label) {
        return SECONDS.containsKey(label) || label.matches("sample|epoch( \\(of .*)?");
    }

    private static String xLabel(List<Sample> samples, int count, boolean game) {
        double seconds = epochSeconds(samples);
        if (!game) {
            return seconds * count >= LONG_RUN ? "time (min)" : seconds > 0 ? "time (s)" : "sample";
        }
        return seconds > 0 ? "epoch (of " + DurationText.exact(seconds) + ")" : "epoch";
    }

    /** @param step the distance between two samples on the x axis */
    private static Figure.Series curve(
            ToDoubleFunction<Sample> quantity, String policy, List<Sample> samples, int epochs, double step) {
        List<List<Sample>> seeds =
                new ArrayList<>(Figures.groups(samples, Sample::seed).values());
        int width = (epochs + MAX_POINTS - 1) / MAX_POINTS;
        int points = width == 0 ? 0 : (epochs + width - 1) / width;
        double[] x = new double[points];
        double[] y = new double[points];
        double[] half = new double[points];
        for (int point = 0; point < points; point++) {
            int first = point * width;
            int end = Math.min(epochs, first + width);
            double[] values = new double[seeds.size()];
            for (int i = 0; i < values.length; i++) {
                double sum = 0;
                int count = 0;
                for (int epoch = first; epoch < end; epoch++) {
                    double value = quantity.applyAsDouble(at(seeds.get(i), epoch));
                    sum += Double.isNaN(value) ? 0 : value;
                    count += Double.isNaN(value) ? 0 : 1;
                }
                values[i] = count == 0 ? Double.NaN : sum / count;
            }
            Interval interval = Interval.of(values);
            x[point] = step * (first + 1 + end) / 2;
            y[point] = interval.mean();
            half[point] = interval.halfWidth();
        }
        return new Figure.Series(policy, x, y, half);
    }

    /** Returns a curve that begins at time 0 with the first samples of the untouched overlay, if there are any. */
    private static Figure.Series fromStart(Figure.Series curve, ToDoubleFunction<Sample> quantity, List<Sample> start) {
        if (start.isEmpty()) {
            return curve;
        }
        Interval first = Interval.of(start.stream().mapToDouble(quantity).toArray());
        return new Figure.Series(
                curve.name(),
                after(0, curve.x()),
                after(first.mean(), curve.y()),
                after(first.halfWidth(), curve.half()));
    }

    private static double[] after(double first, double[] others) {
        return DoubleStream.concat(DoubleStream.of(first), DoubleStream.of(others))
                .toArray();
    }

    private static boolean countsRewirings(Quantity subject) {
        return subject.id.equals("rewired-time");
    }

    private static Sample at(List<Sample> seed, int epoch) {
        return seed.get(Math.min(epoch, seed.size() - 1));
    }
}
