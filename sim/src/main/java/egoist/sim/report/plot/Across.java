package egoist.sim.report.plot;

import egoist.sim.report.Numbers;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Ruler;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The x axis of a chart.
 *
 * @param byPowers whether the scale is logarithmic
 * @param marks tick labels by x value
 */
record Across(double from, double to, boolean byPowers, Map<Double, String> marks) {
    /** Ratio of the largest to the smallest number of peers from which the axis is logarithmic. */
    private static final double WIDE = 20;

    /** Largest range of integers in which every integer gets a tick. */
    private static final int FEW = 10;

    private static final double[] OF_TEN = {1, 2, 5};

    /** Returns an axis for the chart's categories or, if x is numeric, for the given range. */
    static Across of(Figure figure, double least, double most) {
        List<String> names = figure.categories();
        if (!names.isEmpty()) {
            Map<Double, String> marks = new LinkedHashMap<>();
            for (int i = 0; i < names.size(); i++) {
                marks.put((double) i, names.get(i));
            }
            return new Across(-0.5, names.size() - 0.5, false, marks);
        }
        if (figure.id().endsWith("-n") && least > 0 && most >= WIDE * least) {
            return powers(least / 1.1, most * 1.1);
        }
        if (figure.isDistribution()) {
            return paths(most);
        }
        boolean whole = figure.series().stream()
                .flatMapToDouble(series -> Arrays.stream(series.x()))
                .allMatch(x -> x == Math.rint(x));
        Ruler ruler = Ruler.between(least, most);
        double step = !whole ? ruler.step() : most - least <= FEW ? 1 : Math.max(1, Math.rint(ruler.step()));
        double room = (most - least) * 0.03;
        Map<Double, String> marks = new LinkedHashMap<>();
        for (long i = (long) Math.ceil(least / step - 1e-9); i * step <= most + room + step * 1e-9; i++) {
            marks.put(i * step, Numbers.text(i * step));
        }
        return new Across(least - room, most + room, false, marks);
    }

    /**
     * Returns the axis of a distribution. It starts at zero, so that distances along it are proportional to the
     * values.
     */
    private static Across paths(double most) {
        Ruler ruler = Ruler.between(0, most);
        Map<Double, String> marks = new LinkedHashMap<>();
        for (int i = 0; i * ruler.step() <= most * (1 + 1e-9); i++) {
            marks.put(i * ruler.step(), Numbers.text(i * ruler.step()));
        }
        return new Across(0, most, false, marks);
    }

    private static Across powers(double from, double to) {
        Map<Double, String> marks = new LinkedHashMap<>();
        for (double power = Math.pow(10, Math.floor(Math.log10(from))); power <= to; power *= 10) {
            for (double part : OF_TEN) {
                if (part * power >= from && part * power <= to) {
                    marks.put(part * power, Numbers.text(part * power));
                }
            }
        }
        return new Across(from, to, true, marks);
    }

    /** Returns the position of a value on the axis, from 0 at the left end to 1 at the right. */
    double share(double x) {
        return byPowers ? Math.log(x / from) / Math.log(to / from) : to > from ? (x - from) / (to - from) : 0.5;
    }
}
