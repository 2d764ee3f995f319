package egoist.node.pubsub.message;

import java.time.Duration;

/**
 * A handle to an MQTT client's registered last will: the message that is published on the client's behalf if the
 * client, its node or its machine fails. The MQTT server uses the handle to publish or cancel the will. No method
 * blocks.
 */
public interface Will {
    void cancel();

    /**
     * Publishes the will, unless its client has registered another one since, on any node.
     *
     * @param silence the time since the client's last packet. What was retained since then is newer than the will.
     */
    void publish(Duration silence);
}
