package egoist.node.view;

/**
 * Diagnostic values for this node's connection to another node: the length of the send queue, the other node's penalty
 * points for sending invalid input, and the difference between the two nodes' clocks.
 *
 * @param peer the global id of the other end
 * @param waiting the number of frames queued for sending
 * @param forfeited the other node's penalty points for invalid input; they decay over ten minutes, and 100 points cause
 *     a ban
 * @param clockAheadMillis how far the other node's clock was ahead of this node's at the handshake
 */
public record LinkHealth(String peer, int waiting, double forfeited, long clockAheadMillis) {}
