package egoist.node.driver.internal;

import egoist.protocol.forwarding.internal.Packet;

/**
 * Sees the packets with which a node spreads published messages. Partners and sources have their local ids. The methods
 * run on several threads, but one at a time, and must return quickly.
 */
public interface PacketObserver {
    /** Called for each packet from a partner, before the node acts on it. */
    default void received(int from, Packet packet) {}

    /** Called for each copy of a chunk; it is fresh if the node lacked it. */
    default void arrived(Packet.Piece piece, boolean fresh) {}

    /** Returns whether the node really sends a packet, whose frame has the given size. */
    default boolean sends(Packet packet, int bytes) {
        return true;
    }
}
