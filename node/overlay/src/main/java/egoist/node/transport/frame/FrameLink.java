package egoist.node.transport.frame;

import egoist.node.transport.member.KnownNode;

/**
 * The sending side of an open connection to another node. It queues frames (length-prefixed messages) for writing, so
 * no method blocks.
 */
public interface FrameLink {
    /**
     * Returns the node record, the signed statement of keys and addresses, that the other end presented in the
     * handshake.
     */
    KnownNode node();

    /** Returns the local id of the other end. */
    int local();

    /** Queues a frame for writing. */
    void send(OutgoingFrame frame);

    /**
     * Returns whether the record of the node with that local id has yet to be sent on this connection, and marks it as
     * sent.
     */
    boolean owesRecord(int id);

    /** Returns whether so much is waiting to be written that a frame which may be lost should be dropped. */
    default boolean isBacklogged() {
        return false;
    }
}
