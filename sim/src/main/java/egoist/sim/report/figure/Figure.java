package egoist.sim.report.figure;

import egoist.sim.report.results.Treatment;
import java.util.List;

/**
 * One figure: curves of policies with confidence bands or stacked bars, as numbers.
 *
 * @param id kind of figure, for example {@code cost-k}; with its setting it names the figure in a run
 * @param setting of its values; n or k is 0 if it is on an axis
 * @param categories of stacked bars, one bar each; of curves the names of the places 0, 1, ... of x, empty where x is a number
 * @param warmup the x at which the warm-up ends in a figure over time; otherwise NaN
 */
public record Figure(
        String id,
        Kind kind,
        Words words,
        Treatment.Setting setting,
        List<String> categories,
        List<Series> series,
        double warmup) {
    /** How it is drawn. */
    public enum Kind {
        /** Curves y over x. */
        LINES,
        /** One stacked bar per category; each series is a layer, its y in the order of the categories. */
        BARS
    }

    /**
     * What is written at a figure.
     *
     * @param caption one or two sentences on how to read it
     */
    public record Words(String title, String caption, String xLabel, String yLabel) {}

    /**
     * One curve or layer.
     *
     * @param name the policy, or the layer of a stacked bar
     * @param half half widths of the 95 % confidence intervals of {@code y}, NaN where there is none
     */
    public record Series(String name, double[] x, double[] y, double[] half) {}

    public Figure {
        categories = List.copyOf(categories);
        series = List.copyOf(series);
    }

    /** A figure without a warm-up. */
    public Figure(
            String id,
            Kind kind,
            Words words,
            Treatment.Setting setting,
            List<String> categories,
            List<Series> series) {
        this(id, kind, words, setting, categories, series, Double.NaN);
    }

    /** Returns whether y is a share from 0 to 1 and x the value at which it is reached. */
    public boolean isDistribution() {
        return id.equals(PathFigures.ID) || id.equals(PropagationFigures.CURVE_ID);
    }

    /** Returns whether intervals are drawn as error bars, because x is not a number or bands would cover each other. */
    public boolean hasErrorBars() {
        return !categories.isEmpty() || BandOverlap.isHeavy(this);
    }

    /** Its upright axis. */
    public Ruler ruler() {
        return isDistribution() ? new Ruler(0, 1, 0.2) : Ruler.of(this);
    }
}
