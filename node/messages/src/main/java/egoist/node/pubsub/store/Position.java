package egoist.node.pubsub.store;

/**
 * Records how far this node has read the log in which another node stores its published messages, so that this node can
 * resume there after a restart.
 *
 * <p>This node must skip messages that are older than its subscription to their topic (the setting {@code topics}). The
 * record therefore also identifies a change of that setting which is known to be older than all unread messages.
 *
 * @param sequence the sequence number of the last message that was handled, or {@link #NONE}
 * @param highest the highest sequence number that was ever handled. It exceeds {@code sequence} if the other node has
 *     lost the end of its log
 * @param settled the id of a period, or 0 for none. A period is a time during which the setting {@code topics} did not
 *     change, and later periods have higher ids. All messages from before this period have been handled
 * @param empty the id of a period during which the other node was seen running without a log, or 0 for none
 */
public record Position(long sequence, long highest, long settled, long empty) {
    public static final long NONE = -1;

    public boolean isKnown() {
        return sequence != NONE;
    }
}
