/**
 * Handles the addresses and names of nodes: where other nodes can reach this node, which IP addresses a host name has,
 * and which member a name refers to.
 *
 * <ul>
 *   <li>Start reading at {@link OwnEndpoints}, which chooses the addresses that this node advertises. It uses the
 *       machine's own addresses ({@code MachineAddresses}), and the addresses from which other nodes see this node
 *       connect. {@link LocalNetwork} is its interface to the operating system.
 *   <li>{@link DnsCache} resolves host names on threads of its own, so that a slow name server never blocks the protocol.
 *   <li>{@link UdpPort} sends each UDP reply from the address to which the request was sent. Both the node's own probes
 *       and the forwarded UDP ports use it.
 *   <li>{@link NameMatching} compares the names and ids of members.
 * </ul>
 */
@NullMarked
package egoist.node.address;

import org.jspecify.annotations.NullMarked;
