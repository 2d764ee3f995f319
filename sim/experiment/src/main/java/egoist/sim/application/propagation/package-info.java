/**
 * Measures how long a broadcast message takes to reach the peers of an overlay. Each peer forwards the message either
 * to all its neighbours, or to those that a forwarding rule selects, as in gossip protocols. Start reading at {@link
 * Propagation}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Settings of the model: {@code Relaying} says how peers forward, {@code Uplinks} gives their upload bandwidths,
 *       and {@code SendingOrder} says which neighbour is served first.
 *   <li>Simulating one message: {@code PropagationEngine} takes the links from a {@code Carriage} and the forwarding
 *       decisions from a {@code Forwarder}, and returns the result as a {@code PropagationResult}.
 *   <li>Messages that are split into pieces: a {@code PiecedMessage} keeps the pieces that peers have in a {@code
 *       PieceStore}, those that they are sending in {@code PieceQueues}, and those that they have asked for in {@code
 *       PieceRequests}. {@code RankModel} models network coding.
 *   <li>Many messages at once, for a scenario with {@code messages.repair: false}: a {@code LoadEngine} sends all
 *       messages, each a {@code Flight}, through the same {@code PieceQueues}.
 * </ul>
 *
 * <p>Times are in integer microseconds.
 */
@NullMarked
package egoist.sim.application.propagation;

import org.jspecify.annotations.NullMarked;
