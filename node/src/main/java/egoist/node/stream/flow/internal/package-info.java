/**
 * The protocol of UDP forwards, as state machines without sockets, threads or a clock. {@code node/docs/design/udp.md}
 * explains the design. The types may change in any release.
 *
 * <ul>
 *   <li>{@code Flows} is the facade and the lock. It reaches the node through {@code FlowNetwork}.
 *   <li>Entry: {@code EntryFlows} assigns senders to flows, {@code EntryAssociation} keeps the carrier and the keys for
 *       one exit, and {@code Routes} measures and chooses the route.
 *   <li>Exit: {@code ExitFlows} and {@code ExitAssociation}. Relay: {@code DatagramRelay}.
 *   <li>Wire: {@code Message}; {@code Carrier} for messages in a stream; {@code Handshake}, {@code Session} and
 *       {@code ReplayWindow} for messages in datagrams.
 * </ul>
 */
@NullMarked
package egoist.node.stream.flow.internal;

import org.jspecify.annotations.NullMarked;
