package egoist.node.pubsub;

import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.pubsub.store.Contents;
import egoist.node.pubsub.store.DurableLog;
import egoist.node.pubsub.store.OutdatedRows.Kind;
import egoist.node.pubsub.store.SessionTable;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.Tables;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import egoist.node.wire.DurableWire.Item;
import java.time.Duration;

/**
 * Creates and connects the components that publish, store and deliver messages on a node, which is all of
 * publish-subscribe messaging except the forwarding between nodes. It has no threads and no connections of its own, so
 * tests can run it on a simulated clock. Outgoing messages leave through {@link #queue}, and incoming messages enter
 * through {@link #deliveries}. Thread-safe.
 */
final class TopicState {
    private static final int RETRY_SECONDS = 5;

    /** The file keeps {@code 1 / SPARE_SHARE} of its size limit as unused space for later messages. */
    private static final int SPARE_SHARE = 4;

    final MessageClock clock;
    final Store store;
    final DurableLog log;
    final PublishQueue queue;
    final Subscriptions subscriptions;
    final StoredSessions sessions;
    final Deliveries deliveries;
    final Publishing publishing;
    final OwnWills wills;
    final StoreRoom room;
    final StoreConsumers consumers;

    private final TopicContext context;
    private final Exchange exchange;

    private final long storeBytes;

    private long seconds;

    /** The end of the log that an earlier run has left. */
    private long loadedTail;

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

    TopicState(Limits settings, TopicContext context, MessageClock clock, Store store, MessageCounters counters) {
        this.context = context;
        this.clock = clock;
        this.store = store;
        this.storeBytes = settings.store().bytes();
        this.log = new DurableLog(settings.store(), clock);
        OwnTopics own = new OwnTopics(
                settings.retainedBytes(),
                settings.sourceBytesPerSecond(),
                clock,
                topic -> store.outdated.changed(Kind.OWN_RETAINED, topic));
        this.queue = new PublishQueue(own, counters, clock);
        this.subscriptions = new Subscriptions(settings.subscriberBytes(), settings.retention(), clock);
        this.sessions = new StoredSessions(store, subscriptions, settings.store(), clock, context);
        RetainedStore retained = new RetainedStore(
                settings.retainedBytes(),
                () -> counters.dropped("retained-memory"),
                topic -> store.outdated.changed(Kind.RETAINED, topic));
        this.exchange = new Exchange(this, context);
        this.deliveries = new Deliveries(sessions, retained, context, exchange, settings.sources());
        this.room =
                new StoreRoom(new Recipients(log.space, store, clock, context), log.space, sessions, queue, storeBytes);
        this.consumers = new StoreConsumers(this, context);
        this.publishing = new Publishing(queue, deliveries, store, log, room, clock, context);
        this.wills = new OwnWills(queue, publishing, deliveries, store, clock, context);
    }

    /** Restores what an earlier run has stored. Returns whether there is a file. Must precede all other use. */
    boolean load() {
        store.load(this::restore, () -> {});
        if (store.isUnreadable()) { // members must not conclude that the retained messages have ended
            queue.update(own -> own.doubt(true));
            publishing.announce();
        }
        publishing.whenAnnounced(run -> exchange.open(run, loadedTail));
        return store.exists() || store.isUnreadable();
    }

    private void restore(Contents contents) {
        dropOutdated(contents);
        synchronized (queue) {
            publishing.load(contents);
            queue.own.doubt(contents.damaged.contains("own_retained"));
            deliveries.load(contents, queue.own.retained());
            loadedTail = contents.tail;
            room.recipients.load(contents);
            if (publishing.logs()) { // only now does the clock know the earlier runs
                room.recipients.poll(0);
            }
            if (deliveries.restored() != 0) { // members keep the values that this store has missed
                queue.own.restored(deliveries.restored());
                publishing.announce();
            }
        }
        contents.wills.stream()
                .filter(will -> will.getKey().equals(context.self()))
                .forEach(will -> wills.restore(will.getValue()));
        contents.damagedSessions.forEach(id -> store.insist(database -> SessionTable.delete(database, id)));
        if (!contents.damaged.isEmpty()) {
            context.warn(
                    "store", "messages.db has damaged rows in the tables " + contents.damaged + ", which are left out");
        }
        if (contents.fileBytes > storeBytes) {
            tidy();
        }
    }

    /** Removes the rows that an earlier run could not replace, ahead of all other writes. */
    private void dropOutdated(Contents contents) {
        contents.dropOutdated(store.outdated);
        for (Item item : contents.lostOwnRetained) {
            drop(
                    Kind.OWN_RETAINED,
                    item.getTopic(),
                    database -> Tables.putOwnRetained(database, Body.Entry.of(item), item.getIncarnation()));
        }
        for (Item item : contents.outdatedRetained) {
            drop(Kind.RETAINED, item.getTopic(), database -> Tables.deleteRetained(database, item.getTopic()));
        }
        contents.outdatedWills.forEach(will -> drop(
                Kind.WILL,
                Tables.willKey(will.getKey(), will.getValue()),
                database -> Tables.deleteWill(database, will.getKey(), will.getValue())));
        for (Contents.Session session : contents.outdatedSessions) {
            drop(Kind.SESSION, Long.toString(session.id()), database -> SessionTable.delete(database, session.id()));
        }
        if (!contents.lostOwnRetained.isEmpty()) {
            context.warn(
                    "store",
                    "messages.db could not be written when " + contents.lostOwnRetained.size()
                            + " retained messages of this node were replaced or deleted, such as that on '"
                            + contents.lostOwnRetained.get(0).getTopic()
                            + "'; this node has none on those topics until you publish them again");
        }
    }

    private void drop(Kind kind, String key, Store.Work deletion) {
        store.insist(store.outdated.change(kind, key, deletion));
    }

    /** Applies the bounds, which may have been lowered, and returns the space that this frees. */
    private void tidy() {
        store.write(
                database -> {
                    room.protectOwn(context.self());
                    log.begin(database);
                    if (store.isDiskFull()) {
                        log.space.shrink();
                    }
                    log.end(database);
                },
                failure -> log.space.doubt());
        store.write(sessions.space::trim, failure -> shrink());
    }

    /** Takes small steps, so that SQLite's log stays small and other work comes between them. */
    private void shrink() {
        boolean[] more = {false};
        store.write(database -> more[0] = database.shrink(storeBytes / SPARE_SHARE), failure -> {
            if (failure == null && more[0]) {
                shrink();
            }
        });
    }

    /** Must be called once a second, by one thread. */
    void poll() {
        subscriptions.expire();
        queue.update(OwnTopics::tick);
        wills.poll();
        deliveries.poll();
        exchange.poll();
        publishing.saveRetained();
        if (publishing.logs() && !store.isUnreadable()) {
            pollLog();
        }
        if (++seconds % RETRY_SECONDS != 0 || !store.isFailing()) {
            return;
        }
        if (!store.awaited().isEmpty()) {
            store.load(this::restore, queue::addReset); // members have had answers without the log
        } else if (!store.isUnreadable()) {
            tidy(); // aged or received messages may be what fills the disk
            store.retry();
        }
    }

    private void pollLog() {
        room.recipients.poll(log.tail());
        store.read(log::begin, failure -> {}); // counts what the recipients have received
        room.recipients.dueCall().ifPresent(call -> queue.addParcel(Body.NO_TOPIC, call));
    }

    /** Refuses further messages, queues the last writes, and ends the subscriptions. The store must be closed next. */
    void stop(String reason) {
        queue.stop(reason);
        publishing.saveRetained();
        deliveries.end();
        subscriptions.stop(reason);
    }
}
