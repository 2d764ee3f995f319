package egoist.node.transport;

import egoist.node.view.NodeEvent;
import egoist.node.view.StreamAccess;
import egoist.protocol.annotation.Internal;

/**
 * Receives events from the components of a node. Implementations must not block.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface Reporter {
    void happened(NodeEvent event);

    /** Reports that a stream to a service of this node ended or was refused. */
    default void accessed(StreamAccess access) {}

    /** Reports rejected input. */
    default void rejected(String from, String reason, String detail) {
        happened(new NodeEvent(NodeEvent.Kind.REJECTED, from, reason, detail));
    }
}
