/**
 * Opens and holds the TLS connections between nodes. Start reading at {@link LinkConnection}. {@code Dialler} opens a
 * connection, {@code Handshake} authenticates the node at its other end, and {@code OpenLinks} holds all open
 * connections. {@code LinkContext} has the services that these classes share.
 *
 * <p>A member behind a NAT or firewall cannot be dialled, so {@code CallRequests} asks it to open the connection
 * itself, which is called a call-back. {@code ReachCheck} uses call-backs to detect whether this node is behind a NAT
 * or firewall. If it is, {@code RendezvousPeers} chooses the reachable members that forward other members' requests to
 * it.
 */
@NullMarked
package egoist.node.transport.link;

import org.jspecify.annotations.NullMarked;
