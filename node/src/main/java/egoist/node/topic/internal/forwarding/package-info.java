/**
 * Carries batches between nodes, from an {@code Outbox} to an {@code Inbox}. This package knows neither the store nor subscribers.
 *
 * <ul>
 *   <li>Forwarding: {@code Engine} runs the protocol's core ({@code Core}) on the links that {@code LinkWatch} sees.
 *       {@code Signer} signs a body and cuts it into chunks, and {@code Ingress} checks all that partners send.
 *   <li>Connections: {@code Lanes} holds a {@code Lane}, the send queue, for each partner. A {@code Channel} is one
 *       connection, and {@code FrameEncoder} and {@code FrameDecoder} translate its frames.
 * </ul>
 */
@NullMarked
package egoist.node.topic.internal.forwarding;

import org.jspecify.annotations.NullMarked;
