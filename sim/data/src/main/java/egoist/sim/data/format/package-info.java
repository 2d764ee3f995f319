/**
 * Reads each of the file formats in which users supply data: measured delays and bandwidths, network topologies, the
 * links of an overlay, and the weights of peers. It finds the format, the relevant columns and the units by fixed
 * rules, which {@code sim/docs/reference/data-files.md} documents. The invariants of {@code egoist.sim.data} also apply
 * here.
 *
 * <p>Start reading at {@link FileFormats}, which chooses the reader for a file of measurements. {@link LinkFile} and
 * {@link StakeFile} are the entry points for overlay links and for weights. To add a format of measurements, implement
 * {@link egoist.sim.data.FileFormat}, and list the class in {@code FileFormats}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Formats: the classes named {@code *Format} each read one format, except {@code PlainFormat}, which writes a
 *       matrix. {@code FieldLines}, {@code JsonInput} and {@code XmlInput} parse lines of text, JSON and XML for them.
 *   <li>Lists of pairs, which have one row for each measurement between two hosts: {@code PairListReader} runs the
 *       following steps. {@code PairTable} samples the table. {@code EndColumns} and {@code ValueColumn} choose the
 *       columns. {@code RowFilter} selects rows, {@code RowValues} applies units, and {@code GroupCheck} rejects a mix
 *       of different kinds of measurement. Most JSON layouts, Prometheus metrics, fping output and folders are first
 *       converted to such a list.
 *   <li>Matrices: {@code MatrixRows} collects the table cells, and {@code MatrixLayout} and {@code NamedAxes} separate
 *       the hosts' names from the values.
 *   <li>Graphs: the parser of each {@code GraphFormat}, such as {@code JsonGraph}, fills {@code GraphTables}, a table of
 *       nodes and one of links.
 *       {@code GraphFile} finds the names and the ends in them, for an overlay's links and for {@code GraphReader}, which
 *       makes a matrix.
 *   <li>Other tables: {@code Records} reads tables with one item in each row. The items are weights of peers
 *       ({@code StakeFile}), overlay links ({@code LinkTable}), or the periods during which hosts were online.
 *   <li>Checks against misreading: {@code UnusedColumns} looks for host names in the columns that would be ignored.
 *       {@code NeighbourBlocks} rejects two formats that resemble edge lists. {@code UnclearLinks} shows each possible
 *       interpretation of an ambiguous file of links.
 * </ul>
 *
 * <p>The formats are in one package because they share the code that chooses columns and rows.
 */
@NullMarked
package egoist.sim.data.format;

import org.jspecify.annotations.NullMarked;
