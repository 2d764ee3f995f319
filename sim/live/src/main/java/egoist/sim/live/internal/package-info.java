/**
 * Runs a cell of mode live on real nodes in this process. Not part of the API. Start at {@code RealNodes}.
 *
 * <ul>
 *   <li>{@code CellNodes} follows the schedule of joins, departures and samples on the {@code CellClock}.
 *   <li>A {@code PeerSlot} holds the successive nodes of one peer, which {@code NodeFactory} starts.
 *   <li>{@code HostedPeer} is the peer in a node. {@code NodeUnderlay} applies the scenario's network to the node.
 *   <li>{@code CellCounters} and {@code DistortionMeter} count, and a {@code Moment} is what the simulator measures.
 * </ul>
 */
@NullMarked
package egoist.sim.live.internal;

import org.jspecify.annotations.NullMarked;
