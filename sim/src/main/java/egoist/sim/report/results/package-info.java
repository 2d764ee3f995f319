/**
 * Reads a run's result files, for reports, comparisons and traces. Start at
 * {@link egoist.sim.report.results.ResultFolder}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Reading: {@code ResultFolder}, {@code CsvTable}, {@code MeasuredFigure}, {@code InvalidResultsException}.
 *   <li>Values: {@code ResultRows}, {@code Treatment}, {@code Link}.
 * </ul>
 *
 * <p>The readers keep no state and never write. They accept the files of every released version: a column that was
 * added later reads as NaN or as empty.
 */
@NullMarked
package egoist.sim.report.results;

import org.jspecify.annotations.NullMarked;
