package egoist.node.runtime;

import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import egoist.node.view.StreamAccess;
import java.util.List;

/**
 * The callback through which the components of a node report events, warnings and lasting problems, for the node's log
 * and status. Implementations must not block.
 */
public interface EventSink {
    void happened(NodeEvent event);

    /** Reports that a stream to a service of this node ended or was refused. */
    default void accessed(StreamAccess access) {}

    /** Reports rejected input. */
    default void rejected(String from, String reason, String detail) {
        happened(new NodeEvent(NodeEvent.Kind.REJECTED, from, reason, detail));
    }

    /**
     * Replaces the current problems of one source, such as a component or a file. Repeating a list has no effect, and
     * an empty list ends the problems.
     */
    default void problems(String source, List<NodeProblem> current) {}

    /** Reports a warning about this node itself. */
    default void warn(String reason, String detail) {
        happened(new NodeEvent(NodeEvent.Kind.WARNING, "", reason, detail));
    }
}
