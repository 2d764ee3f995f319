package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.view.NodeProblem;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * Warns the operator that connections were refused because a configured limit, such as {@code limits.streams}, was
 * reached. Each warning stays in the node's list of problems for a minute after the latest refusal. The class is
 * thread-safe.
 */
final class ReachedLimits {
    private static final long SHOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final StreamContext context;
    private final Map<String, Long> reachedNanos = new ConcurrentSkipListMap<>();
    private List<NodeProblem> reported = List.of();

    ReachedLimits(StreamContext context) {
        this.context = context;
    }

    /** Records a refusal by this node or another, with a text that names the setting. */
    void reached(String text) {
        reachedNanos.put(text, context.hops().nanos());
    }

    /** Records that a member's new streams to a service are refused, so that others keep room. Returns the text. */
    String share(GlobalId client, GlobalId exit, int service, String limit) {
        String text = "port " + service + " of " + context.label(exit) + " has too many connections from "
                + context.label(client) + ", so the rest of " + limit + " is kept for other services and members";
        reached(text);
        return text;
    }

    /** Forgets all refusals, because this node no longer carries streams. */
    void clear() {
        reachedNanos.clear();
        report();
    }

    synchronized void report() {
        long now = context.hops().nanos();
        reachedNanos.values().removeIf(reached -> now - reached > SHOWN_NANOS);
        List<NodeProblem> problems = reachedNanos.keySet().stream()
                .map(text -> NodeProblem.warning(NodeProblem.Cause.RESOURCES, text))
                .toList();
        if (!problems.equals(reported)) {
            reported = problems;
            context.reporter().problems("stream-limits", problems);
        }
    }
}
