package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import java.util.function.Function;

/**
 * A quantity to plot, with its chart texts and a function that reads it from a row of the summary.
 *
 * @param label label of the y axis
 */
record Subject(String id, String title, String caption, String label, Function<Summary.Row, Interval> value) {}
