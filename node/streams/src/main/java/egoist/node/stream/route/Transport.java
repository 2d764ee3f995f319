package egoist.node.stream.route;

/**
 * The protocol, TCP or UDP, with which a route was measured. Measurements are kept separately for each protocol,
 * because networks often throttle or block only UDP.
 */
public enum Transport {
    TCP,
    UDP
}
