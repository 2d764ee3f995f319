package egoist.node.view;

/**
 * A callback through which a program follows the events of a running node, such as changes of links and measured
 * round-trip times. Register it with {@link NodeView#listen}. The node calls it on the node's own threads, so
 * implementations must return quickly and never throw.
 */
public interface NodeListener {
    /** Called for each state change of the node. */
    void happened(NodeEvent event);

    /**
     * Called when a round-trip time has been measured.
     *
     * @param peer the global id of the other end
     */
    default void roundTrip(String peer, long micros) {}

    /** Called when a newer announcement enters the link-state database. */
    default void announced(Announced newer) {}

    /** Called with the duration of each decision of the policy, whether or not it changed the node's links. */
    default void decided(long micros) {}

    /** Called with the time that a local application's stream took to reach its service. */
    default void streamOpened(long micros) {}

    /** Called when a stream to a service of this node ends or is refused. */
    default void accessed(StreamAccess access) {}
}
