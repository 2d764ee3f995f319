/**
 * An MQTT server through which clients of MQTT 3.1, 3.1.1 and 5 publish and subscribe to the overlay's messages.
 * {@code node/docs/mqtt.md} describes it for users. Start reading at {@link MqttServer}, and then at
 * {@link MqttConnection}.
 *
 * <p>This package stores no messages itself. Messages that a client has not yet read or acknowledged stay in the node's
 * subscriptions and its message store. In comments, labels such as MQTT-3.1.2-24 refer to statements of the 3.1.1
 * specification.
 *
 * <ul>
 *   <li>Packets: {@code ClientSocket} reads and writes whole packets, within the memory limit of {@code PacketMemory}.
 *       {@code PacketSyntax} checks the packets, and {@code Codec} decodes and encodes them. {@code PlainPackets} is a
 *       shortcut for the most common ones.
 *   <li>Connections: an {@code MqttConnection} reads a client's packets, its {@code PacketHandler} acts on them, and
 *       its {@code Sender} writes replies and messages.
 *   <li>MQTT sessions: {@code Sessions} holds an {@code MqttSession} for each client id. A session has its topic
 *       filters ({@code SessionFilters}), the unacknowledged messages to the client ({@code Window}), and the ids of
 *       the messages from the client ({@code PublishedIds}). {@code SessionStore} keeps sessions on disk.
 * </ul>
 *
 * <p>Each connection has a thread that reads. It also gets a thread that writes, once the client subscribes or waits
 * for a message to be confirmed. Until then, the server's shared {@code Acknowledger} may write to the connection.
 *
 * <p>Locks are taken in this order: {@code Sessions}, {@code MqttSession}, the node's subscriptions, {@code Sender},
 * {@code PublishedIds}. None of them is held during I/O.
 */
@NullMarked
package egoist.node.mqtt;

import org.jspecify.annotations.NullMarked;
