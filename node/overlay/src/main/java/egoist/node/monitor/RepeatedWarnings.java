package egoist.node.monitor;

import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import egoist.node.view.NodeProblem.Cause;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Shows a recurring warning, such as a failure to create a thread, as a problem in the node's status. It handles the
 * warnings for which no component can tell when the cause is gone. A warning becomes a problem when it occurs twice
 * within ten minutes, and stops being one after ten minutes without it. This class is thread-safe.
 */
public final class RepeatedWarnings {
    /** Twice the longest pause between the attempts of a node that is refused. */
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int BRIEF_ID = 8;

    /**
     * The kind of problem for each event reason. Warnings about a single stream, a single client or another node's
     * input are not listed, and are only counted.
     */
    private static final Map<String, Cause> CAUSES = Map.ofEntries(
            Map.entry("duplicate-id", Cause.IDENTITY),
            Map.entry("equivocation", Cause.IDENTITY),
            Map.entry("self-conflict", Cause.IDENTITY),
            Map.entry("accept-failed", Cause.RESOURCES),
            Map.entry("no-thread", Cause.RESOURCES),
            Map.entry("connections-dialling", Cause.RESOURCES),
            Map.entry("forwarding-failed", Cause.POLICY),
            Map.entry("clock-skew", Cause.CLOCK),
            Map.entry("message-listener", Cause.INTERNAL),
            Map.entry("messages-failed", Cause.INTERNAL),
            Map.entry("peer-failed", Cause.INTERNAL),
            Map.entry("thread-failed", Cause.INTERNAL),
            Map.entry("udp-receive", Cause.INTERNAL));

    private final LongSupplier nanoClock;
    private final Map<String, Latest> byReason = new ConcurrentSkipListMap<>();

    private record Latest(NodeProblem problem, long nanos, boolean repeated) {}

    public RepeatedWarnings(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    public void happened(NodeEvent event) {
        Cause cause = CAUSES.get(event.reason());
        // A handshake that fails for one of these reasons is listed among the refusals.
        if (cause == null || (event.kind() != NodeEvent.Kind.WARNING && cause != Cause.RESOURCES)) {
            return;
        }
        String about = cause == Cause.RESOURCES || event.peer().length() < BRIEF_ID
                ? ""
                : "node " + event.peer().substring(0, BRIEF_ID) + ": ";
        NodeProblem problem =
                NodeProblem.warning(cause, about + event.detail() + " (repeatedly, within the last ten minutes)");
        long now = nanoClock.getAsLong();
        byReason.compute(
                event.reason(),
                (same, last) -> new Latest(problem, now, last != null && now - last.nanos < QUIET_NANOS));
    }

    public List<NodeProblem> current() {
        long now = nanoClock.getAsLong();
        return byReason.values().stream()
                .filter(last -> last.repeated && now - last.nanos < QUIET_NANOS)
                .map(Latest::problem)
                .toList();
    }
}
