/**
 * Summarizes replications and writes them as tables and CSV files. Start at {@link egoist.sim.report.Summary}.
 *
 * <p>A <em>cell</em> is one policy in one setting (metric, n, k and point of the sweep) with one seed, and a
 * <em>replication</em> is its result. A <em>world</em> is the network that a seed generates. In this package a
 * <em>figure</em> is a numeric result column; in the subpackages {@code figure} and {@code plot} it is a chart.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Statistics: {@code Summary}, {@code MeasureSummary}, {@code Interval}, and {@code Findings}
 *       for assertions.
 *   <li>CSV files: {@code ResultFiles} writes the rows from {@code CellRows}, {@code PathFile}, {@code RewiringFile}
 *       and {@code MeasureFiles}.
 *   <li>Standard output: {@code ResultTable}, {@code TerminalTable}, {@code MeasureTable},
 *       {@code MarkdownText}.
 *   <li>Number formats: {@code Numbers}, {@code Decimals}.
 *   <li>Subpackages: {@code results} reads the files back for {@code compare}, {@code trace} and {@code figure};
 *       {@code html} and {@code plot} draw the charts.
 * </ul>
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Output is identical on every machine and JDK, and for any number of threads.
 *   <li>Released CSV columns keep their names and order.
 * </ul>
 *
 * <p>{@code ResultFiles} is not thread-safe.
 */
@NullMarked
package egoist.sim.report;

import org.jspecify.annotations.NullMarked;
