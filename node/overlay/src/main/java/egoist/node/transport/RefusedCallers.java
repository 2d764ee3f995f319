package egoist.node.transport;

import egoist.node.transport.link.LinkContext;
import egoist.node.view.NodeProblem;
import java.util.List;

/**
 * Warns the operator if this node has refused an incoming connection while it knows no other member of the overlay. The
 * likely cause is that this node has a wrong copy of the overlay's shared key. A node usually notices a wrong key when
 * its own outgoing connections are refused. A node without bootstrap addresses opens no connections, so it needs this
 * warning. Thread-safe.
 */
final class RefusedCallers {
    /** Refused members try again at least every 30 s. */
    static final long FORGET_NANOS = 90_000_000_000L;

    private static final List<String> REASONS = List.of("admission", "refused-admission");

    private final LinkContext context;
    private String first = "";
    private long lastNanos;

    RefusedCallers(LinkContext context) {
        this.context = context;
    }

    /** Notes the failed handshake of an incoming connection. */
    synchronized void failed(String host, String reason) {
        if (REASONS.contains(reason)) {
            first = isRecent() ? first : host; // a changed text would be logged again
            lastNanos = context.clock().nanos();
        }
    }

    private boolean isRecent() {
        return !first.isEmpty() && context.clock().nanos() - lastNanos < FORGET_NANOS;
    }

    synchronized List<NodeProblem> problems() {
        if (!isRecent() || !context.directory().others().isEmpty()) {
            return List.of();
        }
        return List.of(NodeProblem.warning(
                NodeProblem.Cause.SECRETS,
                "this node knows no member, and has refused a node at " + first
                        + "; if that is a member, check that both have the same overlay key"));
    }
}
