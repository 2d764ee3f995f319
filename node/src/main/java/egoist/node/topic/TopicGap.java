package egoist.node.topic;

/**
 * Reports that a subscriber has missed messages of one source. It comes before that source's next message, unless the
 * missed messages are from an earlier run of the source.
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
        /** They did not reach this node in time: while others kept them, or before a newer retained message of their topic. */
        LOST,
        /** The subscriber read too slowly, so this node discarded them. */
        SLOW_SUBSCRIBER
    }
}
