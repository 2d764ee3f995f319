package egoist.node.topic;

/**
 * A notice that tells a subscriber that it has missed messages from one publishing node. The notice normally arrives
 * before that publisher's next message. If the publisher has restarted since it sent the missed messages, the notice
 * may arrive after newer messages.
 *
 * @param topic the topic of the missed messages, or a filter that covers them if their topics are not known
 * @param missed the number of missed messages on this topic, or {@link #UNKNOWN}
 */
public record TopicGap(String topic, String source, String sourceName, long missed, Reason reason)
        implements TopicItem {
    /** The count if this node cannot know it. The messages may all have been on other topics, or have been delivered before. */
    public static final long UNKNOWN = -1;

    /** Where the messages were lost. */
    public enum Reason {
        /**
         * The messages did not reach this node in time: other nodes had already discarded them, or a newer retained
         * message on their topic arrived first.
         */
        LOST,
        /** The subscriber read too slowly, so this node discarded them. */
        SLOW_SUBSCRIBER
    }
}
