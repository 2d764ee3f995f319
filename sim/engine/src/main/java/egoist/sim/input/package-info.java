/**
 * The values that describe a user's data file after it has been read. The simulators use them, and so do the file
 * readers in {@code egoist.sim.data}, which the simulators must not use. All classes are immutable.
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
