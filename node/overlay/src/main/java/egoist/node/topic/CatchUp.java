package egoist.node.topic;

/**
 * Selects which earlier messages a subscriber receives when it subscribes to a topic filter, before it receives newly
 * published messages.
 */
public enum CatchUp {
    /** Nothing. */
    NONE,
    /**
     * The retained message of each matching topic, as in MQTT. If the node still has to fetch a retained message, that
     * message follows when it arrives.
     */
    RETAINED,
    /**
     * The retained messages, and also the messages and reports of loss from the last {@link MessageSettings#retention},
     * as far as the node still holds them.
     */
    RECENT
}
