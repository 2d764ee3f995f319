/**
 * Carries published messages on a node. {@code node/docs/messages-design.md} explains the design. Start at
 * {@link egoist.node.topic.internal.NodeTopics}.
 *
 * <ul>
 *   <li>Publishing: {@code PublishQueue} collects messages into a {@code Body}, and {@code Signer} signs it and cuts it
 *       into chunks, which a {@code HashTree} binds to the signature.
 *   <li>Forwarding: {@code Engine} runs the protocol's core ({@code Core}) on the links that {@code LinkWatch} sees, and
 *       {@code Ingress} checks all that partners send.
 *   <li>Connections: {@code Lanes} holds a {@code Lane}, the send queue, for each partner. A {@code Channel} is one
 *       connection, and {@code FrameEncoder} and {@code FrameDecoder} translate its frames.
 *   <li>Subscribing: {@code Deliveries} applies the rules and finds gaps, and {@code Subscriptions} queues for readers.
 * </ul>
 *
 * <p>Nothing here runs on the peer's thread or uses the peer's connections, and no thread exists before the first message.
 */
@NullMarked
package egoist.node.topic.internal;

import org.jspecify.annotations.NullMarked;
