package egoist.node.monitor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.runtime.EventSink;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Holds the list of problems that a node currently shows in its status, such as a full disk or an expired certificate.
 * Each component of the node replaces its own part of the list whenever it checks. This class emits one event when a
 * problem appears, and one when the problem is resolved.
 */
public final class Problems implements EventSink {
    private final Consumer<NodeEvent> events;

    @GuardedBy("this")
    private final Map<String, List<NodeProblem>> bySource = new TreeMap<>();

    private volatile List<NodeProblem> current = List.of();

    public Problems(Consumer<NodeEvent> events) {
        this.events = events;
    }

    /** Replaces the problems that one source, such as a component or a file, has reported. */
    public synchronized void update(String source, List<NodeProblem> problems) {
        List<NodeProblem> before = current;
        bySource.put(source, List.copyOf(problems));
        current = bySource.values().stream().flatMap(List::stream).distinct().toList();
        List<NodeProblem> added =
                current.stream().filter(problem -> !before.contains(problem)).toList();
        for (NodeProblem old : before) {
            // A problem whose text has only changed has not passed.
            if (!current.contains(old) && added.stream().noneMatch(problem -> problem.cause() == old.cause())) {
                report(NodeEvent.Kind.RESOLVED, old);
            }
        }
        added.forEach(problem -> report(NodeEvent.Kind.WARNING, problem));
    }

    @Override
    public void problems(String source, List<NodeProblem> problems) {
        update(source, problems);
    }

    private void report(NodeEvent.Kind kind, NodeProblem problem) {
        events.accept(new NodeEvent(kind, "", problem.cause().label(), problem.text()));
    }

    /** Reports something that does not last, such as a refused client. */
    @Override
    public void happened(NodeEvent event) {
        events.accept(event);
    }

    public List<NodeProblem> current() {
        return current;
    }

    /** Returns why the other members do not admit this node, if that is so. */
    public Optional<String> rejection() {
        return current.stream()
                .filter(problem -> problem.blocking() && problem.cause() == NodeProblem.Cause.CERTIFICATE)
                .map(NodeProblem::text)
                .findFirst();
    }

    /** Returns the texts of the blocking problems, or an empty string if there is none. */
    public String notReady() {
        return current.stream()
                .filter(NodeProblem::blocking)
                .map(NodeProblem::text)
                .collect(Collectors.joining("; "));
    }
}
