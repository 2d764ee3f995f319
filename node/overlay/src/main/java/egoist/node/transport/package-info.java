/**
 * The network layer of a node. It exchanges frames with other nodes on TLS connections, sends pings over UDP, and
 * validates all input. All its limits assume a hostile network. Start reading at {@link NodeTransport}, which assembles
 * the services on the sockets of a {@code TransportBase}.
 *
 * <p>The rest of the node sends and receives through four classes:
 *
 * <ul>
 *   <li>{@link NodeTransport} for the messages of the overlay protocol.
 *   <li>{@link HopConnections} for the TCP connections of applications.
 *   <li>{@link DatagramPort} for the UDP datagrams of applications.
 *   <li>{@link MessageLinks} for published messages.
 * </ul>
 *
 * <p>{@code LinkTransport} holds the protocol's connections. {@code DialSchedule} and {@code Healing} find lost members
 * again. {@code Reach}, {@code OwnReach} and {@code CallReceiver} deal with members behind a NAT or firewall. The
 * classes named {@code ...Dispatch} pass messages and events between the parts. From the lowest layer upwards, the
 * subpackages are {@code socket}, {@code member}, {@code frame}, {@code admission}, {@code link}, {@code peer} and
 * {@code probe}.
 *
 * <p>The comments use these terms. The <em>peer</em> is the overlay protocol that runs in this node. A node's
 * <em>record</em> is its signed statement of its name, addresses and keys. In a <em>call-back</em>, a node that cannot
 * be dialled opens the connection itself, on request. The code calls a node behind a NAT or firewall {@code hidden},
 * the members that forward requests to it {@code vias}, and a bootstrap node a {@code roster}.
 *
 * <p>One thread accepts connections, one receives datagrams, and one does the periodic work ({@code Housekeeping}).
 * Each connection has a reader thread and a writer thread. A watchdog ({@code Deadlines}) closes sockets that miss a
 * deadline, because no socket option limits the time of a slow handshake or a blocked write. Sending never blocks the
 * thread that runs the protocol.
 *
 * <p>Datagrams often pass two NATs that connections do not pass. Two members behind NATs therefore ping each other by
 * UDP only after one has connected to the other. Otherwise they would choose links that cannot open.
 *
 * <p>Three techniques for passing a NAT are left out:
 *
 * <ul>
 *   <li>Punching holes for TCP fails with random ports, and every forwarded connection would need a hole of its own.
 *   <li>Guessing ports, UPnP and STUN serve cases that relays already cover.
 *   <li>A link through a relay would cost as much as a path that the overlay has already.
 * </ul>
 *
 * <p>A node behind a NAT tells its peer about each connection that it opens. Announcements travel over links, so a
 * member would otherwise miss the return of its only neighbour.
 */
@NullMarked
package egoist.node.transport;

import org.jspecify.annotations.NullMarked;
