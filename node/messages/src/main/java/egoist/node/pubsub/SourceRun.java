package egoist.node.pubsub;

import egoist.node.stream.rule.Audience;
import java.util.HashMap;
import java.util.Map;

/**
 * This node's state for the messages that it has received from one publishing node since that publisher started. It
 * records the next expected sequence number, and losses that subscribers have not been told about yet. It also caches
 * whether this node is configured to accept the publisher's messages. A publisher that restarts gets a new instance.
 * Not thread-safe.
 */
final class SourceRun {
    /** How long the result of resolving names is reused. Resolving takes time in proportion to the members. */
    private static final long NAMES_NANOS = 1_000_000_000L;

    Origin origin;

    /** The first message, counted over all topics, that was neither delivered nor reported; -1 at first. */
    long next = -1;

    /** The end of the last loss or entry that could have changed what a page says. */
    long changedEnd;

    /** The entries below this position are covered by a page that came before all of them. */
    long pageEnd;

    /** The end of the lost messages that have not been reported. */
    long lostEnd;

    /** The start of lost messages that need no gap if all of them were durable; -1 for none. */
    long doubtedFrom = -1;

    int doubtedSeconds;
    long unknownGaps;

    /** Shared by all incarnations of the source. */
    final LoggedRuns logged;

    private final TopicContext context;

    /** Whether each audience admits the source. Refusals last for one batch, because its name may become known. */
    private final Map<Audience, Boolean> admitted = new HashMap<>();

    private boolean refused;
    private boolean resolved;
    private long resolvedNanos;

    SourceRun(Origin origin, TopicContext context) {
        this(origin, context, new LoggedRuns());
    }

    SourceRun(Origin origin, TopicContext context, LoggedRuns logged) {
        this.origin = origin;
        this.logged = logged;
        this.context = context;
    }

    void resolve(long nowNanos) {
        if (!resolved || nowNanos - resolvedNanos >= NAMES_NANOS) {
            resolved = true;
            resolvedNanos = nowNanos;
            admitted.clear();
            String name = context.verifiedName(origin.member());
            origin = new Origin(origin.member(), origin.id(), name, origin.incarnation());
        } else if (refused) {
            admitted.values().removeIf(yes -> !yes);
        }
        refused = false;
    }

    boolean isIn(Audience audience) {
        boolean yes = admitted.computeIfAbsent(audience, key -> context.admits(key, origin));
        refused |= !yes;
        return yes;
    }
}
