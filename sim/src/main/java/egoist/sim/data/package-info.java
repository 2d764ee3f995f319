/**
 * Reads measured networks and other tables from the files that researchers have. sim/docs/measured-data.md documents
 * the formats and rules for users. Start at {@link egoist.sim.data.Forms#read}, which takes a
 * {@link egoist.sim.data.DataFile} and the settings ({@link egoist.sim.data.Wanted}) and returns
 * {@link egoist.sim.data.Measurements} with a summary ({@link egoist.sim.data.Understood}). In public names, "form"
 * means file format.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Input: {@code DataFile} opens files and pipes, and unpacks gzip, encodings and workbooks with {@code input.internal}.
 *       {@code TableDialect} detects separators. {@code CellReader} and {@code Table} split tables, {@code FieldLines}
 *       generated text, {@code JsonInput} JSON and {@code XmlInput} XML.
 *   <li>Formats: the {@code *Format} classes implement {@code Form} and are listed in {@code Forms}.
 *   <li>Lists of pairs: JSON, Prometheus, fping and folders are converted to one table by {@code TableBuilder}.
 *       {@code PairTable} and {@code TableHeader} find its header. {@code EndColumns} and {@code ValueColumn} choose
 *       the columns by their {@code Heading}, {@code RowFilter} selects rows, {@code RowValues} applies units, and
 *       {@code GroupCheck} rejects mixed kinds of measurement. {@code PairCells} splits a cell with both ends, and
 *       {@code HostPorts} drops ports. {@code PairListReader} runs these steps, and {@code PairValues} combines repeated measurements.
 *   <li>Matrices: {@code MatrixRows} collects the cells, and {@code MatrixLayout} and {@code NamedAxes} separate names
 *       from values. {@code MatrixCleaner} then handles placeholders and omitted halves, for lists of pairs too.
 *   <li>Graphs: {@code GmlParser}, {@code GraphMlParser}, {@code NodeLinkJson} and {@code EdgeListFormat} feed {@code GraphReader}.
 *       {@code Topology} turns the links of every graph format into a matrix.
 *   <li>Records: {@code Records} reads stakes ({@code StakeFile}, {@code StakeColumns}), links ({@code LinkFile},
 *       {@code LinkTable}, {@code LinkGraph}, {@code AdjacencyList}, {@code AdjacencyLines}) and sessions with the parts for lists of pairs.
 *   <li>Checks: {@code UnusedColumns} finds node names in the columns that a reading leaves out. {@code LinkRows} adds
 *       the rules for links, whose nodes are often numbers. {@code NameChecks} and {@code HashNames} check the names in an
 *       adjacency list, {@code NeighbourBlocks} refuses two formats that resemble edge lists, and {@code LinkAdvice} words the remedies.
 *   <li>Other files: {@code NodeLabels} and {@code ServerNames} name nodes, and {@code PlainForm} writes a matrix.
 * </ul>
 *
 * <p>The formats stay in one package, because they share the rules for columns, units and missing values, and use
 * package-private members of the public types.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>A setting overrides detection. The reader chooses only if a documented rule leaves one candidate, and records
 *       the choice in {@code ReadChoices}. Otherwise it throws a {@code DataException} that names the setting.
 *   <li>A reading accounts for the whole table, and a refusal advises no setting that would drop most of it.
 *   <li>Stored values are integers: one-way microseconds or kbit/s, and -1 for a pair that was not measured.
 *   <li>Any input ends in a result or a {@code DataException}. Whatever grows with the file has a fixed limit or is
 *       checked by {@code HeapLimit}.
 *   <li>A matrix is read in one pass with no allocation for a plain number, because 5,000 nodes mean 25 million cells.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Formats have no state and can be shared. A {@code DataFile} caches what it has read, so only one thread may use
 * it.
 */
@NullMarked
package egoist.sim.data;

import org.jspecify.annotations.NullMarked;
