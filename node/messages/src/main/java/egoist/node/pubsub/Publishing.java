package egoist.node.pubsub;

import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Contents;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.DurableLog;
import egoist.node.pubsub.store.OutdatedRows;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.Tables;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Processes each message that an application publishes on this node. Each message gets a sequence number. A
 * <em>retained</em> message, which is kept for future subscribers, also gets a timestamp. A <em>durable</em> message is
 * written to disk. This class then <em>releases</em> the messages in their original order: it hands them to the local
 * subscribers and queues them for sending to other nodes. Thread-safe, using the lock of the {@link PublishQueue}.
 */
final class Publishing {
    private static final CompletableFuture<Void> RELEASED = CompletableFuture.completedFuture(null);

    private final PublishQueue queue;
    private final Deliveries deliveries;
    private final Store store;
    private final DurableLog log;
    private final StoreRoom room;
    private final MessageClock clock;
    private final TopicContext context;

    /** The messages that are not released yet: the first one that waits for the disk, and all later ones. */
    private final ArrayDeque<Held> held = new ArrayDeque<>();

    /** The last stamp of each topic among the messages in {@link #held}. */
    private final Map<String, Long> heldStamps = new HashMap<>();

    /** The durable messages that the store has not taken yet. */
    private List<Held> unwritten = new ArrayList<>();

    private volatile long run;
    private volatile boolean logs;
    private LongConsumer announced = unused -> {};

    /**
     * An accepted message.
     *
     * @param stored completes when it is released, or fails if it cannot be stored
     */
    record Accepted(long number, CompletableFuture<Void> stored) {}

    private static final class Held {
        private final Draft draft;
        private final Body.Entry entry;
        private final boolean streamed;
        private final CompletableFuture<Void> stored = new CompletableFuture<>();

        /** The entry to release; null for a durable message that has failed, or repeats an earlier attempt. */
        private Body.@Nullable Entry ready;

        private @Nullable IOException failure;
        private boolean waits;

        private Held(Draft draft, Body.Entry entry, boolean streamed) {
            this.draft = draft;
            this.entry = entry;
            this.streamed = streamed;
            this.waits = draft.durable;
            this.ready = waits ? null : entry;
        }
    }

    Publishing(
            PublishQueue queue,
            Deliveries deliveries,
            Store store,
            DurableLog log,
            StoreRoom room,
            MessageClock clock,
            TopicContext context) {
        this.queue = queue;
        this.deliveries = deliveries;
        this.store = store;
        this.log = log;
        this.room = room;
        this.clock = clock;
        this.context = context;
    }

    /** Restores the retained messages, and lets members ask for them and for the log. */
    void load(Contents contents) {
        logs |= contents.tail > 0;
        queue.update(
                own -> contents.ownRetained.forEach(item -> own.restore(Body.Entry.of(item), item.getIncarnation())));
        if (logs || !contents.ownRetained.isEmpty()) {
            announce();
        }
    }

    /** Tells the members that they can ask this node for something, and returns its {@link TopicContext.Standing#run}. */
    long announce() {
        if (run == 0) {
            synchronized (queue) { // so that no message overtakes the opening
                if (run == 0) {
                    run = context.announce();
                    announced.accept(run);
                }
            }
        }
        return run;
    }

    /** Sets what runs once with the result of {@link #announce}, under the queue's lock. It runs now if that is known. */
    void whenAnnounced(LongConsumer action) {
        synchronized (queue) {
            announced = action;
            if (run != 0) {
                action.accept(run);
            }
        }
    }

    boolean isAnnounced() {
        return run != 0;
    }

    /** Returns whether the log may have a message. */
    boolean logs() {
        return logs;
    }

    /** Waits for room, and publishes a message. Returns null on a timeout. */
    @Nullable
    Accepted publish(Draft draft, long timeoutNanos) throws InterruptedException {
        draft.check();
        if (draft.durable && !store.isEnabled()) {
            throw new IllegalArgumentException("this node has no durable messages, because messages.store is false");
        }
        if (draft.retained && !draft.durable) {
            store.requireMarkable();
        }
        if (draft.durable || draft.retained) {
            announce();
        }
        synchronized (queue) {
            long leftNanos = draft.durable ? room.await(draft, timeoutNanos) : timeoutNanos;
            PublishQueue.Admission admission = queue.admit(draft, deliveries::isLocal, leftNanos);
            return admission == PublishQueue.Admission.TIMEOUT
                    ? null
                    : add(draft, draft.retained ? context.stampMillis() : 0, admission);
        }
    }

    /** Publishes a will without waiting. Its stamp is a time in the past, unless this node knows a later one. */
    Accepted publishWill(Draft draft, long stampMillis) {
        announce();
        synchronized (queue) {
            return add(draft, stampMillis, queue.force());
        }
    }

    private Accepted add(Draft draft, long stampMillis, PublishQueue.Admission admission) {
        long stamp = 0;
        if (draft.retained) { // later than all that this node knows, whatever the clocks say
            long known = Math.max(deliveries.retainedStamp(draft.topic), queue.own.stamp(draft.topic));
            known = Math.max(known, heldStamps.getOrDefault(draft.topic, 0L));
            stamp = Math.min(Body.MAX_STAMP, Math.max(stampMillis, known + 1));
        }
        Body.Entry entry = queue.own.number(draft.entry(stamp, clock));
        boolean streamed = admission == PublishQueue.Admission.STREAM;
        if (held.isEmpty() && !draft.durable) {
            queue.add(entry, streamed);
            deliveries.streams.deliverOwn(List.of(entry));
            return new Accepted(entry.number(), RELEASED);
        }
        Held one = new Held(draft, entry, streamed);
        held.add(one);
        queue.hold(entry, draft.durable, 1);
        if (draft.retained) {
            heldStamps.put(draft.topic, stamp);
        }
        if (draft.durable) {
            if (!logs) { // no message may be written or deleted before it is known who wants it
                logs = true;
                room.recipients.poll(0);
            }
            unwritten.add(one);
            if (unwritten.size() == 1) {
                List<Held> group = unwritten;
                store.write(database -> write(database, group), failure -> written(group, failure));
            }
        }
        return new Accepted(entry.number(), draft.durable ? one.stored : RELEASED);
    }

    private void seal(List<Held> group) {
        synchronized (queue) {
            if (!unwritten.isEmpty() && unwritten.get(0).equals(group.get(0))) {
                unwritten = new ArrayList<>();
            }
        }
    }

    private void write(Database database, List<Held> group) throws SQLException, IOException {
        seal(group);
        room.protectOwn(context.self());
        log.begin(database);
        for (Held one : group) {
            if (one.draft.broken.get()) {
                one.failure = new IOException("an earlier message of the same publisher could not be stored");
                continue;
            }
            Draft.StoreFull refusal = room.refusal(one.draft);
            if (refusal != null && !log.hasHad(database, one.entry.topic(), one.draft.attempt)) {
                one.failure = refusal;
                one.draft.broken.set(true);
                continue;
            }
            Body.Entry logged = log.append(database, one.entry, context.incarnation(), one.draft.attempt);
            if (logged != null && logged.isRetained()) {
                Tables.putOwnRetained(database, logged, context.incarnation());
                store.outdated.stored(OutdatedRows.Kind.OWN_RETAINED, logged.topic(), store.outdated.changes());
            }
            if (logged == null
                    && one.draft.attempt != null
                    && log.contradicts(database, one.entry, one.draft.attempt)) {
                one.failure = new Draft.KeyInUse();
            }
            one.draft.alongside.run(database);
            one.ready = logged;
        }
        log.end(database);
    }

    private void written(List<Held> group, @Nullable IOException failure) {
        seal(group);
        List<Held> done = new ArrayList<>();
        List<Body.Entry> released = new ArrayList<>();
        synchronized (queue) {
            for (Held one : group) {
                one.waits = false;
                if (failure != null) {
                    one.failure = failure;
                    one.draft.broken.set(true);
                }
            }
            while (!held.isEmpty() && !held.element().waits) {
                Held one = held.remove();
                queue.hold(one.entry, one.draft.durable, -1);
                heldStamps.remove(one.entry.topic(), one.entry.stamp());
                if (one.ready != null && one.failure == null) {
                    queue.add(one.ready, one.streamed);
                    released.add(one.ready);
                }
                done.add(one);
            }
            deliveries.streams.deliverOwn(released);
        }
        for (Held one : done) {
            if (one.failure == null) {
                one.draft.noted.run();
            }
            Store.complete(one.stored, one.failure);
        }
    }

    /** Returns a future that completes when the messages so far have been released or have failed. */
    CompletableFuture<Void> settled() {
        synchronized (queue) {
            return held.isEmpty() ? RELEASED : held.getLast().stored.exceptionally(failure -> null);
        }
    }

    /** Writes the retained messages that have changed without being durable. */
    void saveRetained() {
        synchronized (queue) {
            List<OwnTopics.Change> changes = queue.own.takeChanges();
            if (!changes.isEmpty() && store.isEnabled()) {
                long upTo = store.outdated.changes();
                store.write(
                        database -> {
                            for (OwnTopics.Change change : changes) {
                                store.outdated.stored(
                                        OutdatedRows.Kind.OWN_RETAINED,
                                        change.entry().topic(),
                                        upTo);
                                if (change.removed()) {
                                    Tables.deleteOwnRetained(database, change.entry());
                                } else {
                                    Tables.putOwnRetained(
                                            database,
                                            change.entry(),
                                            change.incarnation() == 0 ? context.incarnation() : change.incarnation());
                                }
                            }
                        },
                        failure -> queue.update(own -> own.unsaved(failure == null ? List.of() : changes)));
            }
        }
    }
}
