package egoist.node.stream.tcp;

/**
 * The reason why a forwarded TCP connection (a <em>stream</em>) currently makes no progress. The node shows this reason
 * to its operator.
 */
public enum Stall {
    /** The stream has no route, or its route is silent. */
    ROUTE,
    /** The stream has a new route, but earlier data can only come over the previous one, which is silent. */
    PREVIOUS_ROUTE,
    /** The other node is heard, but data to or from it take many seconds on their way. */
    DELIVERY,
    /** Acknowledgements are stuck behind data that the local application does not read, and no second circuit brings them. */
    SECOND_CIRCUIT,
    /** The service has not accepted the connection. */
    CONNECTING,
    /** The application at this end does not read. */
    LOCAL_READER,
    /** The application at the other end does not read. */
    REMOTE_READER;

    /** Returns whether the cause lies between the two nodes, and not with an application. */
    public boolean isInNetwork() {
        return this != CONNECTING && this != LOCAL_READER && this != REMOTE_READER;
    }
}
