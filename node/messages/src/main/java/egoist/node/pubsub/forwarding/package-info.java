/**
 * Carries published messages between nodes. A publishing node groups its messages into signed <em>batches</em>, which
 * travel from its {@code SigningQueue} to the {@code Inbox} of each receiving node. This package knows nothing about
 * subscribers or about storing messages on disk. Start reading at {@link Engine}.
 *
 * <ul>
 *   <li>Forwarding: {@code Engine} runs the forwarding protocol ({@code Core}, which other comments call <em>the
 *       core</em>) over the overlay links that {@code LinkWatch} reports. {@code Signer} signs a batch and cuts it into
 *       chunks, and {@code Ingress} checks everything that neighbours send.
 *   <li>Connections: {@code Lanes} holds a send queue ({@code Lane}) for each neighbour. A {@code Channel} is one
 *       connection, and {@code FrameEncoder} and {@code FrameDecoder} translate its frames.
 * </ul>
 */
@NullMarked
package egoist.node.pubsub.forwarding;

import org.jspecify.annotations.NullMarked;
