/**
 * Provides the building blocks for reading the data files that users supply, above all measured delays and bandwidths
 * between hosts. The readers of the individual file formats are in {@code egoist.sim.data.format}.
 * {@code sim/docs/measured-data.md} describes the formats for users.
 *
 * <p>Start reading at {@link DataFile}, {@link ReadOptions} and {@link Measurements}. They are the input file, the
 * user's settings for reading it, and the resulting matrix.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Files: {@code DataFile} opens files and pipes. It decompresses gzip with {@code BoundedGzipStream}, and reads
 *       Excel workbooks with {@code Spreadsheet}.
 *   <li>Tables: {@code TableDialect} detects the separators, and {@code CellReader} and {@code Table} split the rows.
 *       {@code TableHeader} finds the header, and {@code Heading} and {@code EndRole} interpret its words.
 *       {@code TableBuilder} converts other formats to a table.
 *   <li>Numbers: {@code Amount}, {@code Unit}, {@code MissingValues} and {@code ValueScale} turn text into values.
 *   <li>Matrices: {@code PairValues} builds a matrix from individual measurements, and {@code Topology} builds one from
 *       the links of a graph. {@code MatrixCleaner} removes placeholders for missing values, and fills in a missing
 *       triangle. {@code NodeLabels} adds the hosts' names from a separate file, and {@code NodeRule} says what is no
 *       host.
 *   <li>Graphs: {@code LinkDirection} finds the columns that state a direction, and {@code UnreadGraphs} refuses the
 *       formats that are not read.
 *   <li>Reports to the user: {@code FileSummary} says how a file was interpreted, with the classes of
 *       {@code egoist.sim.input}. {@code OddRows} finds suspicious hosts, and {@code NeededSettings} makes one refusal
 *       name all missing settings.
 * </ul>
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>A user's setting overrides detection. A reader makes a choice itself only if a documented rule leaves one
 *       candidate, and it records the choice in {@code ReadChoices}. Otherwise it throws a {@code DataException} that
 *       names the setting to give.
 *   <li>An interpretation of a table must explain the whole table. A unit is either stated or the usual one for the
 *       format; it is never guessed from the values.
 *   <li>Stored values are integers: one-way microseconds or kbit/s, and -1 for a pair that was not measured.
 *   <li>Any input leads to a result or a {@code DataException}. Every data structure that grows with the file has a
 *       fixed limit or is checked by {@code HeapLimit}.
 *   <li>A matrix is read in one pass, with no allocation for a plain number, because 5,000 hosts mean 25 million
 *       values.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Implementations of {@code FileFormat} have no state and can be shared between threads. A {@code DataFile} caches
 * what it has read, so only one thread may use it.
 */
@NullMarked
package egoist.sim.data;

import org.jspecify.annotations.NullMarked;
