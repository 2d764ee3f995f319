package egoist.node.stream.rule;

import egoist.node.identity.GlobalId;

/**
 * Resolves the names in {@link TopicRules} to the nodes that publish messages. Without a certificate authority, a name
 * is pinned to the first member that it refers to. Rules for topics and for streams share these pins.
 */
public interface SourceNames {
    /**
     * Returns whether a rule names the source of a message. Takes time in proportion to the number of members.
     *
     * @param claimed the name that the source states in its signed record
     */
    boolean admitsSource(Audience audience, GlobalId source, String claimed);

    /** Returns the name of a message's source if that name refers to it, otherwise its id. */
    String sourceName(GlobalId source, String claimed);

    /** Writes the pins that are not on the disk yet. */
    void save();
}
