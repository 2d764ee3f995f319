/**
 * Writes the CSV files of a result folder. Start reading at {@link ResultFiles}, which describes the files and writes
 * them, and at {@link SimulationRows}, which formats the rows of one simulation. The other classes format single files.
 * The package {@code egoist.sim.result} declares the columns, and {@code egoist.sim.report.results} reads the files
 * back.
 */
@NullMarked
package egoist.sim.report.csv;

import org.jspecify.annotations.NullMarked;
