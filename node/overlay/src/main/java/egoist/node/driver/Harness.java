package egoist.node.driver;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.protocol.Environment;
import egoist.protocol.StateMachine;
import egoist.protocol.fullview.Peer;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Hooks through which a test, or the simulator's mode {@code live}, controls and observes the protocol code inside a
 * real node. An implementation can intercept the messages and timers of the {@link Peer}, replace the node's
 * {@code Peer} with a differently configured one, and watch the packets of published messages. Nodes in production use
 * {@link #NONE}, which changes nothing.
 */
@FunctionalInterface
public interface Harness {
    /** The harness of a node in production, which changes nothing. */
    Harness NONE = driver -> driver;

    /**
     * A peer that the harness created.
     *
     * @param inputs receives the node's inputs for the peer
     * @param peer what the node reports on; its id must be 0
     */
    record Hosted(StateMachine inputs, Peer peer) {}

    /** Returns the environment on which the state machine acts, given that of the node. */
    Environment wrap(Environment driver);

    /**
     * Creates the peer in the environment that {@link #wrap} returned, or returns null to have the node create its
     * usual one.
     */
    default @Nullable Hosted host(Environment environment) {
        return null;
    }

    /** Returns the nodes that get the local ids from 1 on, in order. The data directory must then be new. */
    default List<GlobalId> members() {
        return List.of();
    }

    /** Returns the factor by which the node updates its status less often than usual, to save CPU time. */
    default int statusSlowdown() {
        return 1;
    }

    /** Returns the observers of the packets of published messages. */
    default List<PacketObserver> packetObservers() {
        return List.of();
    }

    /**
     * Called once the node has its port, before it sends or receives anything.
     *
     * @param peerThread runs actions on the peer's thread, between two inputs
     */
    default void attach(Endpoint endpoint, Executor peerThread) {}
}
