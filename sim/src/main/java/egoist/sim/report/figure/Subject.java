package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import java.util.function.Function;

/**
 * A quantity that has one value for each row of the summary, with the texts of its figures.
 *
 * @param label of the y axis
 */
record Subject(String id, String title, String caption, String label, Function<Summary.Row, Interval> value) {}
