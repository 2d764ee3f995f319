package egoist.sim.report.figure;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.report.Treatment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The data of one chart of simulation results, independent of how it is drawn. The chart has either curves with
 * confidence intervals, usually one for each neighbour selection policy, or stacked bars.
 *
 * @param id the type of chart, such as {@code cost-k}; together with the setting it identifies the chart in a run
 * @param setting the parameter values shown; n or k is 0 if it varies along the x axis
 * @param categories labels of the positions 0, 1, ... on the x axis; empty if x is numeric
 * @param warmup the x at which the warm-up ends in a chart over time; otherwise NaN
 * @param caveats footnotes on the data of the whole study
 */
public record Figure(
        String id,
        Kind kind,
        Words words,
        Treatment.Setting setting,
        List<String> categories,
        List<Series> series,
        double warmup,
        List<String> caveats) {
    /** The id of the chart of the share of peers that messages have reached over time. */
    public static final String REACH_ID = "reach";

    /** The id of the chart of the missing paths around timed faults. */
    public static final String OUTAGE_ID = "outage-time";

    /**
     * The type of a chart.
     */
    public enum Kind {
        /** A line chart, with one curve for each data series. */
        LINES,
        /** One stacked bar per category. Each series is a layer, with its y values in the order of the categories. */
        BARS
    }

    /**
     * The texts of a chart.
     *
     * @param caption one or two sentences on how to read the chart
     */
    public record Words(String title, String caption, String xLabel, String yLabel) {}

    /**
     * One curve, or one layer of stacked bars.
     *
     * @param name name of the policy or layer
     * @param half half-widths of the 95 % confidence intervals of {@code y}; NaN where there is none
     * @param policy the policy that the curve belongs to, which has several curves in a chart of groups; empty if
     *     the curve runs through all policies
     * @param remarks one for each point; empty if the quantity needs none
     */
    public record Series(String name, double[] x, double[] y, double[] half, String policy, List<Remark> remarks) {
        /** Creates a curve that needs no remarks. */
        public Series(String name, double[] x, double[] y, double[] half, String policy) {
            this(name, x, y, half, policy, List.of());
        }

        /** Creates the only curve of a policy, or a layer. */
        Series(String name, double[] x, double[] y, double[] half) {
            this(name, x, y, half, name);
        }

        Series named(String other, String ofPolicy) {
            return new Series(other, x, y, half, ofPolicy, remarks);
        }
    }

    public Figure {
        categories = List.copyOf(categories);
        series = List.copyOf(series);
    }

    /** Creates a chart without caveats. */
    public Figure(
            String id,
            Kind kind,
            Words words,
            Treatment.Setting setting,
            List<String> categories,
            List<Series> series,
            double warmup) {
        this(id, kind, words, setting, categories, series, warmup, List.of());
    }

    /** Creates a chart without a warm-up period. */
    public Figure(
            String id,
            Kind kind,
            Words words,
            Treatment.Setting setting,
            List<String> categories,
            List<Series> series) {
        this(id, kind, words, setting, categories, series, Double.NaN);
    }

    /**
     * Returns whether the chart shows a cumulative distribution: y is a share from 0 to 1, and x is the value at which
     * that share is reached.
     */
    public boolean isDistribution() {
        return id.equals(PathFigures.ID) || id.equals(REACH_ID) || PropagationFigures.isCurve(MeasureLabels.plain(id));
    }

    /**
     * Returns whether the chart follows a simulation over time. The id alone does not tell, because it may end in the
     * name of a swept setting.
     */
    public boolean isOverTime() {
        return id.endsWith("-time") && TimeFigures.isTimeLabel(words.xLabel);
    }

    Figure with(Words otherWords, List<Series> otherSeries) {
        return new Figure(id, kind, otherWords, setting, categories, otherSeries, warmup, caveats);
    }

    public Figure withCaveats(List<String> others) {
        return new Figure(id, kind, words, setting, categories, series, warmup, others);
    }

    /** Returns what must stand below the chart, such as the share of the paths that its costs leave out. */
    public List<String> footnotes() {
        Map<String, List<Remark>> remarks = new LinkedHashMap<>();
        series.forEach(curve -> remarks.put(curve.name, curve.remarks));
        return Stream.concat(Remark.footnotes(remarks).stream(), caveats.stream())
                .toList();
    }

    /** Returns the seconds in one unit of the x axis; NaN if that axis is not a time. */
    double secondsPerUnit() {
        return TimeFigures.SECONDS.getOrDefault(words.xLabel, Double.NaN);
    }

    /** Returns whether intervals are drawn as error bars, because x is not a number or bands would cover each other. */
    public boolean hasErrorBars() {
        return !categories.isEmpty() || BandOverlap.isHeavy(this);
    }

    /** Returns the x up to which outliers do not stretch the y axis, or NaN. The first rewirings of a game are what its chart is about. */
    public double axisWarmup() {
        return id.equals("rewired-time") && words.xLabel.startsWith("epoch") ? Double.NaN : warmup;
    }

    /** Returns the range and tick spacing of the y axis. */
    public ValueAxis valueAxis() {
        return isDistribution() || GraphFigures.isCurve(MeasureLabels.plain(id))
                ? new ValueAxis(0, 1, 0.2)
                : ValueAxis.of(this);
    }
}
