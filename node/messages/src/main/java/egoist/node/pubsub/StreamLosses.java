package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Standing;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Content;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles holes in the sequence numbers of a publisher's incoming messages. A publisher keeps its <em>durable</em>
 * messages in a log on disk, from which this node can fetch them. If other messages are missing, this class tells the
 * subscribers that they have missed messages. Callers must hold the lock of {@link Deliveries}.
 *
 * <p>Messages travel in batches, and the header of a later batch can show what a hole contained. Nodes keep such
 * headers even after the batch is discarded or the publisher has restarted. If a hole contained only durable messages
 * and control messages, everything in it can be requested again, so the subscribers are not told of a loss. This node
 * still checks that the publisher's log has the missing durable messages, because the publisher may have lost its
 * database.
 */
final class StreamLosses {
    /** How long a gap waits for its source to show that only durable messages were lost. */
    private static final int DOUBT_SECONDS = 10;

    /** How long a gap waits while a running source owes an answer, which may be delayed on a slow line. */
    private static final int ASKING_SECONDS = 60;

    private final Intake intake;
    private final Recovery recovery;
    private final Positions positions;
    private final TopicContext context;

    /** The sources with missed batches that the subscribers have not been told about. */
    private final Set<SourceRun> unreported = new HashSet<>();

    StreamLosses(Intake intake, Recovery recovery, Positions positions, TopicContext context) {
        this.intake = intake;
        this.recovery = recovery;
        this.positions = positions;
        this.context = context;
    }

    boolean hasUnreported(SourceRun source) {
        return unreported.contains(source);
    }

    /** Notes a lost range. If it may have held plain messages, the next batch or else {@link #report} makes it a gap. */
    void add(SourceRun source, long first, long end, Content content) {
        if (content == Content.PLAIN) {
            source.next = source.next < 0 ? first : source.next;
            source.lostEnd = end;
            unreported.add(source);
            return;
        }
        GlobalId id = source.origin.member();
        advance(source, first, end, List.of());
        source.changedEnd = end;
        recovery.missed(id);
        if (content == Content.DURABLE) {
            source.unknownGaps++; // the numbers of topics no longer show what is missing
            source.logged.lost(source.origin.incarnation());
        }
        if (positions.follows(id)) {
            positions.ask(id);
        }
    }

    /** Notes a lost range of one of a source's earlier runs. This node has asked for the log when it met the current one. */
    void addEarlier(SourceRun source, long incarnation, Content content) {
        switch (content) {
            case PLAIN -> intake.reportUnknown(source, Set.of());
            case DURABLE -> source.logged.lost(incarnation);
            case CONTROL -> {}
        }
    }

    /** Moves past a range that has no message for this node. */
    void skip(SourceRun source, long first, long end) {
        if (unreported.contains(source) && first == source.lostEnd && !positions.follows(source.origin.member())) {
            // The batch after the range may still show how many messages were lost before it.
            source.next += end - first;
            source.lostEnd = end;
        } else {
            advance(source, first, end, List.of());
        }
    }

    /** Moves past a range of messages, and reports those that are missing before it. */
    void advance(SourceRun source, long first, long end, List<Body.Entry> entries) {
        if (unreported.remove(source) || (source.next >= 0 && first > source.next)) {
            lost(source, first, entries);
        }
        source.next = end;
    }

    /** Reports the lost messages below a number. If they may all be durable, or requests, the source's next entries decide. */
    private void lost(SourceRun source, long end, List<Body.Entry> following) {
        GlobalId id = source.origin.member();
        source.changedEnd = end;
        recovery.missed(id);
        boolean plain = !following.isEmpty() && following.get(0).isPlain();
        boolean marked = !following.isEmpty() && following.get(0).isMarked();
        boolean asks = positions.follows(id) || (!plain && !marked && context.listens(id));
        if (plain ? positions.logs(id) : marked || asks) {
            source.unknownGaps++; // the numbers of topics no longer show what is missing
            if (source.doubtedFrom < 0) {
                source.doubtedFrom = source.next;
                source.doubtedSeconds = 0;
            }
        } else {
            intake.report(source, end - source.next, following);
        }
        if (asks) {
            positions.ask(id);
        }
    }

    void endDoubt(SourceRun source, boolean report) {
        if (report && source.doubtedFrom >= 0) {
            intake.reportUnknown(source, Set.of());
        }
        source.doubtedFrom = -1;
    }

    void report() {
        for (SourceRun source : unreported) {
            lost(source, source.lostEnd, List.of());
            source.next = source.lostEnd;
        }
        unreported.clear();
    }

    /** Must be called once a second for each source. */
    void poll(SourceRun source) {
        if (source.doubtedFrom >= 0
                && ++source.doubtedSeconds
                        > (positions.awaitsPage(source.origin.member()) ? ASKING_SECONDS : DOUBT_SECONDS)) {
            endDoubt(source, true);
        }
        if (source.logged.isAwaited()) {
            awaitLog(source);
        }
    }

    private void awaitLog(SourceRun source) {
        GlobalId id = source.origin.member();
        Standing standing = context.members().getOrDefault(id, Standing.ABSENT);
        if (!standing.alive()) {
            recovery.known.holdsMessages(id);
        } else if (!(standing.answers() && positions.isBehind(id)) && source.logged.givesUp()) {
            intake.reportUnknown(source, Set.of());
        }
    }
}
