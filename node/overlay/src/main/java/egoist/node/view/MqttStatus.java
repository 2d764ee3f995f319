package egoist.node.view;

import egoist.node.Endpoint;
import java.nio.file.Path;
import java.util.Map;

/**
 * A snapshot of a node's MQTT server, for the node's status and metrics. It gives the server's address, and counts its
 * clients, sessions and messages. The counters start at zero when the server opens its port.
 *
 * @param clients the connected clients
 * @param sessions the sessions, including those that wait for their clients
 * @param received the messages that clients have published
 * @param sent the messages written to clients, including repetitions
 * @param gaps the number of times that a subscriber has missed messages
 * @param rejected the refused connections, subscriptions and messages by reason, from a small fixed set
 */
public record MqttStatus(
        Endpoint listen,
        Path tokenFile,
        int clients,
        int sessions,
        long received,
        long sent,
        long gaps,
        Map<String, Long> rejected) {}
