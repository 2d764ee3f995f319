/**
 * Formats the tables and warnings that the simulator's commands print. Start reading at {@link ResultTable}, which
 * formats the mean results, and at {@link PolicyNotes}, which warns if a scenario compares policies under unequal
 * conditions.
 *
 * <ul>
 *   <li>{@link ComparisonTable}, {@link GroupTable}, {@link MeasureTable} and {@link ModeTables} format further tables.
 *       The table of a ranking is in the package {@code egoist.sim.report.compare}.
 *   <li>The other classes whose names end in {@code Notes} write further warnings about a scenario.
 *       {@link PeerKnowledge} lets one of them compare what the policies know.
 *   <li>{@link PeerStory} and {@link OwnPaths} implement {@code egoist sim trace}, which explains from the result files
 *       how one peer changed its links.
 * </ul>
 */
@NullMarked
package egoist.sim.report.text;

import org.jspecify.annotations.NullMarked;
