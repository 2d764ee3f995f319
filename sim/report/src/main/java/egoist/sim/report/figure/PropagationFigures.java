package egoist.sim.report.figure;

import egoist.sim.application.propagation.Propagation;
import egoist.sim.messages.DeliveryLog;
import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.MeasureMean;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the charts of how long a message takes to reach a given share of the peers. A time is drawn only if the
 * message reached that share with every random seed, because the mean of only the successful seeds would be too low.
 */
final class PropagationFigures {
    /** The application propagation, or the messages that peers publish during a run. */
    enum Kind {
        APPLICATION(
                "propagation",
                "propagation-reached",
                Propagation.CURVE,
                "A point is left out if any message fell short of %s %%.",
                "A curve ends at the largest share that every message reached."),
        MESSAGES(
                "messages",
                DeliveryLog.DELIVERED,
                DeliveryLog.CURVE,
                "A point is left out if over 5 %% of a seed's messages fell short of %s %% by their deadline.",
                "A curve ends at the largest share that 95 % of each seed's messages reached by their deadline.");

        /** The start of the names of its measures and charts, and the id of its curves. */
        private final String prefix;

        private final String reached;
        private final String curve;
        private final String pointNote;
        private final String curveNote;

        Kind(String prefix, String reached, String curve, String pointNote, String curveNote) {
            this.prefix = prefix;
            this.reached = reached;
            this.curve = curve;
            this.pointNote = pointNote;
            this.curveNote = curveNote;
        }
    }

    /** Every run has this quantile, whose chart would add little to those of 90 and 99 %. */
    private static final String NOT_DRAWN = "95";

    private final Kind kind;
    private final Map<Treatment, List<MeasureMean>> means;
    /** The percentages whose times get a chart. */
    private final List<String> quantiles;
    /** What the shares are shares of. */
    private final String whole;

    /** Returns whether a chart's id, without its label, is that of a curve of the share reached over time. */
    static boolean isCurve(String id) {
        return Arrays.stream(Kind.values()).anyMatch(kind -> kind.prefix.equals(id));
    }

    PropagationFigures(Kind kind, List<MeasureMean> all, String whole) {
        Pattern quantile = Pattern.compile(kind.prefix + "-p([0-9.]+)-ms");
        this.kind = kind;
        this.whole = whole;
        this.means = Figures.groups(
                all.stream()
                        .filter(mean -> mean.measure().startsWith(kind.prefix + "-"))
                        .toList(),
                MeasureMean::treatment);
        this.quantiles = all.stream()
                .map(mean -> quantile.matcher(mean.measure()))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .filter(percent -> !percent.equals(NOT_DRAWN))
                .distinct()
                .toList();
    }

    /**
     * Returns the propagation quantities, such as the time to reach a share of the peers, to plot against each
     * variable of the run.
     */
    List<Subject> subjects(List<Summary.Row> rows) {
        List<Subject> subjects = new ArrayList<>();
        for (String percent : quantiles) {
            subjects.add(new Subject(
                    kind.prefix + "-p" + percent,
                    "Time to reach " + percent + " % of the " + whole,
                    "Mean over messages and seeds; less is better. "
                            + String.format(Locale.ROOT, kind.pointNote, percent),
                    "time to reach " + percent + " % (ms)",
                    row -> mean(row, kind.prefix + "-p" + percent + "-ms")));
        }
        if (rows.stream().anyMatch(row -> mean(row, kind.reached).mean() < 1)) {
            subjects.add(new Subject(
                    kind.reached,
                    "Share of the " + whole + " reached",
                    "Share of the " + whole + " that get a message at all, as a mean over messages and seeds.",
                    "share of " + whole + " reached",
                    row -> mean(row, kind.reached)));
        }
        if (kind == Kind.MESSAGES && !means.isEmpty()) {
            subjects.add(new Subject(
                    "messages-copies",
                    "Copies of a message",
                    "Bytes that peers received, divided by the bytes that were new to them; 1 is the least.",
                    "copies received",
                    row -> mean(row, "messages-copies")));
        }
        return subjects;
    }

    private Interval mean(Summary.Row row, String measure) {
        return complete(row, measure).stream()
                .filter(mean -> mean.at().isEmpty())
                .map(MeasureMean::value)
                .findFirst()
                .orElse(Interval.NONE);
    }

    private List<MeasureMean> complete(Summary.Row row, String measure) {
        Treatment treatment = row.treatment();
        List<MeasureMean> own = means.getOrDefault(treatment, List.of());
        Set<String> cutOff = own.stream()
                .filter(mean -> mean.measure().equals(DeliveryLog.CUT_OFF))
                .map(MeasureMean::at)
                .collect(Collectors.toSet());
        return own.stream()
                .filter(mean -> mean.measure().equals(measure)
                        && !cutOff.contains(measure + (mean.at().isEmpty() ? "" : ":" + mean.at()))
                        && mean.value().count() >= Math.max(1, row.cost().count()))
                .toList();
    }

    /** Returns the share of peers reached over time, one chart for each setting at a point of the sweep. */
    List<Figure> curves(Point point, List<Summary.Row> rows) {
        Figure.Words words = new Figure.Words(
                "Propagation of a message",
                "Time until a share of the " + whole
                        + " has a message, as a mean over messages and seeds; further left is"
                        + " better. " + kind.curveNote,
                "time since the message was sent (ms)",
                "share of " + whole + " reached");
        List<Figure> figures = new ArrayList<>();
        Figures.groups(rows, row -> new Treatment.Setting(row.metric(), row.peers(), row.degree(), point))
                .forEach((setting, policies) -> {
                    List<Figure.Series> series = policies.stream()
                            .map(this::curve)
                            .filter(curve -> curve.x().length > 0)
                            .toList();
                    if (!series.isEmpty()) {
                        figures.add(new Figure(kind.prefix, Figure.Kind.LINES, words, setting, List.of(), series));
                    }
                });
        return figures;
    }

    private Figure.Series curve(Summary.Row row) {
        List<MeasureMean> times = complete(row, kind.curve);
        double[] half = new double[times.size()];
        Arrays.fill(half, Double.NaN);
        return new Figure.Series(
                row.policy(),
                times.stream().mapToDouble(time -> time.value().mean()).toArray(),
                times.stream()
                        .mapToDouble(time -> Double.parseDouble(time.at()) / 100)
                        .toArray(),
                half);
    }
}
