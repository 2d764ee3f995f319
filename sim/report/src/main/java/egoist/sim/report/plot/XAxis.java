package egoist.sim.report.plot;

import egoist.sim.report.NumberText;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.ValueAxis;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The range and the tick labels of a chart's x axis. The axis can be linear or logarithmic, or show a list of
 * categories.
 *
 * @param logarithmic whether the scale is logarithmic
 * @param ticks tick labels by x value
 */
record XAxis(double from, double to, boolean logarithmic, Map<Double, String> ticks) {
    /**
     * An x axis that shows numbers of peers is logarithmic if the largest number is at least this multiple of the
     * smallest.
     */
    private static final double LOG_AXIS_RATIO = 20;

    /** Largest range of integers in which every integer gets a tick. */
    private static final int MAX_UNIT_TICKS = 10;

    private static final double[] OF_TEN = {1, 2, 5};
    private static final double[] FINELY_OF_TEN = {1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8};

    /** Returns an axis for the chart's categories or, if x is numeric, for the given range. */
    static XAxis of(Figure figure, double min, double max) {
        List<String> names = figure.categories();
        if (!names.isEmpty()) {
            Map<Double, String> ticks = new LinkedHashMap<>();
            for (int i = 0; i < names.size(); i++) {
                ticks.put((double) i, names.get(i));
            }
            return new XAxis(-0.5, names.size() - 0.5, false, ticks);
        }
        if (figure.id().endsWith("-n") && min > 0 && max >= LOG_AXIS_RATIO * min) {
            return powers(min / 1.1, max * 1.1);
        }
        if (figure.isDistribution()) {
            return paths(max);
        }
        boolean whole = figure.series().stream()
                .flatMapToDouble(series -> Arrays.stream(series.x()))
                .allMatch(x -> x == Math.rint(x));
        ValueAxis valueAxis = ValueAxis.between(min, max);
        double step =
                !whole ? valueAxis.step() : max - min <= MAX_UNIT_TICKS ? 1 : Math.max(1, Math.rint(valueAxis.step()));
        double margin = (max - min) * 0.03;
        Map<Double, String> ticks = new LinkedHashMap<>();
        for (long i = (long) Math.ceil(min / step - 1e-9); i * step <= max + margin + step * 1e-9; i++) {
            ticks.put(i * step, NumberText.text(i * step));
        }
        return new XAxis(min - margin, max + margin, false, ticks);
    }

    /**
     * Returns the axis of a distribution. It starts at zero, so that distances along it are proportional to the
     * values.
     */
    private static XAxis paths(double max) {
        ValueAxis valueAxis = ValueAxis.between(0, max);
        Map<Double, String> ticks = new LinkedHashMap<>();
        for (int i = 0; i * valueAxis.step() <= max * (1 + 1e-9); i++) {
            ticks.put(i * valueAxis.step(), NumberText.text(i * valueAxis.step()));
        }
        return new XAxis(0, max, false, ticks);
    }

    /** Returns a linear axis, with a margin for the markers at its ends. */
    static XAxis linear(ValueAxis valueAxis) {
        Map<Double, String> ticks = new LinkedHashMap<>();
        for (long i = Math.round(valueAxis.from() / valueAxis.step());
                i <= Math.round(valueAxis.to() / valueAxis.step());
                i++) {
            ticks.put(i * valueAxis.step(), NumberText.text(i * valueAxis.step()));
        }
        double margin = 0.03 * (valueAxis.to() - valueAxis.from());
        return new XAxis(valueAxis.from() - margin, valueAxis.to() + margin, false, ticks);
    }

    /** Returns a logarithmic axis. */
    static XAxis powers(double from, double to) {
        return powers(from, to, OF_TEN);
    }

    /** Returns a logarithmic axis on which values can be read that differ by a fifth. */
    static XAxis finePowers(double from, double to) {
        return powers(from, to, FINELY_OF_TEN);
    }

    private static XAxis powers(double from, double to, double[] parts) {
        Map<Double, String> ticks = new LinkedHashMap<>();
        for (double power = Math.pow(10, Math.floor(Math.log10(from))); power <= to; power *= 10) {
            for (double part : parts) {
                if (part * power >= from && part * power <= to) {
                    ticks.put(part * power, NumberText.text(part * power));
                }
            }
        }
        return new XAxis(from, to, true, ticks);
    }

    /** Returns the position of a value on the axis, from 0 at the left end to 1 at the right. */
    double share(double x) {
        return logarithmic ? Math.log(x / from) / Math.log(to / from) : to > from ? (x - from) / (to - from) : 0.5;
    }
}
