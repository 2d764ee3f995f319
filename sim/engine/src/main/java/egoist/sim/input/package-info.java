/**
 * The values that describe a user's data file after it has been read. The simulators use them, and so do the file
 * readers of the module {@code sim/data}. All classes are immutable. Start reading at {@link ReadSummary}.
 *
 * <p>{@code egoist.sim.data.FileSummary} belongs here too. It keeps its package because supported types name it.
 *
 * <ul>
 *   <li>{@link ReadSummary}, with {@code ReadChoices}, {@code ValueRange} and {@code Estimate}, says how a file was
 *       interpreted.
 *       {@link DataException} says why it cannot be used.
 *   <li>{@link Node} is a host that a file names, and {@code GreatCircle} computes the distance between two locations.
 *       {@code NumberMeaning} says whether a number identifies such a host or a simulated peer.
 * </ul>
 */
@NullMarked
package egoist.sim.input;

import org.jspecify.annotations.NullMarked;
