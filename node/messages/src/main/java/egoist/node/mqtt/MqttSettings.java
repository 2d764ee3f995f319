package egoist.node.mqtt;

import egoist.node.Endpoint;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of a node's MQTT server, from the section {@code mqtt} of the node's configuration. They give the
 * server's address and password file, limit its sessions, and say when it acknowledges a published message.
 *
 * @param tokenFile the file with the password of all clients
 * @param clients the maximum number of connected clients
 * @param sessions the maximum number of persistent sessions, connected or not
 * @param sessionExpiry the longest time for which a session waits for its client
 * @param confirm whether a message is acknowledged only when a neighbouring node has received it
 */
public record MqttSettings(
        Endpoint listen, Path tokenFile, int clients, int sessions, Duration sessionExpiry, boolean confirm) {
    /** Returns these settings with another address. */
    public MqttSettings at(Endpoint address) {
        return new MqttSettings(address, tokenFile, clients, sessions, sessionExpiry, confirm);
    }
}
