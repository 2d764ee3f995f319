/**
 * Measures how long a message takes to reach the peers when each forwards it, to all neighbours or by a rule. Start at {@link
 * egoist.sim.application.propagation.Propagation}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Model: {@code Relaying}, {@code Uplinks}, {@code SendingOrder}.
 *   <li>Simulation: {@code SpreadEngine} takes the links from a {@code Carriage} and the decisions from a {@code
 *       Forwarder}, and returns a {@code Spread}. {@code FirstArrivals} and {@code EveryCopy} are released entry points.
 *   <li>Pieces: a {@code PiecedMessage} keeps what peers have in a {@code PieceStore}, what they send in {@code
 *       PieceQueues} and what they ask for in {@code PieceRequests}. {@code RankModel} counts network coding.
 *   <li>Load: for the block {@code messages} with {@code repair: false}, a {@code LoadEngine} runs many messages, each a
 *       {@code Flight}, through the same {@code PieceQueues}.
 * </ul>
 *
 * <p>Times are in integer microseconds.
 */
@NullMarked
package egoist.sim.application.propagation;

import org.jspecify.annotations.NullMarked;
