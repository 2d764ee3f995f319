package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Standing;
import egoist.node.pubsub.message.MessageClock;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records when this node was last out of touch with the overlay. During such an outage, another node could have joined,
 * published and left unnoticed. This node is out of touch while it is off, suspended or without links.
 *
 * <p>If a member that seemed to have failed comes back, it may only have been cut off from this node. Other nodes may
 * have joined through that member in the meantime, so its absence also counts as an outage of this node. The absence of
 * a member behind a NAT or firewall does not count, since no node can join through such a member. Callers must hold the
 * lock of {@link Deliveries}.
 */
final class Outages {
    /** A longer time between two polls shows that the process was paused, or the machine asleep. */
    private static final long PAUSE_MILLIS = 10_000;

    /** The time that a node may take to get its first link. */
    private static final long JOIN_MILLIS = 60_000;

    private final MessageClock clock;
    private final TopicContext context;
    private final Set<GlobalId> failed = new HashSet<>();
    private long latestMillis = Long.MIN_VALUE;
    private long polledMillis = Long.MAX_VALUE;
    private boolean joined;

    Outages(MessageClock clock, TopicContext context) {
        this.clock = clock;
        this.context = context;
    }

    /**
     * Must be called once a second. Returns the reachable members that were taken for failed, and have returned since
     * the last call.
     */
    Set<GlobalId> poll(Map<GlobalId, Standing> members) {
        Set<GlobalId> returned = new HashSet<>();
        failed.retainAll(members.keySet());
        members.forEach((id, member) -> {
            if (member.alive() && failed.remove(id)) {
                returned.add(id);
            }
        });
        long now = clock.millis();
        boolean cutOff = context.isCutOff();
        joined |= !cutOff;
        if (!returned.isEmpty()
                || now - polledMillis > PAUSE_MILLIS
                || (cutOff && (joined || clock.uptimeMillis() > JOIN_MILLIS))) {
            latestMillis = now;
        }
        polledMillis = now;
        return returned;
    }

    /** Notes that a member has gone without announcing that. */
    void failed(GlobalId id) {
        if (!context.isHidden(id)) {
            failed.add(id);
        }
    }

    /**
     * Returns the reachable members that are taken for failed. If one returns, this node may have been partitioned from
     * it.
     */
    Set<GlobalId> failed() {
        return Set.copyOf(failed);
    }

    /** Returns the end of the latest outage, as a {@link MessageClock#millis}. The time before this run counts as one. */
    long latestMillis() {
        return Math.max(latestMillis, clock.earlier(Long.MAX_VALUE));
    }
}
