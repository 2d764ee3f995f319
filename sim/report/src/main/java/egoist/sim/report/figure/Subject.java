package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import java.util.List;
import java.util.function.Function;

/**
 * A quantity to plot on the y axis of a chart, such as the mean path cost. It has the chart's title and caption, and a
 * function that reads the quantity from a row of averaged simulation results.
 *
 * @param label label of the y axis
 * @param remark returns what must stand beside the value of a row
 */
record Subject(
        String id,
        String title,
        String caption,
        String label,
        Function<Summary.Row, Interval> value,
        Function<Summary.Row, Remark> remark) {
    /** Creates a quantity that needs no remarks. */
    Subject(String id, String title, String caption, String label, Function<Summary.Row, Interval> value) {
        this(id, title, caption, label, value, row -> Remark.NONE);
    }

    /** Reads the quantity from some rows. */
    ResultSeries of(List<Summary.Row> rows) {
        return new ResultSeries(
                id,
                new ResultSeries.Names(title, caption, label),
                rows.stream()
                        .map(row -> new ResultSeries.Value(
                                row.policy(), row.treatment(), value.apply(row), remark.apply(row)))
                        .toList());
    }
}
