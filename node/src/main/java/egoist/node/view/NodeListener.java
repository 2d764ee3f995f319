package egoist.node.view;

/** Receives the events of a node, on the node's own threads. Implementations must return quickly and never throw. */
public interface NodeListener {
    /** An event for the log. */
    void happened(NodeEvent event);

    /**
     * A round trip was measured.
     *
     * @param peer the global id of the other end
     */
    default void roundTrip(String peer, long micros) {}

    /** A newer announcement of an origin became valid. */
    default void announced(Announced newer) {}

    /** The policy made a decision, with or without a change, in this time. */
    default void decided(long micros) {}

    /** A stream of an application here reached its service in this time. */
    default void streamOpened(long micros) {}

    /** A stream to a service of this node ended or was refused. */
    default void accessed(StreamAccess access) {}
}
