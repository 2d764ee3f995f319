package egoist.node.runtime;

import egoist.protocol.message.Message;
import egoist.protocol.message.ViewMessage;

/**
 * The interface through which a node's network code passes its input to the state machine that runs the overlay
 * protocol. The input consists of validated messages, ping results, and reports of lost connections. Other nodes are
 * identified by small integers that are local to this process. Implementations must not block.
 */
public interface PeerInput {
    /**
     * Delivers a validated message to the peer. {@code from} is the sender's local id, or the id that stands for the
     * bootstrap node.
     */
    void message(int from, Message message);

    /**
     * Delivers the reply to a ping.
     *
     * @param roundTripMicros measured at the sockets, excluding the other end's processing time
     * @param anew whether pings have switched between UDP and TCP since the last reply
     */
    void pong(int from, long roundTripMicros, int loadThousandths, boolean anew);

    /**
     * Delivers the reply to a survey.
     *
     * @param reply its time of sending is relative to its arrival, and so is the negative round trip
     */
    default void surveyed(int from, ViewMessage reply) {}

    /**
     * Reports that the last connection to a node broke and redialling failed, so the peer should drop its links with
     * that node.
     */
    void neighbourLost(int local);

    /**
     * Reports a successful connection to another node, if this node is behind a NAT or firewall or the other node was
     * missing.
     */
    default void reached(int local) {}

    /** Reports that the local id of a former member now names another node. */
    default void idReused() {}
}
