/**
 * Carries the overlay protocol's messages over the connections between nodes, together with each node's signed
 * statement of its keys and addresses. Start reading at {@link MessageSender}, which encodes outgoing messages, and
 * {@link InboundFrames}, which decodes incoming ones. {@code AnnouncementGate} verifies the signatures of link-state
 * announcements, so that no neighbour can forge them.
 */
@NullMarked
package egoist.node.transport.peer;

import org.jspecify.annotations.NullMarked;
