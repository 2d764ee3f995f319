package egoist.node.topic;

import java.nio.charset.StandardCharsets;

/**
 * A published message as a subscriber receives it, with its topic, its payload and the node that published it. The
 * publishing node's identity has been verified, either by its signature or because it sent the message itself over an
 * authenticated connection.
 *
 * @param incarnation identifies the run of the source; it increases when the source restarts
 * @param number counts the messages of this source, incarnation and topic from 1. It always increases, but jumps if the
 *     source has used so many other topics in between that it has forgotten this one. It is 0 for an MQTT last-will
 *     message that this node delivers because the source has failed.
 * @param payload the published bytes, in an array that belongs to the subscriber
 * @param retained whether this is the topic's retained message, published earlier. False for a message that arrives or
 *     is replayed in its source's order, even if it was published with {@link Topics#retain}.
 */
public record TopicMessage(
        String topic, String source, String sourceName, long incarnation, long number, byte[] payload, boolean retained)
        implements TopicItem {
    /** Creates a message that does not come from the retained ones. */
    public TopicMessage(String topic, String source, String sourceName, long incarnation, long number, byte[] payload) {
        this(topic, source, sourceName, incarnation, number, payload, false);
    }

    /** Returns the payload decoded as UTF-8. */
    public String text() {
        return new String(payload, StandardCharsets.UTF_8);
    }
}
