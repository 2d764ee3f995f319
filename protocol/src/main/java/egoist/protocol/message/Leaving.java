package egoist.protocol.message;

/** Whether the origin of an announcement is about to leave. */
public enum Leaving {
    /** The origin is not leaving. */
    NO,
    /**
     * The origin is draining: it will leave soon, and forwards traffic only until others have found new paths. No peer
     * chooses it as a neighbour, and paths avoid it where possible, as with the overload bit of IS-IS and the maximum
     * metric of OSPF (RFC 6987).
     */
    DRAINS,
    /** The origin is draining and will return shortly. It remains a member while it restarts. */
    RESTARTS
}
