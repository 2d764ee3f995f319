/**
 * Low-level support for a node's sockets: socket options, read and write buffers, and tunnels through an HTTP proxy.
 * Nothing here knows about members or about the overlay's protocol. Start reading at
 * {@link Sockets}, or at
 * {@link ProxyConnector} for the tunnels.
 */
@NullMarked
package egoist.node.transport.socket;

import org.jspecify.annotations.NullMarked;
