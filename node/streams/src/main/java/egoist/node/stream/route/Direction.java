package egoist.node.stream.route;

/** The direction in which a node has counted lost packets on a route to another member. */
public enum Direction {
    /** From this node to the destination. */
    OUTBOUND,
    /** From the destination to this node. */
    INBOUND,
    /** There and back, as for a probe whose answer is missing. Half of the loss is attributed to each direction. */
    ROUND_TRIP
}
