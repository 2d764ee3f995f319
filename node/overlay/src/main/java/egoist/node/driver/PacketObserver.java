package egoist.node.driver;

import egoist.protocol.forwarding.dissemination.Packet;

/**
 * A callback that sees the packets in which a node receives and forwards published messages, for example to measure
 * delivery times or to drop packets in an experiment. Other nodes are identified by the small integers that this node's
 * protocol code uses for them.
 *
 * <p>The methods may be called on different threads, but never concurrently. They must return quickly.
 */
public interface PacketObserver {
    /** Called for each packet from a neighbour, before the node acts on it. */
    default void received(int from, Packet packet) {}

    /** Called for each received copy of a message's chunk; {@code fresh} says whether the node lacked that chunk. */
    default void arrived(Packet.Piece piece, boolean fresh) {}

    /** Returns whether the node really sends a packet, whose frame has the given size. */
    default boolean sends(Packet packet, int bytes) {
        return true;
    }
}
