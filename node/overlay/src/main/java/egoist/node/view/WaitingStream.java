package egoist.node.view;

/**
 * Describes forwarded application traffic that is currently stalled, for example because the route to the member at the
 * other end has failed. Each instance stands for one TCP connection, or for one client's UDP datagrams. It includes a
 * text that tells the operator why the traffic is stalled.
 *
 * @param number its serial number at this node
 * @param needsRoute whether the network is the cause and this node is on the client's side, which must find a new route
 * @param id the member at its other end
 * @param name that member's name, or empty
 */
public record WaitingStream(long number, boolean needsRoute, String id, String name, String reason) {}
