package egoist.node.topic.internal;

import egoist.node.identity.GlobalId;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.internal.message.DurableWire.Testament;
import egoist.node.topic.internal.message.MessageCounters;
import egoist.node.topic.internal.store.Database;
import egoist.node.topic.internal.store.Store;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/**
 * All that a node knows about messages, apart from forwarding them: what it publishes, stores, retains and delivers. It has
 * no thread and no connection. Batches leave through the {@link #queue}, and arrive at the {@link #deliveries}. Thread-safe.
 */
final class TopicState {
    private static final int RETRY_SECONDS = 5;

    final MessageClock clock;
    final Store store;
    final DurableLog log;
    final PublishQueue queue;
    final Subscriptions subscriptions;
    final StoredSessions sessions;
    final Deliveries deliveries;
    final Publishing publishing;
    final OwnWills wills;

    private final Surroundings surroundings;
    private long seconds;

    /** The settings that concern this class. Unlike {@link MessageSettings}, they may be as small as a test needs. */
    record Limits(
            long retainedBytes,
            long subscriberBytes,
            Duration retention,
            long sourceBytesPerSecond,
            int sources,
            StoreLimits store) {
        Limits(MessageSettings settings, StoreLimits store, int sources) {
            this(
                    settings.retainedBytes(),
                    settings.subscriberBytes(),
                    settings.retention(),
                    settings.sourceBitsPerSecond() / Byte.SIZE,
                    sources,
                    store);
        }
    }

    TopicState(Limits settings, Surroundings surroundings, MessageClock clock, Store store, MessageCounters counters) {
        this.surroundings = surroundings;
        this.clock = clock;
        this.store = store;
        this.log = new DurableLog(settings.store(), clock);
        OwnTopics own = new OwnTopics(settings.retainedBytes(), settings.sourceBytesPerSecond(), clock);
        this.queue = new PublishQueue(own, counters, clock);
        this.subscriptions = new Subscriptions(settings.subscriberBytes(), settings.retention(), clock::nanos);
        this.sessions = new StoredSessions(store, subscriptions, settings.store(), clock, surroundings.self());
        RetainedStore retained = new RetainedStore(settings.retainedBytes(), () -> counters.dropped("retained-memory"));
        this.deliveries = new Deliveries(
                sessions, retained, surroundings, new Exchange(this, surroundings.self()), settings.sources());
        this.publishing = new Publishing(queue, deliveries, store, log, clock, surroundings);
        this.wills = new OwnWills(queue, publishing, deliveries, store, clock, surroundings);
    }

    /** Restores what an earlier run has stored. Returns whether there is a file. Must precede all other use. */
    boolean load() {
        boolean loaded = store.load(this::load);
        if (store.isUnreadable()) { // members must not conclude that the retained messages have ended
            queue.update(OwnTopics::doubt);
            publishing.announce();
        }
        return loaded || store.isUnreadable();
    }

    private void load(Database database) throws SQLException, IOException {
        publishing.load(database);
        deliveries.load(database, queue.own.retained(), log.tail());
        for (Map.Entry<GlobalId, Testament> will : database.list(
                "SELECT source, testament FROM will",
                row -> Map.entry(GlobalId.parse(row.getString(1)), Testament.parseFrom(row.getBytes(2))))) {
            if (will.getKey().equals(surroundings.self())) {
                wills.restore(will.getValue());
            } else if (will.getValue().getMessage().getSource().isEmpty()) { // this node has had another key
                store.insist(open -> HeldWills.delete(open, will.getKey(), will.getValue()));
            } else {
                deliveries.restoreWill(will.getKey(), will.getValue());
            }
        }
    }

    /** Must be called once a second, by one thread. */
    void poll() {
        subscriptions.expire();
        queue.update(OwnTopics::tick);
        wills.poll();
        deliveries.poll();
        publishing.saveRetained();
        if (++seconds % RETRY_SECONDS == 0) {
            store.retry();
        }
    }

    /** Refuses further messages, queues the last writes, and ends the subscriptions. The store must be closed next. */
    void stop(String reason) {
        queue.stop(reason);
        publishing.saveRetained();
        deliveries.end();
        subscriptions.stop(reason);
    }
}
