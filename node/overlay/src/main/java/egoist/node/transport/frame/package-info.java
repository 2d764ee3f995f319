/**
 * Defines the wire formats of the frames on TCP connections and of the UDP probes, and queues the frames that wait to
 * be sent. Start reading at {@link Frames}. {@code Outbound} holds frames until a
 * connection to their receiver exists, and each connection has an {@code Outbox}. Senders see the connections only
 * through the interface {@code FrameLinks}, so their tests need no sockets.
 */
@NullMarked
package egoist.node.transport.frame;

import org.jspecify.annotations.NullMarked;
