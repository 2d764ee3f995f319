package egoist.node.view.route.internal;

/**
 * A stream or UDP flow that has no working route.
 *
 * @param number its serial number at this node
 * @param startsHere whether this node is the client's, which is the one that looks for a route
 * @param id the member at its other end
 * @param name that member's name, or empty
 */
public record WaitingStream(long number, boolean startsHere, String id, String name, String reason) {}
