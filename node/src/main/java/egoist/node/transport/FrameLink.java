package egoist.node.transport;

/** The sending side of a connection to another node. No method blocks. */
interface FrameLink {
    /** Returns the record that the other end presented. */
    KnownNode node();

    /** Returns the small id of the other end. */
    int local();

    /** Returns whether the connection accepts frames. */
    boolean isOpen();

    /** Queues a frame for writing. */
    void send(Outgoing frame);

    /** Returns whether the record of that node was not sent here yet. The call counts as sending it. */
    boolean owesRecord(int id);
}
