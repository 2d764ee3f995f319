package egoist.node.topic;

/** What a {@link Subscription} yields: a message, or the report of missed messages. */
public sealed interface TopicItem permits TopicMessage, TopicGap {
    String topic();

    /** Returns the id of the member that published, as 32 hexadecimal digits. */
    String source();

    /** Returns the source's name if that name refers to it on this node, otherwise its id. */
    String sourceName();
}
