package egoist.node.topic;

import java.nio.charset.StandardCharsets;

/**
 * A message whose source has been verified: by its signature, or by the authenticated connection on which the source itself
 * has sent it.
 *
 * @param incarnation identifies the run of the source; it increases when the source restarts
 * @param number counts the messages of this source, incarnation and topic from 1. It always increases, but jumps if the
 *     source has used so many other topics in between that it has forgotten this one. It is 0 for a will that this node
 *     delivers for its failed source.
 * @param payload the published bytes, in an array that belongs to the subscriber
 * @param retained whether this is the topic's retained message, published earlier. False for a message that arrives
 *     or is replayed in its source's order, even if it was published with {@link Topics#retain}.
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
