package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.wire.DurableWire.Page;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Detects that a publishing node has lost messages from its log, in which it keeps durable messages for other nodes to
 * fetch. This class covers two cases that the messages' sequence numbers do not reveal:
 *
 * <ul>
 *   <li>The publisher has restored an old backup of its log, and the backup ends with the last message that this node
 *       has read. Any later messages are lost, but this node sees no gap.
 *   <li>The publisher now runs without any log, and so answers no requests for messages.
 * </ul>
 *
 * <p>Each loss is reported once. Callers must hold the lock of {@link Deliveries}.
 */
final class LostLogs {
    /** A source that starts seems to have no log until it has read its store. */
    private static final int STARTING_SECONDS = 10;

    private final RunHistory runs;
    private final Positions positions;
    private final HeldWills wills;
    private final Map<GlobalId, Integer> secondsWithoutLog = new HashMap<>();

    LostLogs(RunHistory runs, Positions positions, HeldWills wills) {
        this.runs = runs;
        this.positions = positions;
        this.wills = wills;
    }

    /**
     * Takes a page before the position does, and returns whether it shows a restore that may have lost wanted messages.
     *
     * @param wantedForMillis how long this node had wanted the source's messages when the page was sent
     */
    boolean take(GlobalId id, Page page, long wantedForMillis) {
        runs.sawWithoutLog(id, false);
        if (!runs.sawRestored(id, page.getRestored())) {
            return false;
        }
        wills.forgotten(id, page.getRestored());
        long ageMillis = page.getNowMillis() - TimeUnit.MICROSECONDS.toMillis(page.getRestored());
        return positions.of(id).isKnown() || ageMillis <= wantedForMillis;
    }

    /** Notes a durable message, which may be far ahead of the record that announces its log. */
    void sawMessage(GlobalId id) {
        secondsWithoutLog.remove(id);
    }

    /** Lets a second pass for a member, and returns whether it runs without the log that it had. */
    boolean poll(GlobalId id, TopicContext.Standing standing) {
        if (standing.alive() && !standing.answers() && positions.logs(id)) {
            return secondsWithoutLog.merge(id, 1, Integer::sum) > STARTING_SECONDS && runs.sawWithoutLog(id, true);
        }
        secondsWithoutLog.remove(id);
        return false;
    }
}
