package egoist.node.pubsub;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.store.DurableLog;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Page;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies backpressure while this node fetches missed messages from a publisher's log. It delays the next request while
 * many messages are waiting to be written to this node's disk, or to be read by its subscribers. Callers must hold the
 * lock of {@link Deliveries}.
 *
 * <p>A log mixes all topics in one sequence, so waiting for one topic's slow subscriber would also delay the other
 * topics. This class therefore keeps track of the topics that the rest of the log is likely to contain. If any of those
 * topics has subscribers that all keep up, fetching does not wait for subscribers. In that case, a slow subscriber
 * loses its oldest messages, as it would with newly published messages.
 */
final class BacklogPace {
    /** A subscriber that is far behind, but still reading, can hold back the next page for this long. */
    private static final int MAX_CROWDED_SECONDS = 10;

    private final StoredSessions sessions;
    private final Subscriptions subscriptions;

    /** Some of the topics that each source's next pages are likely to bring. */
    private final Map<GlobalId, Set<String>> due = new HashMap<>();

    private long unreadBytes;
    private int crowdedSeconds;

    BacklogPace(StoredSessions sessions) {
        this.sessions = sessions;
        this.subscriptions = sessions.subscriptions;
    }

    /** Returns whether a source should name its later topics, which costs it a scan of its log. */
    boolean needsTopics() {
        return subscriptions.isFilling();
    }

    /** Takes a page. If it names no later topics, the next one is taken to resemble it. */
    void received(GlobalId id, Page page) {
        due.remove(id);
        if (!page.getLast()) {
            List<String> topics = page.getLaterTopicsCount() > 0
                    ? page.getLaterTopicsList()
                    : page.getItemsList().stream().map(Item::getTopic).toList();
            topics.stream().distinct().limit(DurableLog.MAX_LATER_TOPICS).forEach(topic -> postponed(id, topic));
        }
    }

    /** Notes that a later page will bring a message on a topic. */
    void postponed(GlobalId id, String topic) {
        Set<String> topics = due.computeIfAbsent(id, key -> new HashSet<>());
        if (topics.size() < 2 * DurableLog.MAX_LATER_TOPICS) {
            topics.add(topic);
        }
    }

    boolean holdsBack(GlobalId id) {
        return subscriptions.get(() -> sessions.isCrowded()
                || (subscriptions.isCrowded() && subscriptions.areAllReadSlowly(due.getOrDefault(id, Set.of()))));
    }

    /** Must be called once a second. */
    void poll() {
        long unread = subscriptions.unreadBytes();
        boolean crowded = subscriptions.get(() -> sessions.isCrowded() || subscriptions.isCrowded());
        crowdedSeconds = crowded && unread != unreadBytes ? crowdedSeconds + 1 : 0;
        unreadBytes = unread;
    }

    /** Returns whether this second may bring a request, even if that was held back when the last page arrived. */
    boolean mayAsk(GlobalId id) {
        return crowdedSeconds % MAX_CROWDED_SECONDS == 0 || !holdsBack(id);
    }
}
