/**
 * Serves MQTT 3.1, 3.1.1 and 5 clients from the topics of a node; see {@code node/docs/mqtt.md}. Start at
 * {@link egoist.node.mqtt.internal.MqttServer}. The package stores no messages: unread and unacknowledged ones stay in the
 * node's subscriptions and store. Labels such as MQTT-3.1.2-24 name statements of the 3.1.1 specification.
 *
 * <ul>
 *   <li>Bytes: {@code ClientSocket} reads and writes whole packets within {@code PacketMemory}, {@code PacketSyntax} checks
 *       them, and {@code Codec} translates them, the common ones through {@code PlainPackets}.
 *   <li>Connections: a {@code Connection} acts on a client's packets, and its {@code Sender} writes replies and messages.
 *   <li>Sessions: {@code Sessions} holds a {@code Session} for each client id, with its {@code SessionFilters}, the
 *       {@code Window} of messages to the client, and the {@code PublishedIds} of those from it. {@code SessionStore} keeps them on disk.
 * </ul>
 *
 * <p>A connection has a thread that reads, and one that writes once the client subscribes or waits for a confirmation.
 * Until then, the server's {@code Acknowledger} may write for it.
 * The lock order is {@code Sessions}, {@code Session}, the node's subscriptions, {@code Sender}, {@code PublishedIds}.
 * None of them is held during I/O.
 */
@NullMarked
package egoist.node.mqtt.internal;

import org.jspecify.annotations.NullMarked;
