/**
 * Carries the TCP connections of applications between members: from a port of this machine (the <em>entry</em>) to a service of
 * another member (the <em>exit</em>), directly or over one relay. {@code node/docs/design/streams.md} explains the design.
 *
 * <p>The protocol is in {@link egoist.node.stream.internal} and does no I/O. This package connects it to sockets and threads:
 *
 * <ul>
 *   <li>{@link egoist.node.stream.Streams} creates the parts, applies the rules and runs the timers.
 *   <li>Entry: {@code Forwards} and {@code Proxy} accept clients, and {@code OutboundStreams} carries them.
 *   <li>Exit: {@code InboundCircuits} accepts circuits and connects to services; {@code ExitRecords} writes the access log and
 *       PROXY headers.
 *   <li>Adapters: {@code SocketCircuit} (TLS, after {@code CircuitHandshake}), {@code SocketApplication} and {@code NodeOverlay}.
 *   <li>UDP: {@code UdpForwards} connects {@link egoist.node.stream.flow.internal} to {@code UdpSockets} and {@code Carriers}.
 *   <li>Names: {@code MemberNames} and {@code NameMemory}. Statistics: {@code StreamRegistry} and {@code StreamSnapshots}.
 * </ul>
 *
 * <p>Each circuit has a reader thread, which never writes to the network, and each stream has a thread that reads from its
 * application. {@code WriterPool} writes for readers and timers. All of them call the protocol under one {@code CoreLock}, which is
 * never held during I/O.
 */
@NullMarked
package egoist.node.stream;

import org.jspecify.annotations.NullMarked;
