/**
 * The transport between nodes: frames on TLS connections, UDP probes, and the validation of all input. All limits
 * assume a hostile network. Start at {@link egoist.node.transport.NodeTransport}.
 *
 * <ul>
 *   <li>Connections: {@link egoist.node.transport.LinkTransport} accepts and dials ({@code Dialler},
 *       {@code Handshake}, {@code ConnectionQuota}); {@code OpenLinks} holds each {@code Connection}.
 *   <li>Sending: {@code MessageSender} encodes, {@code Outbound} queues until a connection exists, and {@code Outbox}
 *       queues per connection.
 *   <li>Receiving: {@code InboundFrames} decodes, {@code AnnouncementGate} verifies, and {@code Penalties} bans
 *       offenders.
 *   <li>Probes: {@code ProbeSocket}, {@code Pinger} and {@code Chirper}. {@code DatagramPort} shares their socket with
 *       UDP forwards.
 *   <li>Records: a <em>record</em> is a node's signed statement of its keys and addresses. {@code NodeRecords}
 *       verifies records, and {@code Directory} stores them and maps global ids to the peer's local ids.
 *   <li>Streams: {@link egoist.node.transport.Legs} opens the connections that carry application streams.
 *   <li>Published messages: {@link egoist.node.transport.MessageLinks} opens the connections that carry them.
 * </ul>
 *
 * <p>One thread accepts connections, one receives datagrams and one does {@code Housekeeping}. Each connection has a
 * reader and a writer thread. A watchdog ({@code Deadlines}) closes sockets that miss a deadline, because no socket
 * option bounds a slow handshake or a blocked write. Sending never blocks the peer's thread.
 */
@NullMarked
package egoist.node.transport;

import org.jspecify.annotations.NullMarked;
