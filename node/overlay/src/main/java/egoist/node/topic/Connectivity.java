package egoist.node.topic;

import egoist.io.Labels;

/**
 * Whether a node can currently exchange published messages with the other members of its overlay. Messages that are
 * published on the node itself reach its local subscribers in every state.
 */
public enum Connectivity {
    /** The node has a link, or has lost its last one within the last few seconds. */
    CONNECTED,
    /** The node has no link. When it has one again, subscribers get what they missed, or a gap. */
    CUT_OFF,
    /** The members refuse the node, because it was removed or because its key or certificate is no longer valid. */
    REMOVED;

    /** Returns the name that users see, such as {@code cut-off}. */
    public String label() {
        return Labels.of(this);
    }
}
