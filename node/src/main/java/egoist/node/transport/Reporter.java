package egoist.node.transport;

import egoist.node.view.NodeEvent;
import egoist.node.view.StreamAccess;

/** Receives the events of a node's parts. Implementations must not block. */
@FunctionalInterface
public interface Reporter {
    void happened(NodeEvent event);

    /** A stream to a service of this node ended or was refused. */
    default void accessed(StreamAccess access) {}

    /** Input was rejected. */
    default void rejected(String from, String reason, String detail) {
        happened(new NodeEvent(NodeEvent.Kind.REJECTED, from, reason, detail));
    }
}
