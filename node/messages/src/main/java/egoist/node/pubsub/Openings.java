package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Standing;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps this node from requesting data that a newly started publisher is about to send anyway. Publishers store some of
 * their messages, so that nodes which have missed them can request them later. As soon as a newly started publisher has
 * any stored messages, it sends all nodes a summary of them, called an <em>opening</em>. A node that sees from the
 * opening that it has missed nothing need not send a request.
 *
 * <p>The publisher also announces its start through the membership protocol. If that announcement arrives first, this
 * node waits up to ten seconds for the opening. If the opening arrives first, this node treats the publisher as
 * started, and waits up to ten seconds for the announcement. Callers must hold the lock of {@link Deliveries}.
 *
 * <p>A newly started publisher sends its opening before any new message that it stores (a message for its log on disk,
 * a retained message or an MQTT last will). The opening has the same format as a reply to a request for stored
 * messages. It says where the publisher's log ends, so each node can check whether it has read the whole log.
 */
final class Openings {
    /** How long an opening waits for the member's record that announces the same run, and the other way round. */
    private static final int WAIT_SECONDS = 10;

    private final Map<GlobalId, Source> sources = new HashMap<>();

    private static final class Source {
        private long recordedRun;
        private long openedRun;
        private int secondsForRecord;
        private int secondsForOpening;

        private Source(long recordedRun) {
            this.recordedRun = recordedRun;
        }

        private void countDown() {
            secondsForRecord = Math.max(0, secondsForRecord - 1);
            secondsForOpening = Math.max(0, secondsForOpening - 1);
        }

        private void recorded(Standing standing) {
            if (standing.run() == openedRun) {
                secondsForRecord = standing.alive() ? 0 : secondsForRecord;
            } else if (standing.run() != recordedRun && standing.run() != 0) {
                secondsForRecord = 0;
                secondsForOpening = WAIT_SECONDS;
            }
            recordedRun = standing.run();
        }
    }

    void received(GlobalId id, long run) {
        Source source = sources.computeIfAbsent(id, key -> new Source(0));
        source.openedRun = run;
        source.secondsForRecord = WAIT_SECONDS;
        source.secondsForOpening = 0;
    }

    /** Returns whether a member's record has just announced a run whose opening has not arrived. */
    boolean isAwaited(GlobalId id) {
        Source source = sources.get(id);
        return source != null && source.secondsForOpening > 0;
    }

    /** Lets a second pass, and returns the members with the runs of those openings that are ahead of their records. */
    Map<GlobalId, Standing> poll(Map<GlobalId, Standing> members) {
        sources.values().forEach(Source::countDown);
        sources.entrySet().removeIf(one -> one.getValue().secondsForRecord == 0 && !members.containsKey(one.getKey()));
        Map<GlobalId, Standing> current = new HashMap<>(members);
        members.forEach((id, standing) -> {
            Source source = sources.computeIfAbsent(id, key -> new Source(standing.run()));
            source.recorded(standing);
            if (source.secondsForRecord > 0) {
                current.put(id, new Standing(source.openedRun, true, true));
            }
        });
        return current;
    }
}
