/**
 * What all kinds of overlay peer have in common: their configuration, and the interfaces between a peer and the program
 * that runs it. That program, called the peer's <em>driver</em>, is either the simulator or a real node. A peer is a
 * single-threaded state machine that does no I/O, so the driver supplies the time, random numbers and the network.
 * Start reading at {@link StateMachine}, which has a peer's inputs, and at {@link Environment}, which has its outputs.
 * Then read {@link egoist.protocol.fullview.Peer}, the peer that real nodes run by default.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>For drivers: {@code StateMachine}, {@code OverlayPeer}, {@code NodePeer}, {@code Timer} and {@code PeerStatus},
 *       which is filled from {@code Counters}.
 *   <li>A driver implements {@code Environment} and its parts {@code PeerListener}, {@code DriverFacts} and
 *       {@code PingShortcuts}, with the help of {@code BasicEnvironment} or {@code ForwardingEnvironment}.
 *   <li>Configuration: {@code PeerConfig}, {@code ProtocolKeys}, {@code PeerRecipe}, {@code ViewKind}, {@code PartialViewNeeds}, {@code RingOrder} and
 *       {@code LinkBias}.
 *   <li>{@code Bootstrap} is the server from which new peers get a list of members.
 *   <li>{@code ForeseenPings} lets the simulator skip predictable pings, and {@code LocalHealth} lengthens the timeouts
 *       of an overloaded peer.
 * </ul>
 *
 * <h2>Subpackages</h2>
 *
 * <ul>
 *   <li>The two kinds of peer: a peer in {@code fullview} knows all members and their links, and a peer in
 *       {@code partialview} knows only a sample of the members. {@code members} runs the latter on a real node.
 *   <li>{@code policy} has the algorithms by which a peer chooses its neighbours.
 *   <li>{@code message} has the messages that maintain the overlay, and {@code forwarding} spreads the messages that
 *       applications publish.
 *   <li>{@code overlay} has the graph of all links and its algorithms, and {@code metric} defines what a link costs.
 *   <li>{@code parameter}, {@code random} and {@code annotation} are utilities for all modules.
 * </ul>
 *
 * <p>{@code protocol/docs/glossary.md} defines the terms.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>A peer has no locks, so the driver must call it from one thread at a time.
 *   <li>The same inputs, times and random numbers produce the same outputs.
 *   <li>At most one request to run the policy, and at most one instance of each timer, is pending.
 *   <li>Any message may be lost or reordered. Any message except those between the policies of two peers may also be
 *       duplicated.
 * </ul>
 */
@NullMarked
package egoist.protocol;

import org.jspecify.annotations.NullMarked;
