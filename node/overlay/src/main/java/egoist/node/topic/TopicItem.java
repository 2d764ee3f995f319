package egoist.node.topic;

/**
 * One item that an application reads from a {@link Subscription}: either a published message ({@link TopicMessage}) or
 * a report that messages were missed ({@link TopicGap}).
 */
public sealed interface TopicItem permits TopicMessage, TopicGap {
    String topic();

    /** Returns the id of the member that published, as 32 hexadecimal digits. */
    String source();

    /** Returns the source's name if that name refers to it on this node, otherwise its id. */
    String sourceName();
}
