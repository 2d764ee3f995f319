package egoist.node.topic;

import java.nio.charset.StandardCharsets;

/**
 * A message whose source's signature has been verified.
 *
 * @param incarnation identifies the run of the source; it increases when the source restarts
 * @param number counts the messages of this source, incarnation and topic from 1
 * @param payload the published bytes, in an array that belongs to the subscriber
 */
public record TopicMessage(
        String topic, String source, String sourceName, long incarnation, long number, byte[] payload)
        implements TopicItem {
    /** Returns the payload decoded as UTF-8. */
    public String text() {
        return new String(payload, StandardCharsets.UTF_8);
    }
}
