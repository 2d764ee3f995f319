package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Contents;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.OutdatedRows;
import egoist.node.pubsub.store.Position;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.Tables;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.SavedClock;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Saves a node's progress in receiving published messages to the node's database. It saves the messages that are queued
 * for persistent subscriptions, how far the node has read each publisher's message log, and other nodes' retained and
 * last-will messages.
 *
 * <p>All changes up to one moment are written in one transaction, so the saved read positions always match the saved
 * queues. After a crash, the node can therefore ask the publishers for exactly the messages that its persistent
 * subscriptions lack. If a checkpoint fails, so do those that are queued behind it, because their positions would pass
 * its messages. Callers must hold the lock of {@link Deliveries}.
 */
final class Checkpoints {
    private static final String CLOCK = "clock";

    private final Object lock;
    private final StoredSessions sessions;
    private final Positions positions;
    private final RetainedStore retained;
    private final GlobalId self;
    private List<Store.Work> wills = new ArrayList<>();

    /**
     * The values for the table {@code fact} that are not on the disk yet. They do not cause the file to be created, but
     * wait for the first write.
     */
    private final Map<String, ByteString> facts = new HashMap<>();

    /** The checkpoints that have no outcome yet, oldest first. Guarded by the lock of the subscriptions. */
    private final ArrayDeque<Checkpoint> pending = new ArrayDeque<>();

    private boolean ended;

    private static final class Checkpoint {
        private final List<StoredSessions.Row> rows;
        private final Set<String> retainedTopics;
        private final List<Store.Work> changes;

        // After the constructor, only the store's thread uses these two.
        private @Nullable Checkpoint previous;
        private boolean written;

        private Checkpoint(
                List<StoredSessions.Row> rows,
                Set<String> retainedTopics,
                List<Store.Work> changes,
                @Nullable Checkpoint previous) {
            this.rows = rows;
            this.retainedTopics = retainedTopics;
            this.changes = changes;
            this.previous = previous;
        }
    }

    Checkpoints(Object lock, StoredSessions sessions, Positions positions, RetainedStore retained, GlobalId self) {
        this.lock = lock;
        this.sessions = sessions;
        this.positions = positions;
        this.retained = retained;
        this.self = self;
        saveClock();
        sessions.store.beginWith(database -> writeFacts(database, unsavedFacts()));
    }

    /** Adds a change of the held wills to the next checkpoint. */
    void add(Store.Work change) {
        wills.add(change);
    }

    void putFact(String key, ByteString value) {
        facts.put(key, value);
    }

    /** Continues the time of the earlier runs, and returns the result of {@link MessageClock#load}. */
    long loadClock(Contents contents) {
        SavedClock saved = contents.fact(CLOCK, SavedClock.parser(), SavedClock.getDefaultInstance());
        long shiftMillis = sessions.clock.load(saved, contents.lastMillis);
        saveClock();
        return shiftMillis;
    }

    void saveClock() {
        putFact(CLOCK, sessions.clock.save().toByteString());
    }

    private boolean hasFacts() {
        return !facts.isEmpty() && sessions.store.exists();
    }

    private Map<String, ByteString> unsavedFacts() {
        synchronized (lock) {
            return Map.copyOf(facts);
        }
    }

    private static void writeFacts(Database database, Map<String, ByteString> values) throws SQLException {
        for (Map.Entry<String, ByteString> fact : values.entrySet()) {
            Tables.putFact(database, fact.getKey(), fact.getValue());
        }
    }

    /** Writes a checkpoint if a session or a will needs one. */
    void writeUrgent() {
        if (!wills.isEmpty() || sessions.hasRows() || hasFacts()) {
            write(true);
        }
    }

    /** Writes a checkpoint if anything has changed, with or without counting the positions. */
    void write(boolean forPositions) {
        boolean hasSessions = sessions.subscriptions.get(() -> !sessions.isEmpty());
        boolean needed = hasFacts() || retained.hasChanges() || !wills.isEmpty() || sessions.hasRows();
        if (!needed && !(forPositions && hasSessions && (positions.hasChanges() || hasBacklogChanges()))) {
            return;
        }
        List<StoredSessions.Row> rows = sessions.subscriptions.get(sessions::takeRows);
        Store.Work backlogs = sessions.subscriptions.get(sessions.backlogs::takeChanges);
        Map<GlobalId, Position> reached = hasSessions ? positions.takeChanges() : Map.of();
        Map<String, Optional<RetainedStore.Saved>> values = retained.takeChanges();
        if (hasFacts()) {
            Map<String, ByteString> taken = unsavedFacts();
            facts.clear();
            wills.add(database -> writeFacts(database, taken));
        }
        List<Store.Work> changes = wills;
        wills = new ArrayList<>();
        Store store = sessions.store;
        if (!store.isEnabled() || ended) {
            return;
        }
        long changedUpTo = store.outdated.changes();
        Checkpoint checkpoint = sessions.subscriptions.get(() -> {
            pending.add(new Checkpoint(rows, values.keySet(), changes, pending.peekLast()));
            return pending.getLast();
        });
        store.write(
                database -> {
                    checkpoint.written = false; // the store may run a transaction again
                    if (checkpoint.previous != null && !checkpoint.previous.written) {
                        return;
                    }
                    sessions.write(database, rows);
                    backlogs.run(database);
                    for (Map.Entry<GlobalId, Position> position : reached.entrySet()) {
                        Tables.putPosition(database, position.getKey(), position.getValue());
                    }
                    writeRetained(database, values);
                    values.keySet()
                            .forEach(topic -> store.outdated.stored(OutdatedRows.Kind.RETAINED, topic, changedUpTo));
                    for (Store.Work change : changes) {
                        change.run(database);
                    }
                    checkpoint.written = true;
                },
                failure -> finished(checkpoint, failure == null && checkpoint.written));
    }

    private void finished(Checkpoint checkpoint, boolean success) {
        checkpoint.previous = null;
        checkpoint.written = success;
        if (success) {
            sessions.subscriptions.run(() -> sessions.written(pending.remove().rows));
            return;
        }
        synchronized (lock) {
            sessions.subscriptions.run(() -> {
                if (checkpoint.equals(pending.peek())) { // or else it has failed with an earlier one
                    for (Checkpoint failed : pending) {
                        failed.changes.forEach(sessions.store::insist);
                        retained.unsaved(failed.retainedTopics);
                    }
                    pending.clear();
                    sessions.failed();
                    positions.unsaved();
                }
            });
        }
    }

    private boolean hasBacklogChanges() {
        return sessions.subscriptions.get(sessions.backlogs::hasChanges);
    }

    /** Must be called once a second. Returns whether a session's own position has changed. */
    boolean pollBacklogs() {
        sessions.subscriptions.run(() -> sessions.backlogs.poll(pending.isEmpty()));
        return hasBacklogChanges();
    }

    /** Writes the last checkpoint. The sessions are about to stop collecting, so later positions would skip messages. */
    void end() {
        saveClock();
        var unused = pollBacklogs();
        write(true);
        ended = true;
        sessions.subscriptions.run(sessions::saveAll);
    }

    /** Writes the retained messages of other members. This node's own are in a separate table. */
    private void writeRetained(Database database, Map<String, Optional<RetainedStore.Saved>> values)
            throws SQLException, IOException {
        for (Map.Entry<String, Optional<RetainedStore.Saved>> value : values.entrySet()) {
            RetainedStore.Saved saved = value.getValue().orElse(null);
            if (saved == null || saved.message().origin.member().equals(self)) {
                Tables.deleteRetained(database, value.getKey());
            } else {
                Item.Builder item = Items.of(saved.message()).toBuilder();
                item.getMarkBuilder()
                        .setPublishedIn(Revision.of(saved.message()).incarnation());
                Tables.putRetained(
                        database, item.setWithdrawn(saved.withdrawn()).build());
            }
        }
    }
}
