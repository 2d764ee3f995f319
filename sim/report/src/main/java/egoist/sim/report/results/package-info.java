/**
 * Reads the files of a result folder, so that reports and comparisons can be produced without simulating again. Start
 * reading at {@link ResultFolder}, which reads single files, and at {@link ObservationTable}, which presents all
 * results as one table for the statistical analysis.
 *
 * <ul>
 *   <li>Rows: {@link CsvTable} and {@link MeasureColumn} parse the files into the types of {@link ResultRows}.
 *       {@link GroupSummary} and {@link HistoryRewirings} derive further rows.
 *   <li>The manifest and the folder: {@link FolderModes}, {@link FolderNames}, {@link ManifestPaths} and
 *       {@link StoredFailures}. The code that writes a result folder shares these classes.
 *   <li>Convergence: {@link Trends} finds the {@link Trend} of a result from its {@link Series} and {@link RunPeriod}.
 * </ul>
 *
 * <p>The readers never write. They accept the files of every released version. A column that an older file lacks is
 * read as NaN or as empty text.
 */
@NullMarked
package egoist.sim.report.results;

import org.jspecify.annotations.NullMarked;
